package dev.rediscover.grader.referee;

import java.io.Serializable;
import java.util.List;
import java.util.Map;

/// What a referee is to do: it comes over its standard input, which is closed then.
///
/// @param secret signs the answers
/// @param waitSeconds how long a test waits for something that must come
/// @param threadsMax how many threads there may be at a time
/// @param settings system properties that the tests read. On the command line everybody could see them
/// @param parts the tests, in their order
/// @param resumes whether another process can continue a part
public record Order(
    byte[] secret,
    int waitSeconds,
    int threadsMax,
    Map<String, String> settings,
    List<Part> parts,
    boolean resumes)
    implements Serializable {

  /// Tests that count together or not at all: those of one exercise.
  ///
  /// @param name the exercise
  /// @param tests the tests, `dev.rediscover.store.DictTest#find`
  /// @param again those of them that run more than once, since they have threads
  /// @param runs how often these run
  /// @param hanging the methods in which the exercise's earlier tests have timed out
  public record Part(
      String name, List<String> tests, List<String> again, int runs, List<String> hanging)
      implements Serializable {

    /// The same part with only some of its tests.
    public Part only(List<String> some) {
      return new Part(name, some, again.stream().filter(some::contains).toList(), runs, hanging);
    }
  }
}
