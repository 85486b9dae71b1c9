package dev.rediscover.tools.cli;

import dev.rediscover.tools.update.Update;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The first step of the launchers `course` and `course.cmd`: packs the compiled tools into the jar
/// that they start. A jar, unlike a folder, allows class data sharing, and its manifest can name
/// libraries in any folder. This class runs without those libraries.
@NullMarked
public final class ToolsJar {
  private static final int NEEDS_BUILD = 1;

  private ToolsJar() {}

  /// Exits with status 1 if Maven has to build the tools first.
  ///
  /// @param args the repository, and `built` if Maven has just done so
  public static void main(String[] args) throws IOException {
    Path module = Path.of(args[0], "coursekit", "lessons");
    var record = new BuildRecord(module, "", false);
    if (args.length == 1 && !record.isCurrent()) {
      System.exit(NEEDS_BUILD);
    }
    Path jar = module.resolve("target/course/course.jar");
    List<Path> folders = classFolders(Path.of(args[0]));
    if (args.length > 1 || isOld(jar, record, folders)) {
      // After an update, this is the first code of the new version that runs.
      Update.finish(Path.of(args[0])).forEach(System.out::println);
      try {
        pack(folders, manifest(record), jar);
      } catch (IOException e) {
        // Windows does not replace a jar that is in use.
        System.err.println("Cannot write " + jar + ": " + e);
        System.err.println("Stop any other course command, and try again.");
        System.exit(NEEDS_BUILD);
      }
    }
  }

  /// The folders whose classes the jar holds.
  static List<Path> classFolders(Path root) {
    return Stream.of("testkit", "lessons")
        .map(name -> root.resolve("coursekit/" + name + "/target/classes"))
        .toList();
  }

  /// Most builds renew the record but compile nothing, and a new jar loses its class data archives.
  private static boolean isOld(Path jar, BuildRecord record, List<Path> folders)
      throws IOException {
    long packed = jar.toFile().lastModified();
    if (packed >= record.file().toFile().lastModified()) {
      return false;
    }
    if (folders.stream().anyMatch(folder -> BuildRecord.hasChanged(folder, packed))) {
      return true;
    }
    try (var old = new JarFile(jar.toFile())) {
      return !manifest(record).equals(old.getManifest());
    }
  }

  private static Manifest manifest(BuildRecord record) {
    var libraries = new StringJoiner(" ");
    record.runtimeLibraries().stream()
        .filter(Files::isRegularFile)
        .forEach(library -> libraries.add(library.toUri().toASCIIString()));
    var manifest = new Manifest();
    Attributes main = manifest.getMainAttributes();
    main.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    main.put(Attributes.Name.MAIN_CLASS, ToolsJar.class.getPackageName() + ".Main");
    main.put(Attributes.Name.CLASS_PATH, libraries.toString());
    main.putValue("Enable-Native-Access", "ALL-UNNAMED");
    return manifest;
  }

  private static void pack(List<Path> folders, Manifest manifest, Path jar) throws IOException {
    Path next = Files.createTempFile(Files.createDirectories(jar.getParent()), "course", ".tmp");
    try {
      try (var out = new JarOutputStream(Files.newOutputStream(next), manifest)) {
        var names = new HashSet<String>();
        for (Path folder : folders) {
          add(folder, names, out);
        }
      }
      // The JVM does not renew a class data archive whose jar has changed.
      Files.deleteIfExists(jar.resolveSibling("course.jsa"));
      Files.move(next, jar, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(next);
    }
  }

  private static void add(Path classes, Set<String> names, JarOutputStream out) throws IOException {
    try (Stream<Path> files = Files.walk(classes)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        String name = classes.relativize(file).toString().replace('\\', '/');
        if (names.add(name)) {
          out.putNextEntry(new JarEntry(name));
          Files.copy(file, out);
        } else {
          // Maven keeps the old copy of a resource that an update has moved to the test kit.
          Files.delete(file);
        }
      }
    }
  }
}
