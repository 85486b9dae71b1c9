package dev.rediscover.tools.compile;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rediscover.lessons.io.Fingerprint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The lists from which Maven's compiler plugin decides whether a folder of classes is current. If
/// they differ from what it finds, or are in another format, it compiles everything again.
@NullMarked
final class MavenStatus {
  private final Path folder;

  MavenStatus(Path target, boolean isTests) {
    String goal = isTests ? "testCompile/default-testCompile" : "compile/default-compile";
    folder = target.resolve("maven-status/maven-compiler-plugin").resolve(goal);
  }

  boolean exists() {
    return Files.exists(folder);
  }

  /// Makes Maven start over, after it has deleted these classes.
  void invalidate(Collection<String> classes) throws IOException {
    Files.createDirectories(folder);
    Files.write(folder.resolve("inputFiles.lst"), List.of());
    Files.write(folder.resolve("createdFiles.lst"), classes);
  }

  /// Lets Maven keep the classes until a source changes.
  void recordSources(Collection<Path> sources) throws IOException {
    Files.write(folder.resolve("inputFiles.lst"), sources.stream().map(Path::toString).toList());
  }

  /// Makes Maven also start over if its class path differs from this one without the tools.
  void recordClassPath(List<Path> classPath) throws IOException {
    var lines = new ArrayList<String>();
    for (Path entry : classPath) {
      if (entry.endsWith("coursekit/lessons/target/classes")) {
        continue;
      }
      String state = Files.isDirectory(entry) ? stateOfClasses(entry) : stateOfFile(entry);
      lines.add("classpath:" + entry + "\t" + state);
    }
    Files.write(folder.resolve("dependencies.lst"), lines);
  }

  private static String stateOfClasses(Path classes) {
    List<Path> files =
        Fingerprint.files(classes).stream()
            .filter(file -> file.toString().endsWith(".class"))
            .sorted()
            .toList();
    MessageDigest digest = Fingerprint.sha256();
    for (Path file : files) {
      digest.update((classes.relativize(file) + "\0" + stateOfFile(file) + "\0").getBytes(UTF_8));
    }
    return files.size() + ":" + HexFormat.of().formatHex(digest.digest());
  }

  private static String stateOfFile(Path file) {
    return file.toFile().length() + ":" + file.toFile().lastModified();
  }
}
