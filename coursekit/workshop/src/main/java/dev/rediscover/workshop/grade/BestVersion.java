package dev.rediscover.workshop.grade;

import dev.rediscover.lessons.ExerciseId;
import dev.rediscover.workshop.dating.Fragment;
import dev.rediscover.workshop.dating.SubmissionTime;
import dev.rediscover.workshop.grade.Versions.Version;
import dev.rediscover.workshop.score.LatePenalty;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Finds the version of a submission in which some exercises earn the most after the late penalty.
/// A further version can therefore never lower a grade.
///
/// Tests are expensive, so a version runs only if it could win by passing all that it has started.
@NullMarked
final class BestVersion {
  /// Tests the versions of one submission.
  interface Tester {
    /// The points of all graded exercises, before any penalty.
    Map<String, Double> points(Version version);

    /// The points of at least these exercises.
    Map<String, Double> points(Version version, Set<String> exercises);
  }

  /// @param points before the penalty
  record Choice(Version version, LatePenalty penalty, double points) {}

  /// A backslash in a comment can cause a compile error.
  private static final Pattern NO_CODE = Pattern.compile("|//[^\\\\]*");

  private static final Comparator<LatePenalty> LATENESS =
      Comparator.comparingDouble(LatePenalty::days).thenComparing(one -> !one.doubt().isEmpty());

  /// Best first. Rounding keeps 70% of 10 points equal to 7.
  private static final Comparator<Choice> RANK =
      Comparator.comparingLong((Choice one) -> -Math.round(1e6 * one.points * one.penalty.share()))
          .thenComparing(Choice::penalty, LATENESS);

  private final List<Version> versions;
  private final Map<String, Double> pointsMax;
  private final Function<SubmissionTime, LatePenalty> policy;
  private final Tester tester;

  /// The first of each group of versions that the tests cannot tell apart, oldest first.
  private final List<Version> distinct;

  /// @param versions oldest first
  /// @param pointsMax the points of each graded exercise
  BestVersion(
      List<Version> versions,
      Map<String, Double> pointsMax,
      Function<SubmissionTime, LatePenalty> policy,
      Tester tester) {
    this.versions = versions;
    this.pointsMax = pointsMax;
    this.policy = policy;
    this.tester = tester;
    var first = new LinkedHashMap<Map<String, List<String>>, Version>();
    versions.forEach(version -> first.putIfAbsent(testedLines(version), version));
    distinct = List.copyOf(first.values());
  }

  /// The sources without comment lines, indentation, and the files of a later week's exercises.
  private Map<String, List<String>> testedLines(Version version) {
    int lastWeek = pointsMax.keySet().stream().mapToInt(ExerciseId::week).max().orElse(0);
    var lines = new TreeMap<String, List<String>>();
    version
        .files()
        .forEach((file, text) -> {
          Set<String> ids = version.code().exercisesIn(file);
          if (!file.endsWith(".java")) {
            lines.put(file, text.lines().toList());
          } else if (ids.isEmpty()
              || ids.stream().anyMatch(id -> ExerciseId.week(id) <= lastWeek)) {
            lines.put(
                file,
                text.lines()
                    .map(String::strip)
                    .filter(line -> !NO_CODE.matcher(line).matches())
                    .toList());
          }
        });
    return lines;
  }

  /// The best version for exercises that are graded as a whole, unless none of them is started.
  Optional<Choice> of(Set<String> part) {
    Choice best = null;
    for (Choice hope : candidates(part)) {
      if (best != null && RANK.compare(hope, best) >= 0) {
        break;
      }
      if (best == null || mayBeat(hope, best, part)) {
        double points = sum(tester.points(hope.version), part);
        var actual = new Choice(hope.version, hope.penalty, points);
        best = best == null || RANK.compare(actual, best) < 0 ? actual : best;
      }
    }
    return Optional.ofNullable(best);
  }

  /// The files that were handed in.
  Choice latest(Set<String> part) {
    Version last = versions.getLast();
    return new Choice(last, penalties(part).apply(last), sum(tester.points(last), part));
  }

  /// The versions with the points that they could earn at most, best and then newest first.
  private List<Choice> candidates(Set<String> part) {
    Function<Version, LatePenalty> penalties = penalties(part);
    var candidates = new ArrayList<Choice>();
    for (Version version : distinct.reversed()) {
      double most = sum(pointsMax, started(version, part));
      if (most > 0) {
        candidates.add(new Choice(version, penalties.apply(version), most));
      }
    }
    candidates.sort(RANK);
    return candidates;
  }

  /// A version is only as late as the first one with the same code for these exercises, which may
  /// have failed only because another exercise in the same file did not compile.
  private Function<Version, LatePenalty> penalties(Set<String> part) {
    Function<Version, LatePenalty> own = version -> policy.apply(version.time().apply(part));
    var first = new HashMap<Set<Fragment>, LatePenalty>();
    for (Version version : versions) {
      if (version.isDated()) {
        first.merge(
            version.code().comparable(part), own.apply(version), BinaryOperator.minBy(LATENESS));
      }
    }
    first.remove(Set.<Fragment>of());
    return version -> {
      LatePenalty penalty = own.apply(version);
      LatePenalty earliest = first.getOrDefault(version.code().comparable(part), penalty);
      return version.isDated() && LATENESS.compare(penalty, earliest) <= 0 ? penalty : earliest;
    };
  }

  /// A version that is no more punctual must gain on an exercise in which the best one lost points,
  /// so only those exercises run at first.
  private boolean mayBeat(Choice hope, Choice best, Set<String> part) {
    if (LATENESS.compare(hope.penalty, best.penalty) < 0) {
      return true;
    }
    Map<String, Double> earned = tester.points(best.version);
    Set<String> open =
        started(hope.version, part).stream()
            .filter(id -> pointsOf(earned, id) < pointsOf(pointsMax, id))
            .collect(Collectors.toSet());
    Map<String, Double> other = open.isEmpty() ? Map.of() : tester.points(hope.version, open);
    return open.stream().anyMatch(id -> pointsOf(other, id) > pointsOf(earned, id));
  }

  private static Set<String> started(Version version, Set<String> part) {
    return part.stream().filter(version.code()::isStarted).collect(Collectors.toSet());
  }

  private static double sum(Map<String, Double> points, Set<String> exercises) {
    return exercises.stream().mapToDouble(id -> pointsOf(points, id)).sum();
  }

  private static double pointsOf(Map<String, Double> points, String id) {
    return points.getOrDefault(id, 0.0);
  }
}
