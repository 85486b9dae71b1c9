package dev.rediscover.workshop.grade;

import dev.rediscover.workshop.course.CourseModule;
import dev.rediscover.workshop.dating.SubmissionTime;
import dev.rediscover.workshop.starter.StarterTree;
import dev.rediscover.workshop.submission.Submission;

/// Dates a submission as the grader does, without running its tests.
public final class DatedWork {
  private DatedWork() {}

  /// The last change to any exercise of the module.
  public static SubmissionTime of(Submission submission, CourseModule module) {
    StarterTree tree = StarterTree.of(module);
    return LateGrading.dates(module, tree, submission.sources(module))
        .of(tree.exercises().keySet());
  }
}
