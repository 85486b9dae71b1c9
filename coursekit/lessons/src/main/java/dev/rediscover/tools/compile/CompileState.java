package dev.rediscover.tools.compile;

import dev.rediscover.lessons.course.SourcePaths;
import dev.rediscover.lessons.io.Fingerprint;
import java.io.File;
import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;

/// What a folder of classes was compiled from. It records contents and not times, so it notices
/// whatever Maven, an IDE or git has done since.
///
/// @param context a checksum of everything that the sources were compiled against
/// @param sources the checksum of each source, by its path
/// @param classes the class files, by their paths
@NullMarked
public record CompileState(
    String context, Map<String, String> sources, Map<String, Output> classes) {
  static final CompileState NONE = new CompileState("", Map.of(), Map.of());

  /// A class file.
  ///
  /// @param source the path of its source
  /// @param content the checksum of its bytes
  /// @param shape the checksum of its [shape][ClassShapes], or empty if it has none
  record Output(String source, String content, String shape) {
    static Output of(String path, byte[] bytes) {
      ClassModel model = ClassFile.of().parse(bytes);
      String file =
          model
              .findAttribute(Attributes.sourceFile())
              .map(source -> source.sourceFile().stringValue())
              .orElse("");
      String shape = ClassShapes.of(model);
      return new Output(
          path.substring(0, path.lastIndexOf('/') + 1) + file,
          checksum(bytes),
          shape.isEmpty() ? "" : checksum(shape));
    }
  }

  /// Reads a state; a missing or damaged file gives [#NONE].
  static CompileState read(Path file) {
    try {
      List<String> lines = Files.readAllLines(file);
      if (lines.size() < 2) {
        return NONE;
      }
      List<String> body = lines.subList(0, lines.size() - 1);
      if (!checksum(String.join("\n", body)).equals(lines.getLast())) {
        return NONE;
      }
      var state = new CompileState(body.getFirst(), new TreeMap<>(), new TreeMap<>());
      for (String line : body.subList(1, body.size())) {
        String[] fields = line.split("\t", -1);
        if (fields.length == 2) {
          state.sources.put(fields[0], fields[1]);
        } else {
          state.classes.put(fields[0], new Output(fields[1], fields[2], fields[3]));
        }
      }
      return state;
    } catch (IOException e) {
      return NONE;
    }
  }

  void write(Path file) throws IOException {
    var lines = new ArrayList<>(List.of(context));
    sources.forEach((path, content) -> lines.add(String.join("\t", path, content)));
    classes.forEach(
        (path, out) -> lines.add(String.join("\t", path, out.source, out.content, out.shape)));
    lines.add(checksum(String.join("\n", lines)));
    Files.createDirectories(file.getParent());
    Files.write(file, lines);
  }

  /// Whether the folder holds exactly the recorded classes.
  boolean describes(Path folder) {
    Map<String, byte[]> found = SourcePaths.classesIn(folder);
    return found.size() == classes.size()
        && found.entrySet().stream()
            .allMatch(file -> {
              Output known = classes.get(file.getKey());
              return known != null && known.content.equals(checksum(file.getValue()));
            });
  }

  /// A checksum of everything that other modules and the tests can see of the classes.
  String shape() {
    var all = new StringBuilder(context);
    classes.forEach((path, output) -> {
      if (!output.shape.isEmpty()) {
        all.append(path).append(output.shape);
      }
    });
    return checksum(all.toString());
  }

  /// A checksum of the names, sizes and times of a jar or of a folder's classes.
  public static String stamp(Path library) {
    var stamp = new StringBuilder();
    for (Path path : Files.isDirectory(library) ? Fingerprint.files(library) : List.of(library)) {
      File file = path.toFile();
      if (path.equals(library) || file.getName().endsWith(".class")) {
        stamp.append(file).append(file.length()).append(' ').append(file.lastModified());
      }
    }
    return checksum(stamp.toString());
  }

  public static String checksum(String text) {
    return checksum(text.getBytes(StandardCharsets.UTF_8));
  }

  /// Two CRCs give 64 bits, and cost a fresh JVM far less than a `MessageDigest`.
  private static String checksum(byte[] bytes) {
    var high = new CRC32();
    var low = new CRC32C();
    high.update(bytes);
    low.update(bytes);
    return Long.toHexString((high.getValue() << 32) | low.getValue());
  }
}
