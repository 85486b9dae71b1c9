package dev.rediscover.grader.submission;

import org.jspecify.annotations.NullMarked;

/// The notes about submitted code that the grader replaces by the course's. They do not say who
/// changed it, because a student may have missed a patch release.
@NullMarked
final class IgnoredChanges {
  private IgnoredChanges() {}

  static String inFile(String path, String why) {
    return "differences from the course's " + path + " are ignored: " + why;
  }

  static String inChecks(String path) {
    return inFile("checkInvariants in " + path, "the tests depend on it");
  }
}
