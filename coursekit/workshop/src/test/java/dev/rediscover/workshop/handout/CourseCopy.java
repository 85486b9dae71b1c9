package dev.rediscover.workshop.handout;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.Fingerprint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Copies this course with its compiled classes, so that a test can turn it into a cohort.
public final class CourseCopy {
  static final Path ORIGINAL = Path.of("../..").toAbsolutePath().normalize();

  private CourseCopy() {}

  static Course in(Path copy) throws IOException {
    var paths = new ArrayList<String>();
    new TestShell(ORIGINAL)
        .git("ls-files", "--cached", "--others", "--exclude-standard", ":!final/src/*/java/*")
        .lines()
        .forEach(paths::add);
    for (String module :
        ReactorPom.read(ORIGINAL).withDependencies(List.of("embedded", "benchmark"))) {
      String classes = module + "/target/classes/";
      CourseModule.files(ORIGINAL.resolve(classes)).keySet().forEach(p -> paths.add(classes + p));
    }
    for (String path : paths) {
      if (Files.isRegularFile(ORIGINAL.resolve(path))) {
        Files.createDirectories(copy.resolve(path).getParent());
        Files.copy(ORIGINAL.resolve(path), copy.resolve(path));
      }
    }
    // The starter generator overwrites only committed files.
    new TestShell(copy).git("init", "--quiet");
    new TestShell(copy).git("add", "week*/src/main/*", "week*/src/given/*");
    new TestShell(copy).git("commit", "--quiet", "--message", "The starters");
    return Course.at(copy);
  }

  /// Every folder in the trees, and every file with its checksum, including those in `.git`.
  public static Map<Path, String> checksums(Path... trees) throws IOException {
    var checksums = new TreeMap<Path, String>();
    for (Path tree : trees) {
      try (Stream<Path> all = Files.walk(tree)) {
        all.forEach(path -> checksums.put(path, Files.isDirectory(path) ? "/" : checksum(path)));
      }
    }
    return checksums;
  }

  private static String checksum(Path file) {
    return HexFormat.of().formatHex(Fingerprint.sha256().digest(FileBytes.read(file)));
  }
}
