package dev.rediscover.acceptance.publishing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.acceptance.support.Checkout;
import dev.rediscover.acceptance.support.CommandResult;
import dev.rediscover.acceptance.support.ExternalCommand;
import dev.rediscover.acceptance.support.Prerequisites;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// Treats a clone of the last commit as a release, and begins the next cycle in it.
final class BeginCycleTest {
  private static final String NEXT = "99.0.0";
  private static final String COMMIT =
      "git -c user.name=Test -c user.email=test@git.test commit -qa";

  private final Path clone = Checkout.freshClone();
  private final String version = shell("grep -m1 -oP '(?<=<version>)[^<]+' pom.xml").strip();

  @Test
  void theReleaseIsRecorded_andTheNextVersionIsSet() {
    Prerequisites.require(
        ExternalCommand.shell("python3 -c 'import jpype, pytest, setuptools'").run().status() == 0,
        "python3 lacks JPype1, pytest or setuptools");
    // One name looks new in this release, and an outdated list must be replaced.
    shell(
        """
        sed -i '/^setting port$/d' final/src/test/resources/names-v1.txt
        echo 'command gone' >final/src/test/resources/names-vVERSION.txt
        echo '1.1 DictTest#find 00000000' >>coursekit/not-stricter.txt
        sed -i 's/^## Unreleased/## VERSION/' CHANGELOG.md
        git add -A
        """
                .replace("VERSION", version)
            + COMMIT
            + "m Release");

    begin("HEAD", NEXT).successfulOutput();

    assertThat(shell("git diff -U0 -- '*/check-history.txt'"))
        .contains("+release " + version + " " + shell("git rev-parse HEAD"), "+release " + NEXT);
    assertThat(shell("cat final/src/test/resources/names-v" + version + ".txt"))
        .contains("setting port\n")
        .doesNotContain("command gone");
    assertThat(shell("find . -name '*-v" + version + ".txt' -empty")).isEmpty();
    assertThat(shell("cksum python/tests/api-v* | cut -d' ' -f1 | uniq -d")).isEmpty();
    assertThat(shell("cat coursekit/points/" + version + ".txt")).contains("\n1.0 1 core\n");
    assertThat(shell("cat coursekit/not-stricter.txt")).matches("(#.*\n)+");
    assertThat(shell("grep -m2 '^## ' CHANGELOG.md")).matches("## Unreleased\n## \\d.*\n");
    assertThat(shell("git grep -L '<version>" + NEXT + "<' -- '*/pom.xml' ':!*/src/*' || true"))
        .isEmpty();
    assertThat(shell("cat docs/install.md")).contains("rediscover-" + NEXT + ".tar.gz");
    assertThat(shell("git diff -- docs/performance.md 'week*.java'")).isEmpty();
  }

  @Test
  void badInputIsRefused_andChangesNothing() {
    assertRefused("HEAD", "99.0", "is not a version");
    assertRefused("HEAD", version, "does not come after");
    assertRefused("unknown", NEXT, "is not a commit");
    shell("echo >>README.md");
    assertRefused("HEAD", NEXT, "the working tree has changes");
    shell(COMMIT + "m Edit");
    assertRefused("HEAD~", NEXT, "these files differ");
    shell("sed -i '0,/<version>[^<]*/s//<version>98.0.0/' pom.xml; " + COMMIT + "m Bump");
    assertRefused("HEAD~", NEXT, "has version " + version);
  }

  private void assertRefused(String commit, String next, String message) {
    String before = shell("git status --porcelain");
    CommandResult result = begin(commit, next);
    assertThat(result.output()).contains(message);
    assertThat(result.status()).isOne();
    assertThat(shell("git status --porcelain")).isEqualTo(before);
  }

  private CommandResult begin(String commit, String next) {
    return ExternalCommand.of(clone.resolve("distribution/release/begin-cycle"), commit, next)
        .within(Duration.ofMinutes(20))
        .run();
  }

  private String shell(String script) {
    return ExternalCommand.shell(script).in(clone).succeed();
  }
}
