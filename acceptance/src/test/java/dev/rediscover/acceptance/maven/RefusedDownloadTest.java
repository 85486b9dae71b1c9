package dev.rediscover.acceptance.maven;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.acceptance.support.Checkout;
import dev.rediscover.acceptance.support.MavenMirror;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Maven's only mirror and proxy is a server on the loopback interface that refuses every request.
final class RefusedDownloadTest {
  private static final String PASSWORD = "s3cret";

  private final Path clone = Checkout.freshClone();
  @AutoClose private MavenMirror mirror;

  @ParameterizedTest
  @CsvSource({
    "MAVEN_3_8, 407, the proxy requires a valid login",
    "MAVEN_3_9, 404, the repository lacks a library",
    "MAVEN_3_10, 403, refuses the request"
  })
  void buildPointsToTheDoctorWhichNamesTheCause(MavenRelease maven, int status, String cause)
      throws IOException {
    refuse(status);

    assertThat(maven.shell("./course test 1.0").in(clone).fail())
        .contains("could not download org.junit:junit-bom", "./course doctor")
        .hasLineCount(3);
    assertThat(clone.resolve("target/failed-download.log")).content().doesNotContain(PASSWORD);

    assertThat(maven.shell("./course doctor").in(clone).fail())
        .contains("XX  downloads", cause, "(HTTP " + status + ")", "at http://127.0.0.1:")
        .doesNotContain(PASSWORD);
  }

  @Test
  void doctorPassesWithoutANetworkOnceTheLibrariesAreDownloaded() throws IOException {
    String download =
        "mvn -q test -Dmaven.main.skip -Dmaven.test.skip -pl $(echo week0* | tr ' ' ,)";
    MavenRelease.MAVEN_3_9.shell(download).in(clone).succeed();

    assertThat(MavenRelease.MAVEN_3_9.shell("MAVEN_ARGS=-o ./course doctor").in(clone).succeed())
        .contains("--  downloads", "you can work offline");
  }

  private void refuse(int status) throws IOException {
    mirror = MavenMirror.http(clone);
    mirror.withhold(_ -> true, status);
    int port = mirror.port();
    Files.writeString(
        clone.resolve("settings.xml"),
        String.format(
            Locale.ROOT,
            """
            <settings>
              <localRepository>%s</localRepository>
              <mirrors><mirror>
                <id>central</id><mirrorOf>*</mirrorOf>
                <url>http://ann:%2$s@127.0.0.1:%3$d/maven</url>
              </mirror></mirrors>
              <proxies><proxy>
                <active>%4$b</active><host>127.0.0.1</host><port>%3$d</port>
                <username>ann</username><password>%2$s</password>
              </proxy></proxies>
            </settings>
            """,
            clone.resolve("empty"),
            PASSWORD,
            port,
            status == 407));
    Files.writeString(
        clone.resolve(".mvn/maven.config"), "--settings=settings.xml\n", StandardOpenOption.APPEND);
  }
}
