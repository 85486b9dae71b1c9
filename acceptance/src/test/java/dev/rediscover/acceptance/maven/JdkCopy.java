package dev.rediscover.acceptance.maven;

import dev.rediscover.acceptance.support.Prerequisites;
import dev.rediscover.acceptance.support.Scratch;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Makes temporary JDKs that have their own trust store, and link to most other files.
final class JdkCopy {
  /// Besides the trust store, these are the files from whose real paths a JVM derives its home.
  private static final String COPIED = "bin/.*|.*/(cacerts|libjli\\.so|libjvm\\.so)";

  private JdkCopy() {}

  static Path ofCurrent() throws IOException {
    return of(Path.of(System.getProperty("java.home")));
  }

  static Path ofOlder() throws IOException {
    return of(older());
  }

  /// The home of an installed JDK that is older than 25.
  static Path older() {
    File[] older = new File("/usr/lib/jvm").listFiles((_, name) -> name.matches(".*-(17|21)-.*"));
    Prerequisites.require(older != null && older.length > 0, "/usr/lib/jvm has no JDK 17 or 21");
    return older[0].toPath();
  }

  private static Path of(Path jdk) throws IOException {
    Path home = Scratch.directory("jdk");
    try (Stream<Path> files = Files.walk(jdk, FileVisitOption.FOLLOW_LINKS)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = jdk.relativize(file).toString();
        Path copy = home.resolve(name);
        Files.createDirectories(copy.getParent());
        if (name.matches(COPIED)) {
          Files.copy(file, copy);
        } else {
          Files.createSymbolicLink(copy, file);
        }
      }
    }
    return home;
  }
}
