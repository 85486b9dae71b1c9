package dev.rediscover.tools.worker;

import dev.rediscover.lessons.io.FileBytes;
import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Builds the command line of a child JVM.
///
/// Windows limits a command line to 32,767 characters, and `java.exe` reads both its arguments and
/// argument files in the ANSI code page. A class path that does not fit is therefore passed as the
/// manifest of a jar, whose URLs are ASCII.
@NullMarked
public final class JavaCommand {
  /// The launcher of this JDK.
  public static final String PROGRAM =
      Path.of(System.getProperty("java.home"), "bin", "java").toString();

  /// Some tests replace a final field of the code under test, which needs an option since JDK 26.
  /// The root POM defines it.
  public static final List<String> FINAL_FIELD_OPTIONS =
      Runtime.version().feature() >= 26
          ? FileBytes.resourceLines(FileBytes.class, "/dev/rediscover/lessons/final-fields.txt")
              .toList()
          : List.of();

  private static final int ARGUMENT_MAX = 24_000;

  private JavaCommand() {}

  /// The command up to the main class.
  ///
  /// @param folder the working directory
  /// @param scratch an existing folder for the jar, if one is needed
  public static List<String> of(List<String> flags, List<Path> classPath, Path folder, Path scratch)
      throws IOException {
    var command = new ArrayList<String>();
    command.add(PROGRAM);
    command.addAll(flags);
    command.addAll(FINAL_FIELD_OPTIONS);
    command.add("-cp");
    String joined = join(classPath);
    command.add(fits(joined) ? joined : argument(manifestJar(classPath, scratch), folder));
    return command;
  }

  /// A class path as one string.
  public static String join(List<Path> classPath) {
    return classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
  }

  /// A class path for a class loader.
  public static URL[] urls(List<Path> classPath) {
    return classPath.stream().map(JavaCommand::url).toArray(URL[]::new);
  }

  private static URL url(Path path) {
    try {
      return path.toUri().toURL();
    } catch (MalformedURLException e) {
      throw new IllegalArgumentException(path + " is no place for classes", e);
    }
  }

  /// Whether an argument reaches the child unchanged.
  public static boolean fits(String argument) {
    Charset charset =
        Charset.forName(System.getProperty("native.encoding"), StandardCharsets.UTF_8);
    return argument.length() <= ARGUMENT_MAX && charset.newEncoder().canEncode(argument);
  }

  /// A file as an argument. It is relative if it can be, because the folder's path may not fit.
  public static String argument(Path file, Path folder) {
    return (file.startsWith(folder) ? folder.relativize(file) : file).toString();
  }

  private static Path manifestJar(List<Path> classPath, Path scratch) throws IOException {
    var manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.put(
        Attributes.Name.CLASS_PATH,
        classPath.stream()
            .map(entry -> entry.toUri().toASCIIString())
            .collect(Collectors.joining(" ")));
    Path jar = scratch.resolve("class-path.jar");
    try (var out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
      out.finish();
    }
    return jar;
  }

  /// The jar or folder that a class was loaded from.
  public static Path locationOf(Class<?> type) {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }
}
