package dev.rediscover.lessons.build;

import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.course.ModuleSources;
import dev.rediscover.lessons.course.SourcePaths;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Explains a compile error that is caused by a missing or wrong `package` line. The compiler
/// accepts such a line, and reports the files that can no longer find the class.
@NullMarked
final class PackageLines {
  private static final Pattern PACKAGE = Pattern.compile("(?m)^[ \\t]*package\\s+([\\w.]+)");
  private static final Pattern UNRESOLVED =
      Pattern.compile(
          "cannot find symbol: (class|variable) [A-Z]|does not exist|is not public|cannot access"
              + "|duplicate class");

  private PackageLines() {}

  /// The package that a source declares, or an empty string.
  static String declaredIn(String text) {
    Matcher declared = PACKAGE.matcher(text);
    return declared.find() ? declared.group(1) : "";
  }

  /// The screen for the file among `sources` whose package explains the error, or an empty list.
  static List<String> explain(CompileError error, Path root, Path module, ModuleSources sources) {
    if (!UNRESOLVED.matcher(error.summary()).find()) {
      return List.of();
    }
    List<String> words = List.of(error.summary().split("\\W+"));
    for (Map.Entry<String, Path> source : sources.files().entrySet()) {
      Path file = source.getValue();
      String name = String.valueOf(file.getFileName());
      if (file.equals(error.file()) || words.contains(name.replace(".java", ""))) {
        String expected = source.getKey().replaceFirst("/?[^/]*$", "").replace('/', '.');
        String declared;
        try {
          declared = declaredIn(Files.readString(file, StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
          // An editor is replacing the file.
          continue;
        }
        if (!expected.isEmpty() && !declared.equals(expected)) {
          String fault = declared.isEmpty() ? " has no package line" : " has the wrong package";
          return List.of(
              module.getFileName() + " does not compile: " + name + fault,
              Layout.row("file", SourcePaths.pathIn(root, file)),
              Layout.row("hint", "the file must begin with:\npackage " + expected + ";"));
        }
      }
    }
    return List.of();
  }
}
