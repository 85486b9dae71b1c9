package dev.rediscover.grader.submission;

import dev.rediscover.grader.course.GraderFailure;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.lessons.limits.ProcessCpu;
import dev.rediscover.tools.worker.JavaCommand;
import dev.rediscover.tools.worker.Messages;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/// Compiles submissions in a process of its own, which is started again when one of them ends it.
///
/// Thread: one at a time.
public final class Compiler implements AutoCloseable {
  /// The exit status of `-XX:+ExitOnOutOfMemoryError`.
  private static final int HEAP_FULL = 3;

  private static final int MESSAGE_BYTES = 1000;

  private final List<Path> classpath;
  private final Duration cpuLimit;
  private final Duration wallLimit;
  private Process process;
  private DataInputStream in;
  private DataOutputStream out;
  private CompletableFuture<String> errors;

  /// A compiler whose process starts with the first submission.
  ///
  /// @param classpath what submissions are compiled against
  public Compiler(List<Path> classpath) {
    this(classpath, Duration.ofMinutes(1), Duration.ofMinutes(15));
  }

  /// @param cpuLimit sources that need more CPU time than this do not compile
  /// @param wallLimit a compiler that has neither finished nor used that time by then has failed
  Compiler(List<Path> classpath, Duration cpuLimit, Duration wallLimit) {
    this.cpuLimit = cpuLimit;
    this.wallLimit = wallLimit;
    this.classpath = List.copyOf(classpath);
  }

  /// What came of it.
  ///
  /// @param classes the class files by binary name
  /// @param error what the compiler said; empty if all went well
  /// @param errorsByFile the same by path; empty also if the compiler itself failed
  record Compiled(Map<String, byte[]> classes, String error, Map<String, String> errorsByFile) {}

  /// @throws GraderFailure if the process ends for a reason other than the sources
  Compiled compile(Map<String, String> sources) {
    if (process == null || !process.isAlive()) {
      start();
    }
    Process running = process;
    var isOverLimit = new AtomicBoolean();
    Thread alarm = Thread.ofVirtual().start(() -> watch(running, isOverLimit));
    try {
      Messages.write(out, new Compiling.Request(sources));
      return Messages.read(in, Compiled.class);
    } catch (IOException ended) {
      // Unlike the process, its handle leaves standard error open.
      running.toHandle().destroyForcibly();
      int status = running.onExit().join().exitValue();
      String message = errors.join();
      close();
      if (isOverLimit.get() || status == HEAP_FULL) {
        return new Compiled(Map.of(), "compiling it takes too much CPU time or memory", Map.of());
      }
      throw new GraderFailure(
          "the compiler exited with status " + status + (message.isEmpty() ? "" : ": " + message));
    } finally {
      alarm.interrupt();
    }
  }

  private void watch(Process running, AtomicBoolean isOverLimit) {
    long start = System.nanoTime();
    Duration allowed = cpuTime(running).plus(cpuLimit);
    try {
      while (!isOverLimit.get() && System.nanoTime() - start < wallLimit.toNanos()) {
        Thread.sleep(100);
        isOverLimit.set(cpuTime(running).compareTo(allowed) > 0);
      }
      running.destroyForcibly();
    } catch (InterruptedException finished) {
      return;
    }
  }

  private static Duration cpuTime(Process running) {
    return ProcessCpu.of(running.toHandle()).orElse(Duration.ZERO);
  }

  private void start() {
    var command = new ArrayList<>(List.of(JavaCommand.PROGRAM));
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx512m", "-Xss4m"));
    // The JVM's own warnings, as on a full disk, must not get into the reply.
    command.addAll(List.of("-Xlog:disable", "-XX:+DisplayVMOutputToStderr", "-XX:-UsePerfData"));
    command.add("-XX:+ExitOnOutOfMemoryError");
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.add(Compiling.class.getName());
    classpath.forEach(path -> command.add(path.toString()));
    process = Unchecked.get(new ProcessBuilder(command)::start);
    InputStream stream = process.getErrorStream();
    errors =
        CompletableFuture.supplyAsync(() -> beginning(stream), Thread.ofPlatform().daemon()::start);
    in = new DataInputStream(new BufferedInputStream(process.getInputStream()));
    out = new DataOutputStream(new BufferedOutputStream(process.getOutputStream()));
  }

  /// Reads a stream to its end, so that the writer never blocks, and returns its first bytes.
  private static String beginning(InputStream stream) {
    try {
      byte[] first = stream.readNBytes(MESSAGE_BYTES);
      stream.transferTo(OutputStream.nullOutputStream());
      return new String(first, StandardCharsets.UTF_8).strip();
    } catch (IOException closed) {
      return "";
    }
  }

  /// Ends the process.
  @Override
  public void close() {
    if (process != null) {
      process.destroyForcibly();
      process = null;
    }
  }
}
