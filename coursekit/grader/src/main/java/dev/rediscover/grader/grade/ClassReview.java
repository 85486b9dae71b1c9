package dev.rediscover.grader.grade;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.grade.VersionGrading.Outcome;
import dev.rediscover.grader.report.Alike;
import dev.rediscover.grader.report.ClassFindings;
import dev.rediscover.grader.report.Hold;
import dev.rediscover.grader.report.Mistakes;
import dev.rediscover.grader.roster.Extensions;
import dev.rediscover.grader.roster.Lateness;
import dev.rediscover.grader.roster.Roster;
import dev.rediscover.grader.roster.Student;
import dev.rediscover.grader.score.ExerciseGrade;
import dev.rediscover.grader.score.Settings;
import dev.rediscover.grader.similarity.ReferenceSimilarity;
import dev.rediscover.grader.similarity.ReferenceSimilarity.Match;
import dev.rediscover.grader.submission.ServerSources;
import dev.rediscover.grader.submission.Submission;
import dev.rediscover.grader.submission.Submission.Sources;
import dev.rediscover.tools.worker.Listed;
import dev.rediscover.tools.worker.TestResult;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Collects what a run finds out without running code: lateness, copies of the reference, known
/// mistakes, and files that no module used.
@NullMarked
final class ClassReview {
  private final Roster roster;
  private final Lateness lateness;
  private final Map<Student, Double> accepted;
  private final List<String> warnings = new ArrayList<>();
  private final Mistakes mistakes;
  private final List<String> strays;
  private final Map<String, List<Match>> copies = new TreeMap<>();

  /// The work that may be missing from a grade, by submission.
  private final Map<String, List<Hold>> uncounted = new HashMap<>();

  private final List<String> excluded = new ArrayList<>();

  /// What each submission for the track that is not graded is told.
  private final Map<String, String> otherTrack = new TreeMap<>();

  /// The uploads that every module so far has left out, by submission.
  private final Map<String, List<String>> unused = new TreeMap<>();

  private final Map<CourseModule, Map<String, CountedFiles>> counted = new LinkedHashMap<>();
  private final Map<List<Object>, Sources> read = new ConcurrentHashMap<>();
  private final List<Alike> alike = new ArrayList<>();
  private final List<String> uncompared = new ArrayList<>();
  private String sandbox = "";

  /// Starts a review.
  ///
  /// @param strays the files that belong to no submission
  ClassReview(
      List<CourseModule> modules,
      Settings settings,
      Roster roster,
      Extensions extensions,
      List<String> strays) {
    this.roster = roster;
    this.lateness = new Lateness(settings, roster, extensions);
    warnings.addAll(lateness.warnings());
    this.accepted =
        roster.resolve(
            "accept:",
            settings.accepted(),
            name -> warnings.add("accept: no student has this name: " + name));
    this.mistakes = new Mistakes(modules);
    this.strays = strays;
  }

  /// Reviews one module of a submission.
  void add(
      CourseModule module,
      ReferenceSimilarity similarity,
      String name,
      Sources own,
      Outcome outcome) {
    List<ExerciseGrade> exercises = outcome.grade().exercises();
    // A copy may have earned its points in a commit that a later one replaced.
    var matches = new LinkedHashMap<String, Match>();
    Stream.concat(outcome.files().values().stream(), Stream.of(own.files()))
        .distinct()
        .flatMap(files -> similarity.flagged(ServerSources.without(files)).stream())
        .forEach(match -> matches.putIfAbsent(match.exercise(), match));
    if (!module.isProject()) {
      matches.keySet().retainAll(exercises.stream().map(ExerciseGrade::exercise).toList());
    }
    matches.values().forEach(one -> copies.computeIfAbsent(name, _ -> new ArrayList<>()).add(one));
    outcome.files().forEach((one, files) -> mistakes.diagnose(module, name, one, files));
    var earned = new LinkedHashMap<String, Map<String, String>>();
    outcome
        .files()
        .forEach((one, files) -> {
          if (one.points() > 0) {
            earned.put(one.exercise(), files);
          }
        });
    counted
        .computeIfAbsent(module, _ -> new LinkedHashMap<>())
        .put(name, new CountedFiles(own.files(), earned));
    uncounted.computeIfAbsent(name, _ -> new ArrayList<>()).addAll(outcome.uncounted());
    unused.computeIfAbsent(name, _ -> new ArrayList<>(own.leftOut())).retainAll(own.leftOut());
  }

  /// Records a test that fails on the reference solution, and returns a line for the console.
  String exclude(Listed test, String failure) {
    String why =
        failure
            .lines()
            .filter(line -> !line.isBlank())
            .limit(3)
            .map(String::strip)
            .collect(Collectors.joining(" "));
    String line = test.exercise() + ", " + TestResult.shortName(test.test()) + ": " + why;
    excluded.add(line);
    return "excluded, because it fails on the reference: " + line;
  }

  /// Records the submissions for the other track, and returns lines for the console.
  List<String> findOtherTrack(OtherTrack tracks, List<Submission> submissions) {
    for (Submission one : submissions) {
      tracks.describe(one).ifPresent(text -> otherTrack.put(one.name(), text));
    }
    var lines = new ArrayList<String>();
    otherTrack.forEach((name, text) -> lines.add(name + ": " + text));
    if (!lines.isEmpty()) {
      lines.add("To grade both tracks, give the week's number and --track either.");
    }
    return lines;
  }

  Optional<String> otherTrack(Submission submission) {
    return Optional.ofNullable(otherTrack.get(submission.name()));
  }

  /// A submission's sources, which a run reads only once.
  Sources sources(Submission submission, CourseModule module) {
    return read.computeIfAbsent(List.of(submission, module), _ -> submission.sources(module));
  }

  /// Compares the submissions with each other, and returns what it left out, for the console.
  List<String> findSimilar() throws IOException {
    for (var module : counted.entrySet()) {
      Resemblance.Found found = Resemblance.find(module.getKey(), module.getValue());
      alike.addAll(found.pairs());
      uncompared.addAll(found.leftOut());
    }
    return List.copyOf(uncompared);
  }

  Lateness lateness() {
    return lateness;
  }

  void setSandbox(String description) {
    sandbox = description;
  }

  List<String> warnings() {
    return List.copyOf(warnings);
  }

  private Map<Student, List<Hold>> uncountedByStudent() {
    var all = new HashMap<Student, List<Hold>>();
    for (Student one : roster.students()) {
      all.put(one, new ArrayList<>(uncounted.getOrDefault(one.submissionName(), List.of())));
    }
    for (String file : strays) {
      var hold = new Hold(Hold.Kind.UNREADABLE, file + " is neither a folder nor an archive");
      roster.find(file.replaceFirst("\\.[^.]*$", "")).stream()
          .filter(one -> one.submission().isEmpty())
          .forEach(one -> all.computeIfAbsent(one, _ -> new ArrayList<>()).add(hold));
    }
    return all;
  }

  ClassFindings findings() {
    var leftOut = new ArrayList<String>();
    strays.forEach(file -> leftOut.add(file + ": belongs to no student"));
    unused.forEach((name, files) -> {
      String track = otherTrack.get(name);
      leftOut.addAll(track == null ? files : List.of(name + ": " + track));
    });
    return new ClassFindings(
        roster,
        uncountedByStudent(),
        accepted,
        copies,
        leftOut,
        warnings(),
        excluded,
        mistakes,
        sandbox,
        alike,
        uncompared);
  }
}
