package dev.rediscover.grader.dating;

import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.submission.SubmissionTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Dates an exercise in a folder or zip by the newest file with its code.
///
/// @param times the times of those files that have one
@NullMarked
public record FileDates(GradedCode code, Map<String, Instant> times) {
  /// How long copying or unpacking a submission may take.
  private static final Duration COPY_TIME = Duration.ofMinutes(1);

  /// The time of the last change to an exercise or stage.
  ///
  /// @param core the exercises that are due together. Any other work in a file may be the reason
  ///     for its time, which is then in doubt.
  public SubmissionTime of(String id, Set<String> core) {
    List<Fragment> work = code.of(Set.of(id));
    if (work.isEmpty()) {
      return SubmissionTime.unknown("no graded code differs from the starter");
    }
    Function<String, Instant> time = file -> times.getOrDefault(file, Instant.MAX);
    Set<String> files = filesOf(work);
    String newest = Collections.max(files, Comparator.comparing(time));
    Instant latest = time.apply(newest);
    if (isCopy()) {
      return SubmissionTime.notAfter(latest, "all its files have the time of a copy or download");
    }
    String doubt =
        Texts.fileName(newest)
            + (times.containsKey(newest) ? " also has other work" : " came without a time");
    files.removeAll(filesOf(code.solvedApartFrom(core.contains(id) ? code.of(core) : work)));
    return files.stream()
        .filter(times::containsKey)
        .max(Comparator.comparing(time))
        .map(file ->
            new SubmissionTime(
                time.apply(file),
                latest,
                "file time of " + Texts.fileName(file),
                file.equals(newest) ? "" : doubt))
        .orElse(SubmissionTime.notAfter(latest, doubt));
  }

  /// Where the student worked, the unchanged files are older than the changed ones.
  private boolean isCopy() {
    return !filesOf(code.changed()).containsAll(times.keySet())
        && Collections.min(times.values()).plus(COPY_TIME).isAfter(Collections.max(times.values()));
  }

  private static Set<String> filesOf(List<Fragment> fragments) {
    return fragments.stream().map(Fragment::file).collect(Collectors.toCollection(TreeSet::new));
  }
}
