package dev.rediscover.grader.judge;

import dev.rediscover.grader.course.GraderFailure;
import dev.rediscover.grader.referee.Order;
import dev.rediscover.grader.referee.Seal;
import dev.rediscover.grader.referee.Voice.Message;
import dev.rediscover.grader.referee.Voice.Said;
import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.tools.worker.TestResult.Verdict;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;

/// One process of a submission, from its order to its end.
///
/// Thread: the one that judges the submission; [Watch] has its own and only ends the process.
final class Trial {
  /// How long a JVM may take to start, on a machine that has much else to do.
  private static final double START_SECONDS = 120;

  private static final SecureRandom RANDOM = new SecureRandom();

  /// The failures of the tests' watchdog that an overloaded machine does not explain.
  private static final Pattern ENDLESS_LOOP =
      Pattern.compile("still running after the limit|stuck in the method");

  /// Some versions of `unshare` print the first of these and exit with 1 if their child is killed.
  private static final Pattern KILLED =
      Pattern.compile("sigprocmask unblock failed|insufficient memory|native thread");

  /// The referee reports once a second, so a longer silence means that the whole process stalled.
  private static final long SILENCE_NANOS = 5_000_000_000L;

  private final Process process;
  private final Path errors;
  private final Watch watch;
  private final Map<String, TestResult> counted = new LinkedHashMap<>();
  private final Map<String, TestResult> open = new LinkedHashMap<>();
  private final List<String> done = new ArrayList<>();
  private final int waitSeconds;
  private long heardAt = System.nanoTime();
  private long stepStart = System.nanoTime();
  private double lostBeforeStep;
  private boolean isReady;
  private boolean isOver;
  private String running = "";
  private String reason = "";
  private String finished = "";
  private Optional<Stuck> stuck = Optional.empty();

  private Trial(Process process, Path errors, Watch watch, int waitSeconds) {
    this.waitSeconds = waitSeconds;
    this.process = process;
    this.errors = errors;
    this.watch = watch;
  }

  /// A test that has a result, although its code did not finish.
  ///
  /// @param hanging the methods in which its part has timed out, or else those of its busy threads
  record Stuck(String test, List<String> hanging) {}

  /// What came of a process.
  ///
  /// @param counted the results of the parts that it says are done
  /// @param open the results so far of the part that was running
  /// @param done the names of the parts that are done
  /// @param running the test that the process died in; empty if it died between two tests
  /// @param isLate whether it was ended because of a time limit
  /// @param reason why it ended; empty if it did all that it was told
  /// @param lostSeconds how long the machine kept it from running
  /// @param stuck the test after which it gave up the rest of its part
  record Outcome(
      Map<String, TestResult> counted,
      Map<String, TestResult> open,
      List<String> done,
      String running,
      boolean isLate,
      String reason,
      double lostSeconds,
      Optional<Stuck> stuck) {}

  /// Runs parts of the tests until the process ends.
  ///
  /// @param folder the folder that the process may write in
  /// @param resumes whether another process can continue a part
  /// @param testSeconds how long a test may take, by its name; the name is empty between tests
  /// @param seconds how long all of them may take
  static Outcome run(
      Launch launch,
      Path classes,
      Path folder,
      Launch.Mode mode,
      List<Order.Part> parts,
      boolean resumes,
      ToDoubleFunction<String> testSeconds,
      double seconds)
      throws IOException {
    Limits limits = launch.limits();
    Path errors = folder.resolveSibling(folder.getFileName() + "-stderr.txt");
    Process process = launch.start(classes, folder, errors, mode);
    try (var watch = new Watch(process, folder, limits.diskMb(), seconds)) {
      byte[] secret = new byte[Seal.SECRET_BYTES];
      RANDOM.nextBytes(secret);
      var trial = new Trial(process, errors, watch, launch.shortestWaitSeconds());
      var order =
          new Order(
              secret, launch.waitSeconds(), limits.threads(), launch.settings(), parts, resumes);
      trial.listen(order, testSeconds);
      watch.requireDiskSpace();
      if (!trial.isReady) {
        throw new GraderFailure("the test process failed to start: " + trial.reason);
      }
      return trial.outcome();
    }
  }

  private void listen(Order order, ToDoubleFunction<String> testSeconds) {
    try {
      var seal = new Seal(order.secret());
      watch.allow(START_SECONDS);
      var out = new ObjectOutputStream(process.getOutputStream());
      out.writeObject(order);
      out.flush();
      var in = new DataInputStream(new BufferedInputStream(process.getInputStream()));
      while (!isOver) {
        Message message = Message.read(in, seal);
        heardAt = System.nanoTime();
        if (message.said() != Said.THERE) {
          hear(message);
          watch.allow(testSeconds.applyAsDouble(running));
          stepStart = heardAt;
          lostBeforeStep = watch.lostSeconds();
        }
      }
    } catch (Seal.Broken e) {
      reason = e.getMessage();
    } catch (IOException ended) {
      reason = watch.reason().isEmpty() ? lastWords() : watch.reason();
      if (watch.isLate() && System.nanoTime() - heardAt > SILENCE_NANOS) {
        reason += ", and " + FaultSymptoms.UNRESPONSIVE;
      }
    }
  }

  private void hear(Message message) {
    switch (message.said()) {
      case READY -> isReady = true;
      case STARTED -> running = message.text();
      case FINISHED -> {
        double seconds = (heardAt - stepStart) / 1e9;
        TestResult result = message.result();
        if (seconds >= waitSeconds) {
          result = markIfStarved(result, seconds, watch.lostSeconds() - lostBeforeStep);
        }
        open.merge(result.test(), result, Trial::worse);
        finished = result.test();
        running = "";
      }
      case PART_DONE -> {
        counted.putAll(open);
        open.clear();
        done.add(message.text());
      }
      case LIMIT -> {
        reason = message.text();
        isOver = true;
      }
      case STUCK -> {
        stuck = Optional.of(new Stuck(finished, message.text().lines().toList()));
        isOver = true;
      }
      case RETIRES, DONE -> isOver = true;
      case THERE -> {}
    }
  }

  /// The timers of Ratis and of a submitted server go by the wall clock, so a failure is suspect if
  /// the test lost most of its time.
  static TestResult markIfStarved(TestResult result, double seconds, double lostSeconds) {
    boolean isSuspect =
        result.isRed()
            && result.verdict() != Verdict.NOT_DONE
            && lostSeconds > seconds / 2
            && !ENDLESS_LOOP.matcher(result.message()).find();
    return isSuspect ? result.withMessage(result.message() + FaultSymptoms.OVERLOADED) : result;
  }

  /// A test that has threads runs several times, and must hold each time.
  private static TestResult worse(TestResult one, TestResult other) {
    return other.verdict().compareTo(one.verdict()) > 0 ? other : one;
  }

  private Outcome outcome() {
    return new Outcome(
        counted, open, done, running, watch.isLate(), reason, watch.lostSeconds(), stuck);
  }

  private String lastWords() {
    try {
      boolean ended = process.waitFor(5, TimeUnit.SECONDS);
      int exit = ended ? process.exitValue() : -1;
      String text = Files.readString(errors, StandardCharsets.ISO_8859_1).strip();
      if (exit > 128 || KILLED.matcher(text).find()) {
        throw new GraderFailure("the test process was killed, perhaps for lack of memory");
      }
      if (text.contains("OutOfMemoryError")) {
        return "out of memory";
      }
      return "the process ended while the test ran (exit code " + exit + ")";
    } catch (IOException e) {
      return "the process ended while the test ran";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new GraderFailure("the grader was interrupted", e);
    }
  }
}
