package dev.rediscover.grader.referee;

import dev.rediscover.grader.referee.Order.Part;
import dev.rediscover.grader.referee.Voice.Said;
import dev.rediscover.lessons.fixture.WaitLimit;
import dev.rediscover.lessons.limits.TestWatchdog;
import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.tools.worker.TestResult.Verdict;
import dev.rediscover.tools.worker.TestRun;
import java.io.DataOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/// The main class of a submission's process: reads its order, runs the tests part by part, and says after
/// each part that its results count.
///
/// Thread: the process's main thread; tests may have threads of their own.
public final class Referee {
  private final Voice voice;
  private final boolean resumes;
  private final AtomicBoolean hung = new AtomicBoolean();
  private final AtomicBoolean isRed = new AtomicBoolean();

  private Referee(Voice voice, boolean resumes) {
    this.voice = voice;
    this.resumes = resumes;
  }

  /// Does what the standard input says, and ends.
  public static void main(String[] args) throws IOException, ClassNotFoundException {
    var order = (Order) new ObjectInputStream(System.in).readObject();
    System.in.close();
    OwnMemory.hide();
    var out = new DataOutputStream(new FileOutputStream(FileDescriptor.out));
    var voice = new Voice(out, new Seal(order.secret()));
    new Guard(voice, order.threadsMax()).start();
    System.setProperty(WaitLimit.PROPERTY, String.valueOf(order.waitSeconds()));
    order.settings().forEach(System::setProperty);
    voice.say(Said.READY, "");
    var referee = new Referee(voice, order.resumes());
    for (Part part : order.parts()) {
      referee.judge(part);
    }
    voice.say(Said.DONE, "");
    // No shutdown hook, and no thread that a test has left behind.
    Runtime.getRuntime().halt(0);
  }

  private void judge(Part part) {
    isRed.set(false);
    TestWatchdog.setHangingMethods(part.hanging());
    run(part.tests());
    // What is wrong once need not be tried again.
    for (int run = 1; run < part.runs() && !part.again().isEmpty() && !isRed.get(); run++) {
      run(part.again());
    }
    voice.say(Said.PART_DONE, part.name());
    if (hung.get() || BusyThreads.exist()) {
      retire(Said.RETIRES, "");
    }
  }

  private void run(List<String> tests) {
    ClassLoader loader = Referee.class.getClassLoader();
    new TestRun(loader, tests)
        .run(
            test -> voice.say(Said.STARTED, test),
            this::retireIfStuck,
            result -> {
              retireIfStuck(result);
              hung.compareAndSet(false, result.verdict() == Verdict.TIMED_OUT);
              isRed.compareAndSet(false, result.isRed());
              voice.finished(result);
            });
  }

  /// Only the end of the process stops a thread in an endless loop. A test that has waited in vain
  /// for such a thread fails with an assertion.
  private void retireIfStuck(TestResult result) {
    boolean isTimeout = result.verdict() == Verdict.TIMED_OUT;
    if (resumes
        && result.isRed()
        && result.verdict() != Verdict.NOT_DONE
        && (isTimeout || BusyThreads.exist())) {
      voice.finished(result);
      List<String> methods = isTimeout ? TestWatchdog.hangingMethods() : BusyThreads.methods();
      retire(Said.STUCK, String.join("\n", methods));
    }
  }

  /// Waits to be killed, because the grader can find the tests' child processes only until then.
  private void retire(Said said, String text) {
    voice.say(said, text);
    while (true) {
      LockSupport.park();
    }
  }
}
