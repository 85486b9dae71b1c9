package dev.rediscover.lessons.course;

import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.Fingerprint;
import dev.rediscover.lessons.io.TextDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The tests as they came with the course: a fingerprint for each file under a module's `src/test`, kept
/// here, where a learner has no reason to change anything. Files of the learner's own are not in the
/// list and are fine.
///
/// The starter generator writes the lists, a proof holds them to the files.
public final class CourseTests {
  private static final Pattern TOKEN =
      Pattern.compile(
          "(?s)(?<ignored>//[^\n]*+|/\\*.*?\\*/|import\\s[\\w\\s.*]++;)"
              + "|(?<block>\"\"\".*?(?<!\\\\)\"\"\")"
              + "|\"(?:[^\"\\\\\n]++|\\\\.)*+\"|'(?:[^'\\\\\n]++|\\\\.)*+'|\\w++|\\S");

  private CourseTests() {}

  /// The name of a module's list among the resources in `dev/rediscover/lessons`.
  public static String resource(String module) {
    return "tests/" + module + ".sha256";
  }

  /// The list of a module: a line `fingerprints  path` for each file, relative to the module.
  /// The first fingerprint is of the text. The second ignores formatting, but is slower to check.
  public static String list(Path module) {
    StringBuilder lines = new StringBuilder();
    var files = new ArrayList<>(Fingerprint.files(module.resolve("src/test")));
    files.addAll(SharedRaft.harnessOf(module));
    for (Path file : files) {
      String path = module.relativize(file).toString().replace('\\', '/');
      lines.append(Fingerprint.of(file) + " " + codeFingerprint(file) + "  " + path + "\n");
    }
    return lines.toString();
  }

  /// The files that are not what the course brought, or are gone; none where the module has no list.
  ///
  /// @param module the module's folder
  public static List<String> changed(Path module) {
    List<String> changed = new ArrayList<>();
    known(String.valueOf(module.getFileName()))
        .forEach((path, fingerprint) -> {
          if (!matches(module.resolve(path), fingerprint)) {
            changed.add(path);
          }
        });
    return changed;
  }

  /// Whether a file, given by its path in the module, came with the course and is unchanged.
  public static boolean isOriginal(Path module, String path) {
    return matches(module.resolve(path), known(String.valueOf(module.getFileName())).get(path));
  }

  private static boolean matches(Path file, String fingerprints) {
    return fingerprints != null
        && Files.isRegularFile(file)
        && (fingerprints.startsWith(Fingerprint.of(file))
            || fingerprints.endsWith(" " + codeFingerprint(file)));
  }

  /// Ignores what a formatter changes in a Java file: white space, comments, imports, the
  /// indentation of text blocks, and the places at which a long string is split.
  private static String codeFingerprint(Path file) {
    if (!file.toString().endsWith(".java")) {
      return Fingerprint.of(file).substring(0, 16);
    }
    var code = new StringBuilder();
    Matcher token = TOKEN.matcher(TextDecoder.read(file));
    while (token.find()) {
      if (token.group("block") != null) {
        code.append(token.group().replaceAll("[ \t]*\r?\n[ \t]*", "\n"));
      } else if (token.group("ignored") == null) {
        code.append(token.group());
      }
    }
    return Fingerprint.ofText(code.toString().replace("\"+\"", "")).substring(0, 16);
  }

  private static Map<String, String> known(String module) {
    Map<String, String> known = new TreeMap<>();
    FileBytes.resourceLines(CourseTests.class, "/dev/rediscover/lessons/" + resource(module))
        .map(line -> line.split("  ", 2))
        .forEach(parts -> known.put(parts[1], parts[0]));
    return known;
  }
}
