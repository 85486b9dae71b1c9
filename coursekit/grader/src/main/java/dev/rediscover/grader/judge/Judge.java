package dev.rediscover.grader.judge;

import dev.rediscover.grader.judge.Trial.Outcome;
import dev.rediscover.grader.judge.Trial.Stuck;
import dev.rediscover.grader.referee.Order;
import dev.rediscover.lessons.io.TemporaryFiles;
import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.tools.worker.TestResult.Verdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToDoubleFunction;

/// Runs the tests of a module on the classes of a submission, and gives one result for each test.
///
/// A process that dies or hangs fails the test that it was running. The other exercises continue in
/// a new process, and the interrupted one gets a second round after them. A test whose code
/// does not finish also ends its process, but its exercise continues at once, within the limit of
/// its [Timeouts].
///
/// Thread: any; each submission has one.
final class Judge {
  /// Where one test has hung, the others may take less long: often they hang, too.
  private static final int AFTER_A_HANG = 3;

  private static final AtomicInteger NUMBER = new AtomicInteger();

  private final Launch launch;
  private final Path scratch;
  private final boolean resumes;
  private final Timeouts timeouts;
  private final Map<String, TestResult> results = new LinkedHashMap<>();
  private final Set<Launch.Mode> hung = EnumSet.noneOf(Launch.Mode.class);

  /// When the total time limit is reached, as a value of `System.nanoTime()`.
  private long end;

  /// @param scratch a folder for the processes' files
  /// @param resumes whether the remaining tests of an interrupted exercise run
  Judge(Launch launch, Path scratch, boolean resumes, Timeouts timeouts) {
    this.launch = launch;
    this.scratch = scratch;
    this.resumes = resumes;
    this.timeouts = timeouts;
  }

  /// Judges.
  ///
  /// @param server the classes of a project's server processes
  /// @param parts the tests of each mode, exercise by exercise
  Map<String, TestResult> judge(
      Map<String, byte[]> classes,
      Map<String, byte[]> server,
      Map<Launch.Mode, List<Order.Part>> parts) {
    Path home = scratch.resolve("submission-" + NUMBER.incrementAndGet());
    try {
      Files.createDirectory(home);
      Launch.show(home);
      Path jar = home.resolve("submission.jar");
      Jars.pack(classes, jar);
      Jars.pack(server, home.resolve(Launch.SERVER_JAR));
      end = System.nanoTime() + (long) (launch.limits().totalSeconds() * 1e9);
      // The second round comes last, so that it takes no time from another exercise.
      var left = new LinkedHashMap<>(parts);
      for (int round = 0; round < (resumes ? 2 : 1); round++) {
        for (Map.Entry<Launch.Mode, List<Order.Part>> entry : left.entrySet()) {
          entry.setValue(run(jar, home, entry.getKey(), entry.getValue()));
        }
      }
      return results;
    } catch (IOException e) {
      throw new UncheckedIOException("the tests can't run: " + e.getMessage(), e);
    } finally {
      TemporaryFiles.delete(home);
    }
  }

  /// Runs one round, and returns the tests that an interruption kept from running.
  private List<Order.Part> run(Path jar, Path home, Launch.Mode mode, List<Order.Part> parts)
      throws IOException {
    var left = new ArrayList<>(parts);
    var interrupted = new ArrayList<Order.Part>();
    // The tests that cannot count any more. A shorter limit for the others could cost points.
    var lost = new HashSet<String>();
    for (skipEnded(left); !left.isEmpty(); skipEnded(left)) {
      double seconds = (end - System.nanoTime()) / 1e9;
      if (seconds <= 0) {
        String reason = "the total time limit was reached before this test";
        for (Order.Part part : left) {
          for (String test : part.tests()) {
            results.putIfAbsent(test, new TestResult(test, Verdict.TIMED_OUT, "", reason, 0));
          }
        }
        break;
      }
      ToDoubleFunction<String> testSeconds =
          test ->
              launch.limits().testSeconds()
                  / (hung.contains(mode) || lost.contains(test) ? AFTER_A_HANG : 1);
      Path folder = home.resolve(mode + "-" + NUMBER.incrementAndGet());
      Files.createDirectories(folder);
      Outcome outcome = Trial.run(launch, jar, folder, mode, left, resumes, testSeconds, seconds);
      end += (long) (outcome.lostSeconds() * 1e9);
      TemporaryFiles.delete(folder);

      results.putAll(outcome.counted());
      left.removeIf(part -> outcome.done().contains(part.name()));
      if (outcome.stuck().isPresent()) {
        left.set(0, resume(left.getFirst(), outcome, lost));
      } else if (!left.isEmpty() && !outcome.reason().isEmpty()) {
        if (outcome.isLate()) {
          timeouts.add(outcome.running());
          if (!lost.contains(outcome.running())) {
            hung.add(mode);
          }
        }
        interrupt(left.removeFirst(), outcome).ifPresent(interrupted::add);
      }
    }
    return interrupted;
  }

  /// Records a part up to its stuck test, adds to the lost tests, and returns the rest of the part.
  private Order.Part resume(Order.Part part, Outcome outcome, Set<String> lost) {
    Stuck stuck = outcome.stuck().orElseThrow();
    timeouts.add(stuck.test());
    results.putAll(outcome.open());
    List<String> rest = unreached(part, outcome);
    rest.stream().filter(test -> timeouts.areInOneGroup(test, stuck.test())).forEach(lost::add);
    // A busy thread is weaker evidence than a timeout, so it ends no test that can count.
    boolean isTimeout = results.get(stuck.test()).verdict() == Verdict.TIMED_OUT;
    List<String> hanging = isTimeout || lost.containsAll(rest) ? stuck.hanging() : part.hanging();
    // An exercise that has failed does not repeat its tests.
    return new Order.Part(part.name(), rest, List.of(), 1, hanging);
  }

  /// Records and removes the tests that timeouts have ended, and removes the parts without tests.
  private void skipEnded(List<Order.Part> parts) {
    parts.replaceAll(part -> {
      var wanted = new ArrayList<String>();
      for (String test : part.tests()) {
        timeouts.skip(test).ifPresentOrElse(one -> results.put(test, one), () -> wanted.add(test));
      }
      return part.only(wanted);
    });
    parts.removeIf(part -> part.tests().isEmpty());
  }

  private static List<String> unreached(Order.Part part, Outcome outcome) {
    return part.tests().stream()
        .filter(test -> !test.equals(outcome.running()) && !outcome.open().containsKey(test))
        .toList();
  }

  /// Records the part that a process died in, and returns the tests that can still run.
  private Optional<Order.Part> interrupt(Order.Part part, Outcome outcome) {
    Verdict verdict = outcome.isLate() ? Verdict.TIMED_OUT : Verdict.KILLED_THE_PROCESS;
    String culprit = outcome.running();
    List<String> unreached = unreached(part, outcome);
    results.putAll(outcome.open());
    if (culprit.isEmpty()) {
      // No single test is at fault. If all have run, the exercise must still not pass.
      String reason = outcome.reason() + ", outside any test method";
      for (String test : unreached.isEmpty() ? part.tests() : unreached) {
        results.put(test, new TestResult(test, verdict, "", reason, 0));
      }
      return Optional.empty();
    }
    results.put(culprit, new TestResult(culprit, verdict, "", outcome.reason(), 1));
    String reason = "not run after " + TestResult.shortName(culprit) + ": " + outcome.reason();
    unreached.forEach(test -> results.put(test, new TestResult(test, verdict, "", reason, 0)));
    return Optional.of(part.only(unreached));
  }
}
