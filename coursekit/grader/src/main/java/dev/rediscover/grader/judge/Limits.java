package dev.rediscover.grader.judge;

/// What a submission may take.
///
/// @param testSeconds how long a test may run, by the clock
/// @param totalSeconds how long all tests of a module may run
/// @param memoryMb the heap
/// @param threads how many threads at a time
/// @param outputMb has no effect, but is part of released grading files and of the records' keys
/// @param diskMb how much it may write
/// @param runs how often a test with threads runs
public record Limits(
    double testSeconds,
    double totalSeconds,
    int memoryMb,
    int threads,
    int outputMb,
    int diskMb,
    int runs) {
  /// What suits the weeks of the course.
  public static final Limits USUAL = new Limits(30, 900, 1024, 1000, 16, 1024, 3);
}
