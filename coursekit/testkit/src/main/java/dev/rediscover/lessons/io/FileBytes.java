package dev.rediscover.lessons.io;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Reads and writes whole files and folders, with unchecked exceptions.
@NullMarked
public final class FileBytes {
  private static final Set<String> METADATA = Set.of(".DS_Store", "Thumbs.db", "desktop.ini");

  private FileBytes() {}

  public static byte[] read(Path file) {
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw new UncheckedIOException("can't read " + file, e);
    }
  }

  /// Whether Finder or Explorer created this file. macOS writes `._Dict.java` next to `Dict.java`
  /// on volumes without extended attributes.
  public static boolean isMetadata(Path file) {
    String name = String.valueOf(file.getFileName());
    return name.startsWith("._") || METADATA.contains(name);
  }

  /// The entries of a folder, sorted, without metadata files.
  public static List<Path> list(Path folder) {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.filter(entry -> !isMetadata(entry)).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException("can't list " + folder, e);
    }
  }

  /// A resource that is named as in [Class#getResource], if it exists.
  public static Optional<byte[]> resource(Class<?> owner, String name) {
    try (InputStream in = owner.getResourceAsStream(name)) {
      return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException("can't read " + name, e);
    }
  }

  /// The lines of such a resource in UTF-8, or none if it does not exist.
  public static Stream<String> resourceLines(Class<?> owner, String name) {
    return new String(resource(owner, name).orElse(new byte[0]), StandardCharsets.UTF_8).lines();
  }

  /// Writes a text as UTF-8, and creates the folders that it needs.
  public static void write(Path file, String text) {
    write(file, text.getBytes(StandardCharsets.UTF_8));
  }

  public static void write(Path file, byte[] bytes) {
    try {
      Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
      Files.write(file, bytes);
    } catch (IOException e) {
      throw new UncheckedIOException("can't write " + file, e);
    }
  }
}
