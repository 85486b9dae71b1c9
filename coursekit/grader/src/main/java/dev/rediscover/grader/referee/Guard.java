package dev.rediscover.grader.referee;

import dev.rediscover.grader.referee.Voice.Said;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/// Discards what the submission prints. Ends the process when the submission starts too many threads,
/// and when the grader is gone.
///
/// Thread: one of its own.
final class Guard {
  /// How often the threads are counted.
  private static final long PAUSE_MILLIS = 20;

  /// After so many pauses it says that it's there.
  private static final int SIGN_OF_LIFE = 50;

  private final Voice voice;
  private final int threadsMax;

  Guard(Voice voice, int threadsMax) {
    this.voice = voice;
    this.threadsMax = threadsMax;
  }

  /// Takes over the standard streams, and begins to count.
  void start() {
    System.setIn(java.io.InputStream.nullInputStream());
    System.setOut(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
    System.setErr(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
    ThreadGroup root = rootGroup();
    Thread.ofPlatform()
        .daemon()
        .name("guard")
        .priority(Thread.MAX_PRIORITY)
        .start(() -> watch(root));
  }

  static ThreadGroup rootGroup() {
    ThreadGroup all = Thread.currentThread().getThreadGroup();
    while (all.getParent() != null) {
      all = all.getParent();
    }
    return all;
  }

  private void watch(ThreadGroup all) {
    for (int i = 1; ; i++) {
      if (i % SIGN_OF_LIFE == 0) {
        sayThatWeAreThere();
      }
      if (all.activeCount() > threadsMax) {
        end("more than " + threadsMax + " threads at a time");
      }
      try {
        Thread.sleep(PAUSE_MILLIS);
      } catch (InterruptedException e) {
        // Only a submission interrupts this thread.
        continue;
      }
    }
  }

  private void sayThatWeAreThere() {
    try {
      voice.say(Said.THERE, "");
    } catch (UncheckedIOException nobodyListens) {
      Runtime.getRuntime().halt(1);
    }
  }

  private void end(String reason) {
    voice.say(Said.LIMIT, reason);
    Runtime.getRuntime().halt(0);
  }
}
