package dev.rediscover.workshop.dating;

import dev.rediscover.workshop.course.GitObjects.Unreadable;
import dev.rediscover.workshop.dating.CodeHistory.Version;
import dev.rediscover.workshop.submission.Origin;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Tells when the exercises in one module of a submission last changed.
@NullMarked
public final class SubmissionDates {
  /// How long copying or unpacking a submission may take.
  private static final Duration COPY_TIME = Duration.ofMinutes(1);

  private final GradedCode code;
  private final Function<Set<String>, SubmissionTime> timeOf;

  /// Reads the history, and throws a `GraderFailure` if git cannot run.
  ///
  /// @param files the submitted texts by their path under the source root
  /// @param starter the course's texts by the same paths
  public SubmissionDates(Origin origin, Map<String, String> files, Map<String, String> starter) {
    code = new GradedCode(files, starter);
    timeOf =
        switch (origin) {
          case Origin.Clone(Path git) -> byCommits(git);
          case Origin.Uploads(var attempts) -> byAttempts(attempts);
          case Origin.FileTimes(var times) -> ids -> byFileTimes(code.of(ids), times);
        };
  }

  /// The time of the last change to any of these exercises or stages.
  public SubmissionTime of(Set<String> ids) {
    return code.of(ids).isEmpty()
        ? SubmissionTime.unknown("no graded code differs from the starter")
        : timeOf.apply(ids);
  }

  private Function<Set<String>, SubmissionTime> byCommits(Path git) {
    try {
      return byVersions(CommitReader.read(git, filesOf(code.changed())));
    } catch (Unreadable e) {
      return _ -> SubmissionTime.unknown(String.valueOf(e.getMessage()));
    }
  }

  private Function<Set<String>, SubmissionTime> byAttempts(
      Map<Instant, Map<String, String>> attempts) {
    var versions = new ArrayList<Version>();
    attempts.forEach((time, texts) -> {
      var files = texts.entrySet().stream().map(one -> Fragment.in(one.getKey(), one.getValue()));
      versions.add(new Version(SubmissionTime.at(time, "upload"), files.toList()));
    });
    return byVersions(versions);
  }

  private Function<Set<String>, SubmissionTime> byVersions(List<Version> versions) {
    var history = new CodeHistory(versions, code.starter());
    return ids ->
        history
            .firstWith(code.of(ids), code.helpersApartFrom(ids))
            .orElse(SubmissionTime.unknown("graded code is not committed"));
  }

  private SubmissionTime byFileTimes(List<Fragment> work, Map<String, Instant> times) {
    Function<String, Instant> time = file -> times.getOrDefault(file, Instant.MAX);
    Set<String> files = filesOf(work);
    String newest = Collections.max(files, Comparator.comparing(time));
    Instant latest = time.apply(newest);
    if (isCopy(times)) {
      return SubmissionTime.notAfter(latest, "all its files have the time of a copy or download");
    }
    String doubt =
        fileName(newest)
            + (times.containsKey(newest) ? " also has other work" : " came without a time");
    files.removeAll(filesOf(code.solvedApartFrom(work)));
    return files.stream()
        .filter(times::containsKey)
        .max(Comparator.comparing(time))
        .map(file ->
            new SubmissionTime(
                time.apply(file),
                latest,
                "file time of " + fileName(file),
                file.equals(newest) ? "" : doubt))
        .orElse(SubmissionTime.notAfter(latest, doubt));
  }

  /// Where the student worked, the unchanged files are older than the changed ones.
  private boolean isCopy(Map<String, Instant> times) {
    return !filesOf(code.changed()).containsAll(times.keySet())
        && Collections.min(times.values()).plus(COPY_TIME).isAfter(Collections.max(times.values()));
  }

  private static Set<String> filesOf(List<Fragment> fragments) {
    return fragments.stream().map(Fragment::file).collect(Collectors.toCollection(TreeSet::new));
  }

  private static String fileName(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }
}
