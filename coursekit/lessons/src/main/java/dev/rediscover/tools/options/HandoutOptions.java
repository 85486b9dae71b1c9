package dev.rediscover.tools.options;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The options of `./course handout`. A string is empty if its option was not given.
@NullMarked
public final class HandoutOptions {
  @Parameters(paramLabel = "DIR", description = "The handout to create or update.")
  public String folder = "";

  @Option(names = "--week", paramLabel = "N", description = "The last week to release.")
  public @Nullable Integer week;

  @Option(names = "--cohort", paramLabel = "NAME", description = "Vary the tests for a class.")
  private String cohort = "";

  @Option(names = "--url", paramLabel = "URL", description = "Where students get updates.")
  public String url = "";

  @Option(
      names = "--references",
      paramLabel = "needed|all|source",
      description =
          "The reference solutions to include. A new handout gets those that its weeks need,"
              + " all adds every week's in compiled form, and source is the last release, which"
              + " adds everything.")
  public String references = "";

  /// The given cohort, or else the clone's.
  public String cohort() {
    return Arguments.cohort(cohort);
  }
}
