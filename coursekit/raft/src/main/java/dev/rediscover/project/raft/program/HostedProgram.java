package dev.rediscover.project.raft.program;

import module java.base;

import org.jspecify.annotations.NullMarked;

/// The learner's program as a child of the host. Together they are one node, so when either ends,
/// the other does too.
@NullMarked
final class HostedProgram implements LineProgram {
  private static final boolean IS_WINDOWS = File.separatorChar == '\\';
  private static final int WARNING_SECONDS = 5;
  private static final int IDLE = Integer.MIN_VALUE;

  private final Process process;
  private final AtomicInteger secondsWaited = new AtomicInteger();
  private volatile String lastInput = "--raft-sim yes";

  /// Starts the program and waits for its greeting.
  HostedProgram(List<String> command) throws IOException {
    var argv = new ArrayList<>(command);
    argv.addAll(List.of("--raft-sim", "yes"));
    process = new ProcessBuilder(argv).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    Runtime.getRuntime().addShutdownHook(new Thread(this::kill));
    if (!IS_WINDOWS) {
      // After a SIGKILL of the host, a program in an endless loop never sees the end of its input.
      // This shell sees the end of its own.
      new ProcessBuilder("/bin/sh", "-c", "read line; kill -9 " + process.pid()).start();
    }
    Thread.ofPlatform().daemon().start(this::watch);
    for (String line = read(); !line.equals(GREETING); line = read()) {
      System.err.println(line);
    }
    secondsWaited.set(IDLE);
  }

  @Override
  public synchronized void exchange(String input, Predicate<String> reader) {
    lastInput = input;
    secondsWaited.set(0);
    try {
      process.outputWriter(StandardCharsets.UTF_8).append(input).append('\n').flush();
      while (!reader.test(read())) {}
    } catch (ProgramFault fault) {
      stop("expected " + fault.expected + ", but got " + fault.getMessage(), "rule: " + fault.rule);
    } catch (IOException e) {
      stopAtEnd();
    }
    secondsWaited.set(IDLE);
  }

  private String read() throws IOException {
    while (true) {
      String line = process.inputReader(StandardCharsets.UTF_8).readLine();
      if (line == null) {
        stopAtEnd();
      } else if (!line.isBlank()) {
        return line.strip();
      }
    }
  }

  /// A slow program is not wrong, so it gets only a warning.
  private void watch() {
    while (!exitsWithinASecond()) {
      if (secondsWaited.incrementAndGet() == WARNING_SECONDS) {
        report(
            "your program has not answered yet: check for a missing newline or flush, or a loop");
      }
    }
    stopAtEnd();
  }

  private boolean exitsWithinASecond() {
    try {
      return process.waitFor(Duration.ofSeconds(1));
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private void stopAtEnd() {
    stop(
        exitsWithinASecond()
            ? "your program exited with status " + process.exitValue()
            : "your program closed its standard input or output");
  }

  /// Prints no stack trace, which would push the program's own off the failure screen. Only the
  /// first thread that gets here reports.
  private void stop(String... reason) {
    synchronized (HostedProgram.class) {
      report(reason);
      kill();
      Runtime.getRuntime().halt(1);
    }
  }

  private void report(String... lines) {
    Stream.of(lines).forEach(line -> System.err.println("host: " + line));
    System.err.println("host: the last input was: " + ProgramFault.printable(lastInput));
  }

  private void kill() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.toHandle().destroyForcibly();
  }
}
