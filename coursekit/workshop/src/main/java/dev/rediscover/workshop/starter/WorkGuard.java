package dev.rediscover.workshop.starter;

import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.course.SourcePaths;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.Fingerprint;
import dev.rediscover.tools.build.Git;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Knows which files hold somebody's work: neither committed nor written by the generator itself.
final class WorkGuard {
  private final Path root;
  private final Path memory;
  private final Set<String> own = new HashSet<>();
  private final Set<String> uncommitted;

  WorkGuard(Path root) {
    this.root = root;
    this.memory = root.resolve("coursekit/workshop/target/starters.txt");
    if (Files.exists(memory)) {
      own.addAll(Texts.read(memory).lines().toList());
    }
    this.uncommitted = uncommitted(root);
  }

  /// True if overwriting the file would lose what nothing else remembers.
  boolean holdsWork(Path file) {
    if (own.contains(fingerprint(file, FileBytes.read(file)))) {
      return false;
    }
    String path = SourcePaths.pathIn(root, file);
    // git names a folder that is new as a whole by the folder alone: `week01-cache/src/`.
    return uncommitted.stream()
        .anyMatch(name -> name.equals(path) || name.endsWith("/") && path.startsWith(name));
  }

  /// Remembers that a file's bytes are the generator's.
  void wrote(Path file, byte[] bytes) {
    own.add(fingerprint(file, bytes));
  }

  /// Keeps what was remembered for the next run.
  void save() {
    Texts.write(memory, String.join("\n", own.stream().sorted().toList()) + "\n");
  }

  private String fingerprint(Path file, byte[] bytes) {
    byte[] hash = Fingerprint.sha256().digest(bytes);
    return HexFormat.of().formatHex(hash) + " " + SourcePaths.pathIn(root, file);
  }

  /// The paths that git calls changed or new. Without git nothing is known, and nothing refused.
  private static Set<String> uncommitted(Path root) {
    try {
      String[] status = {"status", "--porcelain", "-z", "--no-renames", "--", "."};
      return Stream.of(new Git(root).pipe("", status).split("\0"))
          .filter(entry -> entry.length() > 3)
          .map(entry -> entry.substring(3))
          .collect(Collectors.toSet());
    } catch (UncheckedIOException noRepository) {
      return Set.of();
    }
  }
}
