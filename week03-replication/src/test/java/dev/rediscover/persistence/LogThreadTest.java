package dev.rediscover.persistence;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Engine and disk in two threads, on a real file.
@Exercise("3.1")
@Timeout(20)
@Step(6)
@SeeHint(8)
class LogThreadTest {
  private static final int ENTRIES = 2_000;

  @TempDir Path folder;

  @Test
  void entries_whileTheDiskWorks_areThereOnceAndInOrder() throws Exception {
    for (FsyncPolicy policy : FsyncPolicy.values()) {
      String name = policy.name();
      AppendLog log = run(name, policy);

      rule("commands appended while the disk thread works reach the file once, in order")
          .did(ENTRIES + " commands with appendfsync " + policy)
          .expect(expected())
          .got(LoggedNode.lines(Files.readAllBytes(folder.resolve(name))));
      rule("after shutdown every command is durable")
          .did(ENTRIES + " commands with appendfsync " + policy, "close")
          .expect(log.appended())
          .got(log.durable());
    }
  }

  private AppendLog run(String name, FsyncPolicy policy) throws IOException, InterruptedException {
    try (DataFile file = FileDirectory.of(folder).create(name)) {
      AppendLog log = new AppendLog(new LogFile(name, file, 0, 0), policy);
      appendEntries(log, policy);
      finish(log);
      return log;
    }
  }

  private static void appendEntries(AppendLog log, FsyncPolicy policy) throws InterruptedException {
    log.append(0, LoggedNode.entry("SET k first"));
    LinkedBlockingQueue<Runnable> engine = new LinkedBlockingQueue<>();
    try (LogThread thread = new LogThread(engine::add, () -> log.done(0))) {
      for (int i = 0; i < ENTRIES; i++) {
        log.append(0, LoggedNode.entry("SET k " + i));
        give(log, thread, policy);
        for (Runnable task = engine.poll(); task != null; task = engine.poll()) {
          task.run();
        }
      }
      for (int batches = 0; log.written() < log.appended(); batches++) {
        give(log, thread, policy);
        requireProgress(batches);
        rule("while bytes are unwritten, poll keeps a batch in flight")
            .expect(true, "inFlight")
            .got(log.isUnderWay());
        engine.take().run();
      }
    }
  }

  private static void give(AppendLog log, LogThread thread, FsyncPolicy policy) {
    DiskWork work = log.step(0);
    if (work != null) {
      thread.carryOut(work, policy != FsyncPolicy.ALWAYS);
    }
  }

  private static void finish(AppendLog log) {
    if (log.isUnderWay()) {
      log.done(0);
    }
    DiskWork work = log.finish(0);
    for (int batches = 0; work != null; batches++) {
      requireProgress(batches);
      work.carryOut();
      log.done(0);
      work = log.finish(0);
    }
  }

  private static void requireProgress(int batches) {
    rule("each batch takes the pending bytes, and its outcome advances the offsets")
        .did("no further commands arrive")
        .expectThat("fewer than 100 more batches", Integer.class, n -> n < 100)
        .got(batches);
  }

  private static List<String> expected() {
    List<String> commands = new ArrayList<>(List.of("SELECT 0", "SET k first"));
    for (int i = 0; i < ENTRIES; i++) {
      commands.add("SET k " + i);
    }
    return commands;
  }
}
