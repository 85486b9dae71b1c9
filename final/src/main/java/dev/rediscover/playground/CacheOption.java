package dev.rediscover.playground;

import java.io.File;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The AOT cache that a node inherits from the playground. A node may be restarted after a rebuild,
/// and the JVM would then run the cache's old classes beside the new ones.
@NullMarked
final class CacheOption {
  private static final String PREFIX = "-XX:AOTCache=";

  private CacheOption() {}

  /// Whether this JVM option names a cache that is older than the server's jar or a library.
  static boolean isOutdated(String option) {
    if (!option.startsWith(PREFIX)) {
      return false;
    }
    long recorded = new File(option.substring(PREFIX.length())).lastModified();
    return Stream.of(System.getProperty("java.class.path", "").split(File.pathSeparator, -1))
        .map(File::new)
        .flatMap(jar -> Stream.concat(Stream.of(jar), librariesBeside(jar)))
        .anyMatch(jar -> jar.lastModified() > recorded);
  }

  private static Stream<File> librariesBeside(File jar) {
    return Stream.ofNullable(new File(jar.getParentFile(), "lib").listFiles()).flatMap(Stream::of);
  }
}
