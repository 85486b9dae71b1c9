package dev.rediscover.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Another JVM option could hide a fault that applications see, because Netty and the JDK take
/// other paths with it.
final class JvmOptionsTest {
  @Test
  void thisModulesTests_runWithExactlyTheManualsOptions() throws IOException {
    List<String> manual = find("../docs/embedding.md", "`(-(?:-|X)[^`]+)`");

    assertThat(find("pom.xml", "<test.jvm>(.*)</test.jvm>"))
        .containsExactly(String.join(" ", manual));
  }

  private static List<String> find(String file, String regex) throws IOException {
    return Pattern.compile(regex)
        .matcher(Files.readString(Path.of(file)))
        .results()
        .map(match -> match.group(1))
        .toList();
  }
}
