package dev.rediscover.server.migration.keys;

import static dev.rediscover.server.testing.ConfiguredServer.concat;
import static dev.rediscover.server.testing.Replies.ask;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.lessons.fixture.WaitLimit;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.rdb.PayloadSlices;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.store.Keyspace;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// MIGRATE between our servers, and between ours and a real one: what arrives, what stays, who waits.
@Timeout(60)
final class MigrateTest {
  private static final String MILLIS = "5000";

  /// A test's `Wire` parameters are connected to this server.
  @RegisterExtension static final RunningServer HERE = new RunningServer().withMovingClock();

  @AutoClose static final RunningServer THERE = RunningServer.startedNow();
  @RegisterExtension static final RealRedis REDIS = new RealRedis();

  /// A server that accepts connections and says only what it's told to.
  @AutoClose
  private final ServerSocket mute =
      Unchecked.get(() -> new ServerSocket(0, 10, InetAddress.getLoopbackAddress()));

  @BeforeEach
  void empty() {
    for (int port : new int[] {HERE.port(), THERE.port(), REDIS.port()}) {
      ask(port, "FLUSHALL");
    }
  }

  private static String migrate(int from, int to, String key, String... options) {
    String[] first = {"MIGRATE", "127.0.0.1", "" + to, key, "0", MILLIS};
    return ask(from, concat(first, options));
  }

  private static void readUntil(Socket socket, String text) throws IOException {
    StringBuilder all = new StringBuilder();
    byte[] some = new byte[4096];
    while (!all.toString().contains(text)) {
      int count = socket.getInputStream().read(some);
      assertThat(count).as("bytes after %s", all).isPositive();
      all.append(new String(some, 0, count, StandardCharsets.ISO_8859_1));
    }
  }

  private static void say(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  @Test
  void keys_ofEachType_areMovedWithTheirDeadlines_amongAllKindsOfServers() {
    int[][] ways = {
      {HERE.port(), THERE.port()}, {HERE.port(), REDIS.port()}, {REDIS.port(), HERE.port()}
    };
    for (int[] way : ways) {
      int from = way[0];
      int to = way[1];
      ask(from, "SET", "string", "v", "PX", "100000");
      ask(from, "RPUSH", "list", "a", "b");
      ask(from, "HSET", "hash", "f", "1");
      ask(from, "SADD", "set", "1", "2", "x");
      ask(from, "ZADD", "zset", "1.5", "m");
      assertThat(migrate(from, to, "", "KEYS", "string", "list", "no", "hash", "set", "zset"))
          .isEqualTo("+OK\r\n");
      assertThat(ask(from, "DBSIZE")).isEqualTo(":0\r\n");
      assertThat(ask(to, "GET", "string")).isEqualTo("$1\r\nv\r\n");
      int ttl = Integer.parseInt(ask(to, "PTTL", "string").strip().substring(1));
      assertThat(ttl).isBetween(50_000, 100_000);
      assertThat(ask(to, "TTL", "list")).isEqualTo(":-1\r\n");
      assertThat(ask(to, "LRANGE", "list", "0", "-1")).contains("a", "b");
      assertThat(ask(to, "HGET", "hash", "f")).contains("1");
      assertThat(ask(to, "SCARD", "set")).isEqualTo(":3\r\n");
      assertThat(ask(to, "ZSCORE", "zset", "m")).contains("1.5");
      ask(to, "FLUSHALL");
    }
  }

  @Test
  void keys_areFoundAsRedisFindsThem() {
    String[][] commands = {
      {"MIGRATE", "h", "1", "k", "0", "1"},
      {"MIGRATE", "h", "1", "k", "0", "1", "COPY", "AUTH", "x"},
      {"MIGRATE", "h", "1", "", "0", "1", "KEYS", "a", "b"},
      {"MIGRATE", "h", "1", "", "0", "1", "COPY", "AUTH", "x", "KEYS", "a", "keys"},
    };
    for (String[] command : commands) {
      String[] asked = concat(new String[] {"COMMAND", "GETKEYS"}, command);
      assertThat(ask(HERE.port(), asked)).isEqualTo(ask(REDIS.port(), asked));
    }
  }

  @Test
  void password_isInNoLog(Wire wire) {
    wire.ask("CONFIG", "SET", "slowlog-log-slower-than", "0");
    wire.ask("MIGRATE", "h", "1", "no", "0", "1", "AUTH2", "me", "secret");
    assertThat(wire.ask("SLOWLOG", "GET")).contains("AUTH2").doesNotContain("secret");
    wire.ask("CONFIG", "SET", "slowlog-log-slower-than", "10000");
  }

  @Test
  void key_thatIsNamedTwice_isMovedOnce() {
    ask(HERE.port(), "SET", "k", "v");
    assertThat(migrate(HERE.port(), THERE.port(), "", "KEYS", "k", "k")).isEqualTo("+OK\r\n");
  }

  @Test
  void keys_forADatabaseThatIsNotThere_landNowhere() {
    ask(HERE.port(), "SET", "k", "v");
    assertThat(ask(HERE.port(), "MIGRATE", "127.0.0.1", "" + THERE.port(), "k", "99", MILLIS))
        .contains("DB index is out of range");
    assertThat(ask(THERE.port(), "EXISTS", "k")).isEqualTo(":0\r\n");
  }

  @Test
  void options_replies_andErrors_asRedis() {
    ask(THERE.port(), "SET", "taken", "old");
    for (int from : new int[] {REDIS.port(), HERE.port()}) {
      int to = THERE.port();
      assertThat(migrate(from, to, "none")).isEqualTo("+NOKEY\r\n");
      ask(from, "SET", "taken", "new");
      ask(from, "SET", "free", "new");
      assertThat(migrate(from, to, "taken"))
          .isEqualTo(
              "-ERR Target instance replied with error: BUSYKEY Target key name already"
                  + " exists.\r\n");
      assertThat(migrate(from, to, "", "KEYS", "taken", "free")).startsWith("-ERR Target instance");
      assertThat(ask(from, "EXISTS", "taken", "free")).isEqualTo(":1\r\n");
      assertThat(migrate(from, to, "taken", "COPY", "REPLACE")).isEqualTo("+OK\r\n");
      assertThat(ask(from, "EXISTS", "taken")).isEqualTo(":1\r\n");
      assertThat(ask(to, "GET", "taken")).contains("new");
      assertThat(migrate(from, to, "taken", "AUTH", "secret"))
          .startsWith("-ERR Target instance replied with error: ERR AUTH <password> called");
      assertThat(migrate(from, to, "taken", "AUTH")).isEqualTo("-ERR syntax error\r\n");
      assertThat(migrate(from, to, "taken", "AUTH2", "me")).isEqualTo("-ERR syntax error\r\n");
      assertThat(migrate(from, to, "taken", "NOSUCH")).isEqualTo("-ERR syntax error\r\n");
      assertThat(migrate(from, to, "taken", "KEYS", "taken"))
          .isEqualTo(
              "-ERR When using MIGRATE KEYS option, the key argument must be set to the empty"
                  + " string\r\n");
      assertThat(ask(from, "MIGRATE", "127.0.0.1", "1", "taken", "0", MILLIS))
          .isEqualTo("-IOERR error or timeout writing to target instance\r\n");
      assertThat(ask(from, "MIGRATE", "127.0.0.1", "" + to, "taken", "x", MILLIS))
          .isEqualTo("-ERR value is not an integer or out of range\r\n");
      assertThat(ask(from, "MIGRATE", "127.0.0.1", "" + to, "taken", "0", "x"))
          .isEqualTo("-ERR value is not an integer or out of range\r\n");
      assertThat(ask(from, "MIGRATE", "127.0.0.1", "" + to, "taken", "99", MILLIS))
          .isEqualTo("-ERR Target instance replied with error: ERR DB index is out of range\r\n");
      assertThat(ask(from, "EXISTS", "taken")).isEqualTo(":1\r\n");
      ask(to, "DEL", "free");
    }
  }

  @Test
  void writes_toAKeyOnItsWay_wait_whileItIsRead_andOthersAreServed(
      Wire mover, Wire writer, Wire flusher, Wire reader) throws IOException {
    reader.ask("SET", "k", "v");
    mover.sendCommand("MIGRATE", "127.0.0.1", "" + mute.getLocalPort(), "k", "0", MILLIS);
    try (Socket there = accept("RESTORE")) {
      writer.sendCommand("APPEND", "k", "w");
      flusher.sendCommand("FLUSHALL");
      assertThat(reader.ask("GET", "k")).contains("v");
      assertThat(reader.ask("SET", "other", "x")).isEqualTo("+OK\r\n");
      HERE.await("both wait", () -> HERE.node().clients.held() == 3);
      say(there, "+OK\r\n");
      assertThat(mover.reply()).isEqualTo("+OK\r\n");
      // The key is gone, so this one makes it anew.
      assertThat(writer.reply()).isEqualTo(":1\r\n");
      assertThat(flusher.reply()).isEqualTo("+OK\r\n");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "EVAL \"return redis.call('INCR', KEYS[1])\" 1 k",
        "EVAL \"return redis.call('INCR', 'k')\" 0",
        "EVAL \"#!lua\\nreturn redis.call('INCR', 'k')\" 1 other",
        "MULTI\r\nEVAL \"return redis.call('INCR', 'k')\" 0\r\nEXEC"
      })
  void scriptThatMayWrite_waitsForAKeyInTransit(String request, Wire mover, Wire writer)
      throws IOException {
    mover.ask("SET", "k", "41");
    mover.sendCommand("MIGRATE", "127.0.0.1", "" + mute.getLocalPort(), "k", "0", "60000");
    try (Socket there = accept("RESTORE")) {
      writer.send(request + "\r\nPING\r\n");
      HERE.await("the script waits", () -> HERE.node().clients.held() == 2);
      say(there, "+OK\r\n");
      assertThat(mover.reply()).isEqualTo("+OK\r\n");
      assertThat(writer.readUntil("+PONG\r\n")).contains(":1\r\n");
    }
  }

  @Test
  void elementForAListOnItsWay_waits(Wire mover, Wire waiter, Wire other) throws IOException {
    other.ask("RPUSH", "to", "first");
    waiter.sendCommand("BLMOVE", "from", "to", "LEFT", "RIGHT", "0");
    HERE.await("it waits", () -> HERE.node().clients.held() == 1);
    mover.sendCommand("MIGRATE", "127.0.0.1", "" + mute.getLocalPort(), "to", "0", MILLIS);
    try (Socket there = accept("RESTORE")) {
      assertThat(other.ask("RPUSH", "from", "second")).isEqualTo(":1\r\n");
      assertThat(other.ask("LRANGE", "to", "0", "-1")).isEqualTo("*1\r\n$5\r\nfirst\r\n");
      say(there, "+OK\r\n");
      assertThat(mover.reply()).isEqualTo("+OK\r\n");
      assertThat(waiter.reply()).isEqualTo("$6\r\nsecond\r\n");
      assertThat(other.ask("LRANGE", "to", "0", "-1")).isEqualTo("*1\r\n$6\r\nsecond\r\n");
    }
  }

  @Test
  void targetThatSaysNothing_isGivenUp_andTheKeyStays(Wire mover) {
    mover.ask("SET", "k", "v");
    String port = "" + mute.getLocalPort();
    assertThat(mover.ask("MIGRATE", "127.0.0.1", port, "k", "0", "50"))
        .isEqualTo("-IOERR error or timeout reading to target instance\r\n");
    assertThat(mover.ask("APPEND", "k", "w")).isEqualTo(":2\r\n");
  }

  @Test
  void keysThatWereAnswered_goEvenIfTheConnectionBreaks(Wire mover) throws IOException {
    mover.ask("MSET", "a", "1", "b", "2", "c", "3");
    String port = "" + mute.getLocalPort();
    mover.sendCommand("MIGRATE", "127.0.0.1", port, "", "0", MILLIS, "KEYS", "a", "b", "c");
    try (Socket there = accept("3\r\n")) {
      say(there, "+OK\r\n-ERR no room\r\n");
    }
    assertThat(mover.reply()).isEqualTo("-ERR Target instance replied with error: ERR no room\r\n");
    assertThat(mover.ask("EXISTS", "a", "b", "c")).isEqualTo(":2\r\n");
    assertThat(mover.ask("EXISTS", "a")).isEqualTo(":0\r\n");
  }

  @Test
  void keptConnection_isCounted_andTellsThePasswordEachTime() {
    try (RunningServer first = RunningServer.startedNow();
        RunningServer second = RunningServer.started("requirepass", "old");
        Wire mover = first.connect();
        Wire target = second.connect()) {
      String[] move = {"MIGRATE", "127.0.0.1", "" + second.port(), "a", "0", MILLIS, "AUTH", "old"};
      target.ask("AUTH", "old");
      mover.ask("SET", "a", "1");
      assertThat(mover.ask(move)).isEqualTo("+OK\r\n");
      assertThat(mover.ask("INFO", "stats")).contains("migrate_cached_sockets:1\r\n");
      target.ask("CONFIG", "SET", "requirepass", "new");
      mover.ask("SET", "a", "2");
      assertThat(mover.ask(move)).contains("WRONGPASS");
      assertThat(mover.ask("GET", "a")).isEqualTo("$1\r\n2\r\n");
    }
  }

  @Test
  void keptConnection_thatIsDead_isReplacedOnce(Wire mover) {
    try (RunningServer first = RunningServer.startedNow()) {
      String port = "" + first.port();
      mover.ask("MSET", "a", "1", "b", "2");
      assertThat(mover.ask("MIGRATE", "127.0.0.1", port, "a", "0", MILLIS)).isEqualTo("+OK\r\n");
      ask(first.port(), "CLIENT", "KILL", "TYPE", "normal", "SKIPME", "yes");
      assertThat(mover.ask("MIGRATE", "127.0.0.1", port, "b", "0", MILLIS)).isEqualTo("+OK\r\n");
      assertThat(ask(first.port(), "DBSIZE")).isEqualTo(":2\r\n");
    }
  }

  @Test
  void keptConnection_thatEndsWithoutAnAnswer_isReplacedOnce(Wire mover) throws IOException {
    String port = "" + mute.getLocalPort();
    mover.ask("MSET", "a", "1", "b", "2");
    mover.sendCommand("MIGRATE", "127.0.0.1", port, "a", "0", MILLIS);
    try (Socket there = accept("RESTORE")) {
      say(there, "+OK\r\n");
      assertThat(mover.reply()).isEqualTo("+OK\r\n");
      mover.sendCommand("MIGRATE", "127.0.0.1", port, "b", "0", MILLIS);
      readUntil(there, "RESTORE");
    }
    try (Socket there = accept("RESTORE")) {
      say(there, "+OK\r\n");
      assertThat(mover.reply()).isEqualTo("+OK\r\n");
    }
  }

  /// Accepts a connection, answers its SELECT, and reads up to `text`.
  private Socket accept(String text) throws IOException {
    mute.setSoTimeout((int) WaitLimit.seconds() * 1000);
    try {
      Socket there = mute.accept();
      say(there, "+OK\r\n");
      readUntil(there, text);
      return there;
    } catch (SocketTimeoutException e) {
      throw new AssertionError("MIGRATE opened no connection", e);
    }
  }

  @Test
  void replicas_hearOfADeletion_whenTheKeyHasArrived(Wire mover) throws IOException {
    try (RunningServer replica = RunningServer.startedNow()) {
      mover.ask("MSET", "a", "1", "b", "2");
      ask(replica.port(), "REPLICAOF", "127.0.0.1", "" + HERE.port());
      replica.await("it follows", () -> replica.replication().followed().link().isOnline());
      assertThat(mover.ask("MIGRATE", "127.0.0.1", "" + THERE.port(), "a", "0", MILLIS))
          .isEqualTo("+OK\r\n");
      assertThat(mover.ask("WAIT", "1", "0")).isEqualTo(":1\r\n");
      assertThat(ask(replica.port(), "EXISTS", "a", "b")).isEqualTo(":1\r\n");
      assertThat(migrate(replica.port(), THERE.port(), "b")).startsWith("-READONLY");
    }
  }

  @Test
  void largeValue_isPackedInManySteps(Wire wire) {
    String[] words = new String[2 + 20_000];
    words[0] = "SADD";
    words[1] = "large";
    for (int i = 2; i < words.length; i++) {
      words[i] = "member-" + i;
    }
    wire.ask(words);
    int steps =
        HERE.onEngine(() -> {
          Keyspace keyspace = HERE.node().engine.databases().get(0);
          int handle = keyspace.peek(Slice.of("large"));
          PayloadSlices payload = PayloadSlices.of(HERE.node().formats, keyspace, handle, false);
          if (payload == null) {
            return 1;
          }
          try (payload) {
            int count = 1;
            while (payload.step()) {
              count++;
            }
            return count;
          }
        });
    assertThat(steps).as("slices of a set of 20,000 members").isGreaterThan(10);
  }

  @Test
  void largeCollection_isPackedWhileOthersAreServed(Wire mover) {
    for (int from = 0; from < 200_000; from += 10_000) {
      String[] words = new String[2 + 20_000];
      words[0] = "ZADD";
      words[1] = "large";
      for (int i = 0; i < 10_000; i++) {
        words[2 + 2 * i] = "" + (from + i);
        words[3 + 2 * i] = "member-" + (from + i);
      }
      mover.ask(words);
    }
    String digest = ask(HERE.port(), "DEBUG", "DIGEST-VALUE", "large");
    mover.sendCommand("MIGRATE", "127.0.0.1", "" + THERE.port(), "large", "0", MILLIS);
    int served = 0;
    try (Wire other = HERE.connect()) {
      while (other.ask("EXISTS", "large").equals(":1\r\n")) {
        served++;
      }
    }
    assertThat(served).as("commands served meanwhile").isGreaterThan(5);
    assertThat(mover.reply()).isEqualTo("+OK\r\n");
    assertThat(ask(THERE.port(), "DEBUG", "DIGEST-VALUE", "large")).isEqualTo(digest);
  }
}
