package dev.rediscover.lessons.progress;

import org.jspecify.annotations.NullMarked;

/// What the sources say about each exercise, step or stage of a module, without running a test.
@NullMarked
public interface LearnerCode {
  /// Whether the code is known to equal the starter's.
  boolean isUntouched(String id);

  /// Whether the learner has changed the code and left no placeholder in it.
  boolean isWritten(String id);

  /// The fingerprint to store with a new result.
  ///
  /// @param passed the fingerprint of the previous result if that was a pass, or else empty
  String fingerprint(String id, String passed);

  /// Whether a result with this fingerprint is for exactly the current code.
  boolean isCurrent(String id, String fingerprint);

  /// Whether a pass with this fingerprint no longer counts.
  boolean isStale(String id, String fingerprint);

  /// Whether a fingerprint is from a release up to 1.2.0, which hashed the whole module.
  static boolean isLegacy(String fingerprint) {
    return !fingerprint.contains(":");
  }
}
