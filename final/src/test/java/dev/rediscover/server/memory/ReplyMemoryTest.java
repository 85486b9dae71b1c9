package dev.rediscover.server.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.RespValues;
import dev.rediscover.server.testing.ServerBuild;
import dev.rediscover.server.testing.ServerProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The replies of writes in a server process whose direct memory is full.
@Timeout(300)
final class ReplyMemoryTest {
  private static final int MB = 1 << 20;
  private static final Pattern OUTPUT_MEMORY = Pattern.compile(" omem=(\\d+)");
  private static final String NO_ROOM = "OOM not enough memory for the reply";

  @TempDir private Path folder;
  private final List<Wire> wires = new ArrayList<>();
  private ServerProcess server;
  private Wire wire;

  /// @param options JVM options, and flags of the server as `--name=value`
  private void start(int heapMegabytes, int directMegabytes, String options) {
    ServerBuild build =
        ServerBuild.cached()
            .with("@jvm-flags")
            .with("-Xmx" + heapMegabytes + "m")
            .with("-XX:MaxDirectMemorySize=" + directMegabytes + "m");
    List<String> flags = new ArrayList<>(List.of("--bind", "127.0.0.1", "--save", ""));
    String port = "" + FreePorts.next();
    Collections.addAll(flags, "--port", port, "--dir", folder.toString());
    for (String option : options.replace("$PORT", port).split(" ", -1)) {
      if (option.startsWith("--")) {
        Collections.addAll(flags, option.split("=", 2));
      } else {
        build = build.with(option);
      }
    }
    List<String> command = build.command();
    command.addAll(flags);
    server = ServerProcess.begin(command);
    wire = connect();
    Poll.eventually("it accepts writes", () -> wire.ask("DEL", "k").equals(":0\r\n"));
  }

  private Wire connect() {
    wires.add(server.connect());
    return wires.getLast();
  }

  @AfterEach
  void stop() {
    wires.forEach(Wire::close);
    server.close();
  }

  /// Publishes to three subscribers that do not read, until the server holds this much for them.
  private void stallSubscribers(int megabytes) {
    for (int i = 0; i < 3; i++) {
      connect().ask("SUBSCRIBE", "news");
    }
    String message = "m".repeat(65_000);
    while (unreadBytes() < (long) megabytes * MB) {
      assertThat(wire.ask("PUBLISH", "news", message)).isEqualTo(":3\r\n");
    }
  }

  private long unreadBytes() {
    return OUTPUT_MEMORY
        .matcher(wire.ask("CLIENT", "LIST"))
        .results()
        .mapToLong(match -> Long.parseLong(match.group(1)))
        .sum();
  }

  /// A value whose parts differ, so that a chunk out of order is noticed.
  private static String job(int number, int bytes) {
    StringBuilder job = new StringBuilder();
    for (int i = 0; job.length() < bytes; i++) {
      job.append(number).append(':').append(i).append(' ');
    }
    return job.toString();
  }

  private static void assertDelivers(String reply, String... values) {
    assertThat(reply.substring(0, Math.min(100, reply.length()))).doesNotContain("OOM");
    assertThat(RespValues.of(reply).containsAll(List.of(values))).as("the reply is whole").isTrue();
  }

  private void assertServed(String job, String blocking, String... write) {
    Wire blocked = connect().sendCommand(blocking.split(" "));
    Poll.eventually("it blocks", () -> wire.ask("INFO", "clients").contains("blocked_clients:1"));
    wire.ask(write);
    assertDelivers(blocked.reply(), job);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--maxmemory=155mb",
        "--appendonly=yes --appendfsync=always -Dio.netty.transport.noNative=true",
        "--io-threads=2",
        "--raft-members=127.0.0.1:$PORT"
      })
  void subscribersThatDoNotRead_costNoOtherClientItsReply(String options) {
    start(288, 64, options);
    stallSubscribers(46);
    for (int bytes : new int[] {100_000, 2 * MB}) {
      String job = job(1, bytes);
      String next = job(2, bytes);
      wire.ask("RPUSH", "list", job, job, next, job, next, job, job, next);
      assertDelivers(wire.ask("LPOP", "list"), job);
      assertDelivers(wire.ask("LRANGE", "list", "0", "1"), job, next);
      assertDelivers(wire.ask("LPOP", "list", "2"), job, next);
      assertDelivers(wire.ask("EVAL", "return redis.call('LPOP', 'list', 2)", "0"), job, next);
      wire.send("MULTI\r\nLPOP list\r\nLRANGE list 0 -1\r\nDEL list\r\nEXEC\r\n");
      wire.readUntil("+QUEUED\r\n".repeat(3));
      assertDelivers(wire.reply(), job, next);

      wire.ask("SET", "k", job);
      assertDelivers(wire.ask("SET", "k", next, "GET"), job);
      assertDelivers(wire.ask("GETDEL", "k"), next);
      wire.ask("SADD", "set", job, next);
      assertDelivers(wire.ask("SPOP", "set", "2"), job, next);

      assertServed(job, "BLPOP list 0", "RPUSH", "list", job);
      assertServed(job, "BLMOVE list target LEFT LEFT 0", "RPUSH", "list", job);
      assertServed(job, "BZPOPMIN zset 0", "ZADD", "zset", "1", job);
      wire.ask("XGROUP", "CREATE", "stream", "g", "$", "MKSTREAM");
      assertServed(
          job, "XREADGROUP GROUP g c BLOCK 0 STREAMS stream >", "XADD", "stream", "*", "f", job);
    }

    List<String> jobs = IntStream.range(0, 30).mapToObj(i -> job(i, 100_000)).toList();
    jobs.forEach(job -> wire.ask("RPUSH", "list", job));
    wire.send("LPOP list\r\nPING\r\n".repeat(jobs.size()));
    for (String job : jobs) {
      assertDelivers(wire.reply(), job);
      assertThat(wire.reply()).isEqualTo("+PONG\r\n");
    }
    assertThat(wire.ask("PUBSUB", "NUMSUB", "news")).endsWith(":3\r\n");
  }

  @Test
  void popLargerThanTheDirectMemory_isDelivered_orRefusedIfTheHeapIsTooFull() {
    start(128, 32, "--appendonly=no");
    String job = job(1, MB);
    for (int i = 0; i < 75; i++) {
      assertThat(wire.ask("RPUSH", "list", job)).startsWith(":");
    }
    assertThat(wire.ask("LPOP", "list", "75")).startsWith("-" + NO_ROOM);
    wire.send("MULTI\r\nLRANGE list 0 -1\r\nDEL list\r\nEXEC\r\n");
    wire.readUntil("+QUEUED\r\n".repeat(2));
    assertThat(wire.reply()).startsWith("-EXECABORT").contains(NO_ROOM);
    assertThat(wire.ask("LLEN", "list")).isEqualTo(":75\r\n");

    List<String> popped = RespValues.of(wire.ask("LPOP", "list", "36"));
    assertThat(popped.stream().filter(job::equals).count()).isEqualTo(36);
  }

  @Test
  void writeWhoseReplyCannotFit_endsItsConnection_afterTheEarlierReplies() {
    start(64, 16, "--appendonly=no");
    wire.ask("SADD", "set", "m".repeat(1000));
    Wire writer = connect();
    writer.send("INCR n\r\nMULTI\r\nINCR n\r\nSRANDMEMBER set -2000000000\r\nEXEC\r\nINCR n\r\n");
    assertThat(writer.readToEnd()).isEqualTo(":1\r\n+OK\r\n+QUEUED\r\n+QUEUED\r\n");
    assertThat(wire.ask("GET", "n")).isEqualTo("$1\r\n2\r\n");
  }
}
