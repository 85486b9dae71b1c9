package dev.rediscover.tools.worker;

import dev.rediscover.tools.worker.TestResult.Verdict;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// A running worker, seen from its parent.
///
/// Thread: one at a time; any thread may close it, and the watchdog only kills the process.
public final class WorkerProcess implements AutoCloseable {
  /// How long the JVM's start, the compiler, or a class's own start-up code may take.
  private static final double PAUSE_SECONDS = 120;

  /// How long shutdown hooks may take after a run with the board.
  private static final int EXIT_SECONDS = 30;

  /// The wire is the standard output, so the JVM's own messages must not go there.
  private static final List<String> QUIET =
      List.of("-Xlog:disable", "-XX:+DisplayVMOutputToStderr");

  private static final ScheduledExecutorService WATCHDOG =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());

  private final Process process;
  private final Path folder;
  private final Path errors;
  private final DataOutputStream jobs;
  private final DataInputStream answers;
  private volatile boolean usable = true;

  private WorkerProcess(Process process, Path folder, Path errors) {
    this.process = process;
    this.folder = folder;
    this.errors = errors;
    this.jobs = new DataOutputStream(new BufferedOutputStream(process.getOutputStream()));
    this.answers = new DataInputStream(new BufferedInputStream(process.getInputStream()));
  }

  /// Starts a worker, which then waits for a job.
  ///
  /// @param flags the JVM's
  /// @param folder the folder that it runs in
  /// @param scratch a folder for its own files
  /// @param rehearse true to warm up for a run with the board while it waits
  public static WorkerProcess start(
      List<String> flags, List<Path> classpath, Path folder, Path scratch, boolean rehearse)
      throws IOException {
    Files.createDirectories(Worker.changedClasses(scratch));
    Path errors = scratch.resolve("stderr.txt");
    var all = new ArrayList<>(QUIET);
    all.addAll(flags);
    var command = new ArrayList<>(JavaCommand.of(all, classpath, folder, scratch));
    command.add(Worker.class.getName());
    command.add(JavaCommand.argument(scratch, folder));
    if (rehearse) {
      command.add(Worker.REHEARSE);
    }
    Process process =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectError(errors.toFile())
            .start();
    return new WorkerProcess(process, folder, errors);
  }

  /// True if it can take this job.
  public boolean suits(Job job) {
    return usable && process.isAlive() && folder.equals(job.folder()) && !job.ownProcess();
  }

  /// What came of one try at a job: what is known, and whether it ended as it should.
  ///
  /// @param lastWords the exit code and error output of a process that ended early, after a space
  public record Attempt(
      JobResult result, boolean complete, List<String> unfinished, String lastWords) {}

  /// Does a job, as far as it gets.
  ///
  /// @param limitSeconds how long a test may take before it is taken for one that hangs
  /// @param printed told each line of a job with the board
  /// @param isEnough asked after each result whether to stop here, which ends the process
  /// @throws WorkerFailed if the job can't be done at all
  public Attempt work(
      Job job, double limitSeconds, Consumer<String> printed, Predicate<TestResult> isEnough) {
    var hung = new AtomicBoolean();
    var heard = new Heard(printed, isEnough);
    long start = System.nanoTime();
    boolean done = false;
    String reason = "";
    try {
      long number = ThreadLocalRandom.current().nextLong();
      jobs.writeLong(number);
      Messages.write(jobs, job);
      while (!done && job.board()) {
        done = heard.next(answers, number);
      }
      while (!done) {
        ScheduledFuture<?> alarm =
            WATCHDOG.schedule(
                () -> {
                  hung.set(true);
                  kill();
                },
                Math.round(1000 * (heard.running == null ? PAUSE_SECONDS : limitSeconds)),
                TimeUnit.MILLISECONDS);
        try {
          done = heard.next(answers, number);
        } finally {
          alarm.cancel(false);
        }
      }
      usable = !heard.retires;
      if (job.board()) {
        awaitExit(EXIT_SECONDS);
      }
    } catch (IOException e) {
      usable = false;
      // A process that has closed its output is ending, and killing it would hide its exit code.
      awaitExit(e instanceof EOFException ? 1 : 0);
      kill();
      reason = lastWords();
    }
    double seconds = (System.nanoTime() - start) / 1e9;
    if (!done) {
      heard.blame(
          hung.get() ? Verdict.TIMED_OUT : Verdict.KILLED_THE_PROCESS,
          hung.get()
              ? String.format(Locale.ROOT, "timed out after %.0f s", limitSeconds)
              : "the process ended while the test ran" + reason);
    }
    if (!usable) {
      close();
    }
    var result =
        new JobResult(
            job, heard.compileError, heard.listed, List.copyOf(heard.finished.values()), seconds);
    List<String> unfinished =
        job.tests().stream().filter(test -> !heard.finished.containsKey(test)).toList();
    return new Attempt(result, done, unfinished, reason);
  }

  private void awaitExit(int seconds) {
    try {
      process.waitFor(seconds, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private String lastWords() {
    awaitExit(5);
    try {
      String text = new String(Files.readAllBytes(errors), StandardCharsets.UTF_8).strip();
      String exit = process.isAlive() ? "" : " (exit code " + process.exitValue() + ")";
      return exit + (text.isEmpty() ? "" : ": " + text.lines().limit(3).toList());
    } catch (IOException e) {
      return "";
    }
  }

  private void kill() {
    if (!process.isAlive()) {
      return;
    }
    // What a test started (a real Redis, say) must not outlive it.
    Processes.killTree(process.toHandle());
    // This also closes the pipes.
    process.destroyForcibly();
  }

  /// Ends the process.
  @Override
  public void close() {
    usable = false;
    kill();
  }

  /// What a worker has said about one job so far.
  private static final class Heard {
    final Map<String, TestResult> finished = new LinkedHashMap<>();
    final List<Listed> listed = new ArrayList<>();
    String compileError = "";
    boolean retires;
    String running;
    private final Consumer<String> printed;
    private final Predicate<TestResult> isEnough;

    Heard(Consumer<String> printed, Predicate<TestResult> isEnough) {
      this.printed = printed;
      this.isEnough = isEnough;
    }

    /// Takes in one message.
    ///
    /// @return true if it was the last
    boolean next(DataInputStream in, long number) throws IOException {
      if (in.readLong() != number) {
        throw new IOException("somebody else spoke in the worker's name");
      }
      switch (Said.values()[in.readByte()]) {
        case NOT_COMPILED -> compileError = Messages.read(in, String.class);
        case FAILED -> throw new WorkerFailed(Messages.read(in, String.class));
        case LISTED -> listed.add(Messages.read(in, Listed.class));
        case PRINTED -> printed.accept(Messages.read(in, String.class));
        case STARTED -> running = Messages.read(in, String.class);
        case FINISHED -> {
          TestResult result = Messages.read(in, TestResult.class);
          finished.merge(result.test(), result, TestResult::and);
          running = null;
          retires = isEnough.test(result);
          return retires;
        }
        case DONE -> {
          retires = Messages.read(in, Boolean.class);
          return true;
        }
      }
      return false;
    }

    /// Blames the end of the process on the test that ran.
    void blame(Verdict verdict, String message) {
      if (running != null) {
        finished.merge(running, new TestResult(running, verdict, "", message, 1), TestResult::and);
      }
    }
  }
}
