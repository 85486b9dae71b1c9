package dev.rediscover.project.harness;

import static dev.rediscover.project.harness.Expected.integerBetween;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.lessons.Exercise;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;

/// The base of the stage tests. Each test method is one check of the server from outside.
///
/// Every wait has its own limit and message, so the limit below is only a backstop.
@Timeout(value = 10, unit = TimeUnit.MINUTES)
public abstract class Stage {
  private static StageRun mavenRun;

  protected StageRun run;
  protected RandomData random;

  private static synchronized StageRun mavenRun() {
    if (mavenRun == null) {
      mavenRun = StageRun.fromProperties();
      Runtime.getRuntime().addShutdownHook(new Thread(mavenRun::close));
    }
    return mavenRun;
  }

  @BeforeEach
  final void beginCheck(TestInfo test) {
    begin(mavenRun(), test.getTestMethod().orElseThrow().getName());
  }

  /// Prepares this instance for one check. A check's data depends only on the seed and its name.
  public final void begin(StageRun run, String check) {
    this.run = run;
    Exercise stage = getClass().getAnnotation(Exercise.class);
    run.setCheck((stage == null ? "" : stage.value() + " ") + check);
    random = new RandomData(31 * run.seed() + (getClass().getName() + check).hashCode());
    rule("the server starts, listens on the port in --port and answers PING");
  }

  @AfterEach
  public final void end() {
    if (run != null) {
      run.endCheck();
    }
  }

  /// States the rule that the following steps check.
  protected final void rule(String rule) {
    run.setRule(rule);
  }

  /// A server without special flags. Other checks use it too, so it may contain their keys.
  protected final StageServer sharedServer() {
    return run.shared("plain", () -> List.of(run.server("server").launch().awaitListening()))
        .getFirst();
  }

  /// A new server with an empty data directory.
  protected final StageServer start(String... flags) {
    return run.server("server", flags).start();
  }

  /// A real Redis. The check is skipped if none is installed.
  protected final StageServer startRedis(String... flags) {
    assumeInstalled("redis-server");
    return run.server(ServerCommand.of("redis-server"), "redis", flags).start();
  }

  protected static void assumeInstalled(String program) {
    assumeTrue(ServerCommand.isInstalled(program), program + " is not installed");
  }

  protected final void require(boolean condition, String expected, Object got) {
    if (!condition) {
      throw run.failure(expected, String.valueOf(got));
    }
  }

  /// Waits until the wall clock, which the server reads too, is safely past the given time.
  protected final void awaitClock(long unixMillis) {
    run.note("wait " + Math.max(0, unixMillis - System.currentTimeMillis()) + " ms");
    while (System.currentTimeMillis() < unixMillis + 20) {
      StageRun.pause(5);
    }
  }

  /// Checks a TTL of `ttlMillis` that was set at some time after `since`.
  protected final void expectTtl(StageClient client, String key, long ttlMillis, long since) {
    ServerReply reply = client.expect(integerBetween(1, ttlMillis + 20), "PTTL", key);
    long least = ttlMillis - (System.currentTimeMillis() - since) - 20;
    require(reply.number() >= least, "a TTL from " + least + " to " + ttlMillis + " ms", reply);
  }

  /// Runs the tasks at the same time, and rethrows the first failure.
  protected static void concurrently(List<Runnable> tasks) {
    var result = new CompletableFuture<Void>();
    var left = new AtomicInteger(tasks.size());
    for (Runnable task : tasks) {
      Thread.ofPlatform()
          .daemon()
          .uncaughtExceptionHandler((_, failure) -> result.completeExceptionally(failure))
          .start(() -> {
            task.run();
            if (left.decrementAndGet() == 0) {
              result.complete(null);
            }
          });
    }
    try {
      result.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof StageFailure failure) {
        throw failure;
      }
      throw e;
    }
  }
}
