package dev.rediscover.grader.grade;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.GraderFailure;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.grader.submission.Submission;
import dev.rediscover.lessons.course.ModuleSources;
import dev.rediscover.lessons.course.SharedRaft;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Recognizes a submission for the track that a run does not grade.
@NullMarked
final class OtherTrack {
  private static final Pattern COMMENTS_AND_SPACE = Pattern.compile("//.*|\\s+");

  private final BiFunction<Submission, CourseModule, Submission.Sources> reader;
  private final List<CourseModule> graded;
  private final List<CourseModule> others = new ArrayList<>();

  OtherTrack(
      Course course,
      List<CourseModule> graded,
      BiFunction<Submission, CourseModule, Submission.Sources> reader) {
    this.reader = reader;
    this.graded = graded;
    if (graded.stream().noneMatch(CourseModule::isProject)) {
      others.add(CourseModule.project(course.root()));
    } else if (graded.size() == 1) {
      course.taught().stream().filter(module -> !module.isDrills()).forEach(others::add);
    }
  }

  /// Says what the submission is, if it has work only on the other track.
  Optional<String> describe(Submission submission) {
    if (others.isEmpty() || graded.stream().anyMatch(module -> hasWork(submission, module))) {
      return Optional.empty();
    }
    return others.stream()
        .filter(module -> hasWork(submission, module))
        .findFirst()
        .map(module ->
            module.isProject()
                ? "This is a project-track submission, but the guided track was graded."
                : "This is a guided-track submission, but the project track was graded.");
  }

  /// A clone has the starters of both tracks, so only a file that differs from them is work.
  /// Sources that cannot be read count as work, so that the report gives the reason.
  boolean hasWork(Submission submission, CourseModule module) {
    Map<String, Path> starter = ModuleSources.of(module.home()).files();
    Set<String> shared = SharedRaft.givenSources(module.root()).keySet();
    Submission.Sources sources;
    try {
      sources = reader.apply(submission, module);
    } catch (GraderFailure unreadable) {
      return true;
    }
    return !sources.problem().isEmpty()
        || sources.files().entrySet().stream()
            .filter(file -> !shared.contains(file.getKey()))
            .anyMatch(file -> {
              Path given = starter.get(file.getKey());
              return given == null || !code(Texts.read(given)).equals(code(file.getValue()));
            });
  }

  private static String code(String source) {
    return COMMENTS_AND_SPACE.matcher(source).replaceAll("");
  }
}
