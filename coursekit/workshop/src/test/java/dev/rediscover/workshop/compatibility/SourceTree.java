package dev.rediscover.workshop.compatibility;

import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.course.SourcePaths;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The files of a checkout, without build output and data.
///
/// @param files paths relative to the root, separated by slashes
record SourceTree(Path root, List<String> files) {
  static final Pattern CLASS_NAME = Pattern.compile("(dev\\.rediscover[a-z0-9.]*\\.[A-Z]\\w*)");

  private static final Pattern SKIPPED =
      Pattern.compile("target|node_modules|data|\\.(?!mvn|github).*");

  static SourceTree of(Path root) {
    Predicate<Path> isEntered =
        folder -> folder.equals(root) || !SKIPPED.matcher("" + folder.getFileName()).matches();
    List<Path> files = Texts.find(root, isEntered, "");
    return new SourceTree(
        root, files.stream().map(file -> SourcePaths.pathIn(root, file)).toList());
  }

  /// The qualified name of the class in one of [#files].
  static String className(String file) {
    return file.replaceFirst(".*?/java/", "").replaceFirst("\\.java$", "").replace('/', '.');
  }

  /// The first group of each match.
  static Stream<String> find(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1));
  }

  Stream<String> endingWith(String suffix) {
    return files.stream().filter(file -> file.endsWith(suffix));
  }

  String read(String file) {
    return Texts.read(root.resolve(file));
  }
}
