package dev.rediscover.workshop.compatibility;

import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.io.FileBytes;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The files of a checkout, without build output and data.
///
/// @param files paths relative to the root, separated by slashes
record SourceTree(Path root, List<String> files) {
  static final Pattern CLASS_NAME = Pattern.compile("(dev\\.rediscover[a-z0-9.]*\\.[A-Z]\\w*)");

  private static final Pattern SKIPPED =
      Pattern.compile("target|node_modules|data|\\.(?!mvn|github).*");

  static SourceTree of(Path root) throws IOException {
    List<String> files = new ArrayList<>();
    Files.walkFileTree(
        root,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            return !folder.equals(root) && SKIPPED.matcher("" + folder.getFileName()).matches()
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (!FileBytes.isMetadata(file)) {
              files.add(root.relativize(file).toString().replace('\\', '/'));
            }
            return FileVisitResult.CONTINUE;
          }
        });
    return new SourceTree(root, List.copyOf(files));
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
