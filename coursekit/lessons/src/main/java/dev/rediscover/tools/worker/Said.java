package dev.rediscover.tools.worker;

import org.jspecify.annotations.NullMarked;

/// The kinds of [Messages] that a worker sends on its standard output, from a job until [#DONE].
///
/// Each one repeats a number that came with the job and that only the worker's main loop knows, so
/// that code under test cannot forge a message by writing to the same stream.
@NullMarked
enum Said {
  /// The sources do not compile: the compiler's message.
  NOT_COMPILED,
  /// A test of the list: [Listed].
  LISTED,
  /// A test method begins: its name.
  STARTED,
  /// A test method has ended: [TestResult].
  FINISHED,
  /// A line that the tests have printed.
  PRINTED,
  /// The job cannot be done: the reason.
  FAILED,
  /// The job is done: true if the worker must not be used again.
  DONE
}
