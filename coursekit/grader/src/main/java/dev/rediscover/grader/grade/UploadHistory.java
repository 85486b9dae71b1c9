package dev.rediscover.grader.grade;

import static java.util.Comparator.comparing;

import dev.rediscover.grader.grade.GradescopeMetadata.Attempt;
import dev.rediscover.grader.grade.GradescopeMetadata.Version;
import dev.rediscover.grader.score.Grades;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The score of a student's uploads to Gradescope: each exercise earns the points of its best
/// version, less that version's late penalty.
///
/// Gradescope counts only the latest upload, and passes on only the results of the one before it.
/// Each upload's results therefore carry every version that improved an exercise. A version holds
/// its points before the penalty, so that a later extension applies to it too.
@NullMarked
final class UploadHistory {
  /// Reported scores have two decimals.
  private static final double ROUNDING = 0.005;

  /// Up to 1.7.0, this sentence was all that the results said of earlier versions.
  private static final Pattern KEPT_BY_OLD_RELEASE =
      Pattern.compile(
          "(?m)^Exercise (\\S+) keeps its score of (\\S+) from your upload of (\\S+)\\.$");

  /// @param notes lines for the student, on the points that come from earlier uploads
  /// @param versions what the results must carry to the next upload
  record Score(double total, String notes, List<Version> versions) {}

  private final Map<String, Double> maxima;
  private final ToDoubleFunction<Instant> share;
  private final List<Attempt> attempts;
  private final List<Version> versions;
  private final Instant now;

  /// @param current the exercises of the upload that is being graded at `now`
  /// @param maxima the points that each exercise of the assignment is worth
  /// @param share what the late penalty leaves of an upload at some time
  UploadHistory(
      List<Attempt> earlier,
      List<Version> current,
      Instant now,
      Map<String, Double> maxima,
      ToDoubleFunction<Instant> share) {
    this.maxima = maxima;
    this.share = share;
    this.now = now;
    attempts = earlier.stream().sorted(comparing(Attempt::time)).toList();
    versions = improvements(attempts, current, share);
  }

  /// The score of an upload that is not graded, which is the highest earlier total.
  static Score withoutGrading(List<Attempt> earlier, ToDoubleFunction<Instant> share) {
    List<Attempt> attempts = earlier.stream().sorted(comparing(Attempt::time)).toList();
    List<Version> versions = improvements(attempts, List.of(), share);
    return attempts.stream()
        .reduce(BinaryOperator.maxBy(Comparator.comparingDouble(Attempt::total)))
        .map(best ->
            new Score(
                best.total(), kept("Earlier work", best.total(), best.submissionTime()), versions))
        .orElse(new Score(0, "", versions));
  }

  /// Each version that earned more than the exercise's earlier ones, oldest first.
  private static List<Version> improvements(
      List<Attempt> attempts, List<Version> current, ToDoubleFunction<Instant> share) {
    List<Version> all =
        Stream.concat(attempts.stream().flatMap(each -> versionsIn(each, share)), current.stream())
            .sorted(comparing(Version::time))
            .toList();
    var best = new HashMap<String, Double>();
    var versions = new ArrayList<Version>();
    for (Version version : all) {
      if (version.points() > best.getOrDefault(version.exercise(), 0.0)) {
        best.put(version.exercise(), version.points());
        versions.add(version);
      }
    }
    return List.copyOf(versions);
  }

  Score score() {
    double total = 0;
    var notes = new StringBuilder();
    for (Version version : bestUntil(Instant.MAX, share)) {
      double points = points(version, share);
      total += points;
      if (!version.time().equals(now)) {
        notes.append(kept("Exercise " + version.exercise(), points, version.submissionTime()));
      }
    }
    List<Attempt> unexplained =
        attempts.stream()
            .filter(each -> total(each) > totalUntil(each.time(), share) + ROUNDING)
            .toList();
    double estimate = unexplained.isEmpty() ? total : estimateFromTotals();
    if (estimate <= total + ROUNDING) {
      return new Score(total, notes.toString(), versions);
    }
    Attempt first = unexplained.getFirst();
    String note = kept("Earlier work", total(first), first.submissionTime());
    return new Score(estimate, note, versions);
  }

  /// The versions do not explain a total that was earned on the other track, or that is older than
  /// results without versions: those that Gradescope drops at its timeout, and some stored ones. It
  /// still counts, and only further points take a later penalty.
  private double estimateFromTotals() {
    double total = 0;
    double beforePenalty = 0;
    var current = new Attempt(now.toString(), null, null);
    for (Attempt attempt : Stream.concat(attempts.stream(), Stream.of(current)).toList()) {
      double then = share.applyAsDouble(attempt.time());
      double gain = Math.max(0, totalUntil(attempt.time(), _ -> 1) - beforePenalty);
      total += then * gain;
      beforePenalty += gain;
      if (total(attempt) > total + ROUNDING) {
        beforePenalty += (total(attempt) - total) / then;
        total = total(attempt);
      }
    }
    return total;
  }

  private double total(Attempt attempt) {
    double maximum = maxima.values().stream().mapToDouble(Double::doubleValue).sum();
    return Math.min(attempt.total(), maximum);
  }

  private double totalUntil(Instant time, ToDoubleFunction<Instant> shares) {
    return bestUntil(time, shares).stream().mapToDouble(version -> points(version, shares)).sum();
  }

  /// The best version of each exercise of the assignment, or the first of equally good ones.
  private List<Version> bestUntil(Instant time, ToDoubleFunction<Instant> shares) {
    Comparator<Version> byPoints = Comparator.comparingDouble(version -> points(version, shares));
    return maxima.keySet().stream()
        .flatMap(exercise ->
            versions.stream()
                .filter(each -> each.exercise().equals(exercise) && !each.time().isAfter(time))
                .reduce(BinaryOperator.maxBy(byPoints))
                .stream())
        .toList();
  }

  private double points(Version version, ToDoubleFunction<Instant> shares) {
    return shares.applyAsDouble(version.time())
        * Math.min(version.points(), maxima.getOrDefault(version.exercise(), 0.0));
  }

  private static Stream<Version> versionsIn(Attempt attempt, ToDoubleFunction<Instant> share) {
    Stream<Version> named =
        KEPT_BY_OLD_RELEASE
            .matcher(attempt.output())
            .results()
            .map(note -> {
              double then = share.applyAsDouble(Instant.parse(note.group(3)));
              double points = then > 0 ? Double.parseDouble(note.group(2)) / then : 0;
              return new Version(note.group(1), note.group(3), points);
            });
    return attempt.carried().map(List::stream).orElse(Stream.concat(named, attempt.tested()));
  }

  private static String kept(String what, double points, String time) {
    return String.format(
        Locale.ROOT,
        "%s keeps its score of %s from your upload of %s.%n",
        what,
        Grades.number(points),
        time);
  }
}
