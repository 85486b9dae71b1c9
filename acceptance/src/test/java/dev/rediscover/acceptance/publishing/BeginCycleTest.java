package dev.rediscover.acceptance.publishing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.acceptance.support.Checkout;
import dev.rediscover.acceptance.support.ExternalCommand;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// Treats a clone of the last commit as a release, and begins the next cycle in it.
final class BeginCycleTest {
  private static final String NEXT = "99.0.0";
  private static final String COMMIT =
      "git -c user.name=Test -c user.email=test@git.test commit -qa";

  private final Path clone = Checkout.freshClone();
  private final String version = shell("grep -m1 -oP '(?<=<version>)[^<]+' pom.xml").strip();

  @Test
  void theNextVersionIsSet_andTheChangelogGetsASection() {
    shell("sed -i 's/^## Unreleased/## " + version + "/' CHANGELOG.md");
    shell("GIT_COMMITTER_DATE=2040-02-03T12:00:00Z " + COMMIT + "m Release --allow-empty");

    begin(NEXT).succeed();

    assertThat(shell("grep -m2 '^## ' CHANGELOG.md"))
        .isEqualTo("## Unreleased\n## " + version + "\n");
    assertThat(shell("git grep -L '<version>" + NEXT + "<' -- '*/pom.xml' ':!*/src/*' || true"))
        .isEmpty();
    assertThat(shell("cat pom.xml")).contains("outputTimestamp>2040-02-03T00:00:00Z<");
    assertThat(shell("cat docs/install.md")).contains("rediscover-" + NEXT + ".tar.gz");
    assertThat(shell("git status --porcelain -- docs/performance.md")).isEmpty();
    assertThat(shell("git status --porcelain -- ':!*pom.xml' ':!*.md'")).isEmpty();
  }

  @Test
  void badInputIsRefused_andChangesNothing() {
    assertRefused("99.0", "is not a version");
    assertRefused(version, "does not come after");
    shell("echo >>README.md");
    assertRefused(NEXT, "the working tree has changes");
  }

  private void assertRefused(String next, String message) {
    String before = shell("git status --porcelain");
    assertThat(begin(next).fail()).contains(message);
    assertThat(shell("git status --porcelain")).isEqualTo(before);
  }

  private ExternalCommand begin(String next) {
    return ExternalCommand.of(clone.resolve("distribution/release/begin-cycle"), next);
  }

  private String shell(String script) {
    return ExternalCommand.shell(script).in(clone).succeed();
  }
}
