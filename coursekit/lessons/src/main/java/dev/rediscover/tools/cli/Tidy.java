package dev.rediscover.tools.cli;

import dev.rediscover.tools.build.ChangedFiles;
import dev.rediscover.tools.build.Git;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// `./course author tidy`: runs the steps that the changed files call for, until one fails.
@NullMarked
final class Tidy {
  /// The existing steps. Each returns an exit status.
  interface Steps {
    /// Formats the Java files that differ from a commit.
    int format(String commit);

    int writeStarters();

    /// Runs tests of a module with `-Dregenerate`.
    int regenerate(String module, String tests);

    /// Lints the Java files that differ from a commit.
    int lint(String commit);
  }

  /// Tests that write generated files.
  ///
  /// @param inputs matches the paths of those files and of their sources
  private record Generator(String inputs, String module, String tests) {}

  private static final String JAVA = ".*\\.java";

  /// The solutions, the exercises' tests, and the tools that make files of them.
  private static final String STARTER_INPUTS =
      "(?!.*\\.md$)((solutions|week[^/]*|exercises)/.*"
          + "|coursekit/(testkit|lessons|raft|simulator|grader|workshop)/src/main/.*)";

  private static final List<Generator> GENERATORS =
      List.of(
          new Generator(
              "(final|plugin-api|solutions/week[^/]*)/src/.*\\.java|docs/(commands|settings)\\.md",
              "final",
              "CommandReferenceTest,SettingsPageTest"),
          new Generator(
              "(coursekit/(simulator|raft)|solutions/week07-raft)/src/main/.*"
                  + "|book/demos/.*\\.html|.*/RaftDemoTest\\.java",
              "coursekit/workshop",
              "RaftDemoTest"));

  private Tidy() {}

  /// Returns the exit status.
  ///
  /// @param since a commit or branch; the changes count from where `HEAD` has left it
  static int run(Path root, String since, Steps steps) {
    Git.Answer base = new Git(root).run("merge-base", "--end-of-options", since, "HEAD");
    if (!base.isGood()) {
      throw new UsageError("Git cannot list the changes since " + since + ".", base.text().strip());
    }
    String commit = base.text().strip();
    ChangedFiles changed = ChangedFiles.since(root, commit);
    if (changed.paths().isEmpty()) {
      System.out.println(
          "Nothing has changed since " + since + ". To include commits, name an earlier one.");
      return 0;
    }
    // The starters and the fingerprints are made from the formatted text.
    int status = changed.anyMatches(JAVA) ? steps.format(commit) : 0;
    if (status == 0 && changed.anyMatches(STARTER_INPUTS)) {
      status = steps.writeStarters();
    }
    for (Generator generator : GENERATORS) {
      if (status == 0 && changed.anyMatches(generator.inputs())) {
        status = steps.regenerate(generator.module(), generator.tests());
      }
    }
    if (status == 0 && changed.anyMatches(JAVA)) {
      status = steps.lint(commit);
    }
    if (status == 0) {
      System.out.println("The changes since " + since + " are tidy.");
    }
    return status;
  }
}
