package dev.rediscover.lessons.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestSummaryTest {
  private static final String REPORT =
      """
      <testsuite>
        <testcase classname="A" name="good"/>
        <testcase classname="A" name="retried"><flakyFailure message="first try"/></testcase>
        <testcase classname="A" name="wrong"><failure message="no"/></testcase>
        <testcase classname="A" name="disabled"><skipped message="needs Linux"/></testcase>
        <testcase classname="A" name="aborted">
          <skipped>org.opentest4j.TestAbortedException: Assumption failed: no openssl
            at A.aborted</skipped>
        </testcase>
      </testsuite>
      """;

  @Test
  void countsThisBuildsReports_andSaysWhyTestsWereSkipped(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("TEST-A.xml"), REPORT);
    Path old = Files.writeString(folder.resolve("TEST-Old.xml"), REPORT);
    Files.setLastModifiedTime(old, FileTime.fromMillis(1_000));
    TestSummary summary = new TestSummary();
    summary.addReports(folder.toFile(), 2_000);
    summary.addReports(folder.resolve("missing").toFile(), 2_000);

    assertThat(summary.text("fast").lines())
        .contains(
            "failed: A#wrong",
            "flaky: A#retried",
            "skipped 1: needs Linux",
            "skipped 1: no openssl")
        .anyMatch(line -> line.contains("-Pfull"))
        .endsWith("2 passed, 1 failed, 2 skipped");
    assertThat(summary.text("full")).doesNotContain("-Pfull");
  }

  @Test
  void testsThatNeedRedis_shareOneLine(@TempDir Path folder) throws IOException {
    Files.writeString(
        folder.resolve("TEST-A.xml"),
        """
        <testsuite>
          <testcase><skipped message="needs valkey-server 9.1 on the PATH"/></testcase>
          <testcase><skipped message="needs redis-server 7.4, but redis-server is 6.2"/></testcase>
          <testcase><skipped message="needs redis-cli on the PATH"/></testcase>
          <testcase><skipped message="redis-server is not installed"/></testcase>
        </testsuite>
        """);
    TestSummary summary = new TestSummary();
    summary.addReports(folder.toFile(), 0);

    assertThat(summary.text("full").lines())
        .filteredOn(line -> line.contains("skipped"))
        .containsExactly(
            "skipped 4: to run them, install Redis 7.0, Redis 7.4, Valkey 9.1"
                + " (see docs/testing.md)",
            "0 passed, 0 failed, 4 skipped");
  }

  @Test
  void handoutsTests_nameNoPageThatItLacks(@TempDir Path folder) throws IOException {
    Files.writeString(
        folder.resolve("TEST-A.xml"),
        """
        <testsuite>
          <testcase><skipped message="no redis-server on the PATH"/></testcase>
        </testsuite>
        """);
    TestSummary summary = new TestSummary();
    summary.addReports(folder.toFile(), 0);

    assertThat(summary.text("full").lines()).contains("skipped 1: to run them, install Redis 7.0");
  }
}
