package dev.rediscover.persistence;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.lessons.fixture.Wire;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Redis repeats our log, and its tool finds no fault in it.
@Exercise("3.3")
@Timeout(30)
@Step(2)
@SeeHint(4)
@LargeTest
class LogAgainstRedisTest {
  private static final String LOG = "appendonly.aof";

  @TempDir Path home;

  @BeforeEach
  void needsRedis() {
    Assumptions.assumeTrue(RealRedis.isInstalled(), "no redis-server on the PATH");
  }

  private Path folder() {
    return home.resolve("appendonlydir");
  }

  private void writeOurs() throws IOException {
    LogFolder folder = new LogFolder(FileDirectory.of(folder()), LOG);
    AppendLog log = new AppendLog(folder.openNew(), FsyncPolicy.ALWAYS);
    write(log, "SET a 1");
    LogRewrite rewrite = new LogRewrite(folder, log, "aof");
    rewrite.open();
    DataFile base = rewrite.begin();
    byte[] snapshot = LoggedNode.entry("SET a 1").toBytes();
    ChunkWriter.writeAll(base, snapshot, snapshot.length);
    write(log, "INCR a");
    rewrite.publish();
    rewrite.published();
    rewrite.deleteHistory();
    write(log, "APPEND a 0");
    DiskWork work = log.finish(1);
    while (work != null) {
      work.carryOut();
      log.done(1);
      work = log.finish(1);
    }
    log.file().close();
  }

  private static void write(AppendLog log, String command) {
    log.append(0, LoggedNode.entry(command));
    DiskWork work = log.step(0);
    while (work != null) {
      work.carryOut();
      log.done(0);
      work = log.step(0);
    }
  }

  @Test
  void ours_redisRepeatsIt() throws IOException {
    writeOurs();
    try (RealRedis redis = RealRedis.ofAnyVersion("--dir", home.toString(), "--appendonly", "yes");
        Wire wire = Wire.to(redis.port())) {
      rule("redis-server loads this AOF and has the same data")
          .did(
              "SET a 1",
              "an AOF rewrite",
              "INCR a during the rewrite",
              "APPEND a 0",
              "redis-server starts")
          .expect("$2\r\n20\r\n")
          .got(wire.ask("GET", "a"));
    }
  }

  @Test
  void ours_redisCheckAofPasses() throws IOException, InterruptedException {
    writeOurs();
    Process check =
        new ProcessBuilder("redis-check-aof", folder().resolve(LOG + ".manifest").toString())
            .redirectErrorStream(true)
            .start();
    String said = new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    rule("redis-check-aof accepts the files, including their checksum lines")
        .did("redis-check-aof " + LOG + ".manifest", said)
        .expect(0, "exit status")
        .got(check.waitFor());
    rule("the AOF ends with a checksum line").expect(true).got(lastFile().contains("#SUM:"));
  }

  private String lastFile() throws IOException {
    return Files.readString(folder().resolve(LOG + ".2.incr.aof"));
  }
}
