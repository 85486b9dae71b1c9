package dev.rediscover.server.keyspace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.command.CommandTable;
import dev.rediscover.engine.admission.JvmMemoryLimits;
import dev.rediscover.engine.admission.MemoryCeiling;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.ActiveLog;
import dev.rediscover.server.testing.FakeReplica;
import dev.rediscover.server.testing.RestartFixture;
import dev.rediscover.server.testing.RunningServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Admission control and eviction under an injected memory ceiling.
@Timeout(180)
final class MemoryCeilingTest extends RestartFixture {
  private static final String OK = "+OK\r\n";
  private static final int KB = 1 << 10;
  private static final int MB = 1 << 20;
  private static final String LIBRARY =
      "#!lua name=lib\nredis.register_function('f',function() return 1 end)";

  /// Valid on the data of [#createKeysOfEachType()]. Arguments in angle brackets are replaced.
  private static final List<String> GROWING =
      commands(
          """
          APPEND s x; BITFIELD s SET u8 0 1; BITOP NOT d s; BLMOVE l d LEFT LEFT 1
          BRPOPLPUSH l d 1; COPY s d; DECR n; DECRBY n 2; EXPIRE s 99; EXPIREAT s 99999999999
          FUNCTION LOAD REPLACE <library>; FUNCTION RESTORE <libraries> REPLACE; GEOADD g 2 2 b
          GEORADIUS g 1 1 9 km STORE d; GEORADIUSBYMEMBER g a 9 km STORE d
          GEOSEARCHSTORE d g FROMMEMBER a BYRADIUS 9 km; GETEX s EX 99; GETSET s x
          HINCRBY h f 1; HINCRBYFLOAT h f 1; HMSET h g 1; HSET h g 1; HSETNX h g 1; INCR n
          HEXPIRE h 99 FIELDS 1 f; HPEXPIRE h 99999 FIELDS 1 f; HEXPIREAT h 9999999999 FIELDS 1 f
          HPEXPIREAT h 9999999999999 FIELDS 1 f; HGETEX h EX 99 FIELDS 1 f
          HSETEX h EX 99 FIELDS 1 g 1; MSETEX 1 d 1 EX 99; SET s x IFNE other
          INCRBY n 2; INCRBYFLOAT n 2; LINSERT l BEFORE a x; LMOVE l d LEFT LEFT; LPUSH l x
          LPUSHX l x; LSET l 0 x; MOVE s 1; MSET d 1 e 2; MSETNX d 1 e 2; PEXPIRE s 99999
          PEXPIREAT s 99999999999999; PFADD p b; PFDEBUG TODENSE p; PFMERGE d p; PSETEX d 99999 x
          RENAME s d; RENAMENX s d; RESTORE d 0 <dump:s>; RESTORE-ASKING d 0 <dump:s>
          RPOPLPUSH l d; RPUSH l x; RPUSHX l x; SADD t x; SDIFFSTORE d t; SET d x; SETBIT s 99 1
          SETEX d 99 x; SETNX d x; SETRANGE s 9 x; SINTERSTORE d t; SMOVE t d a
          SORT l ALPHA STORE d; SUNIONSTORE d t; XADD x * f v; XAUTOCLAIM x g other 0 0
          XCLAIM x g other 0 1-1; XGROUP CREATE x h 0; XGROUP CREATECONSUMER x g other
          XREADGROUP GROUP g c STREAMS x >; XSETID x 9-9; ZADD z 9 x; ZDIFFSTORE d 1 z
          ZINCRBY z 1 a; ZINTERSTORE d 1 z; ZRANGESTORE d z 0 -1; ZUNIONSTORE d 1 z
          """);

  private static final List<String> REMOVING =
      commands(
          """
          BLMPOP 1 1 l LEFT; BLPOP l 1; BRPOP l 1; BZMPOP 1 1 z MIN; BZPOPMAX z 1; BZPOPMIN z 1
          DEL s; FLUSHALL; FLUSHDB ASYNC; FUNCTION DELETE lib; FUNCTION FLUSH; GETDEL s; HDEL h f
          DELEX s IFNE other; DELIFEQ s x; HGETDEL h FIELDS 1 f; HPERSIST h FIELDS 1 f
          LMPOP 1 l LEFT; LPOP l; LREM l 0 a; LTRIM l 0 0; MIGRATE 127.0.0.1 <port> absent 0 1000
          PERSIST n; RPOP l; SPOP t; SREM t a; SWAPDB 0 1; UNLINK s; XACK x g 1-1; XDEL x 1-1
          XGROUP DELCONSUMER x g c; XGROUP DESTROY x g; XGROUP SETID x g 0; XTRIM x MAXLEN 0
          ZMPOP 1 z MIN; ZPOPMAX z; ZPOPMIN z; ZREM z a; ZREMRANGEBYLEX z - +
          ZREMRANGEBYRANK z 0 0; ZREMRANGEBYSCORE z 0 1
          XACKDEL x g IDS 1 1-1; XDELEX x DELREF IDS 1 1-1
          """);

  /// Short commands that allocate hundreds of kilobytes on the data of [#createLargeKeys()].
  private static final List<String> AMPLIFYING =
      commands(
          """
          SETRANGE d 900000 x; SETBIT d 8000000 1; BITFIELD d INCRBY u8 #900000 1; APPEND s <long>
          BITOP NOT d s; COPY s d; COPY t d; RENAME s <long>; SUNIONSTORE d t absent
          SINTERSTORE d t t; SDIFFSTORE d t absent; ZUNIONSTORE d 2 z t; ZINTERSTORE d 1 t
          ZDIFFSTORE d 1 z; ZRANGESTORE d z 0 -1; ZRANGESTORE d z -inf +inf BYSCORE
          SORT t ALPHA STORE d; SORT l BY nosort GET * STORE d; RESTORE d 0 <dump:s>
          RESTORE d 0 <dump:elements>; RESTORE d 0 <dump:t>; RESTORE d 0 <dump:z>
          GEOSEARCHSTORE d z FROMLONLAT -179 -85 BYRADIUS 500 km; XREADGROUP GROUP g c STREAMS x >
          """);

  private static List<String> commands(String text) {
    return Stream.of(text.split("[;\n]")).map(String::strip).toList();
  }

  @BeforeEach
  void startServer() {
    start();
  }

  private long used() {
    return server.onEngine(() -> server.node().engine.memory().usedBytes());
  }

  private long leaveRoom(long bytes, long reserve) {
    long ceiling = used() + bytes;
    server.setCeiling(MemoryCeiling.fixed(ceiling, reserve));
    return ceiling;
  }

  /// Leaves no room below the ceiling or in the overdraft, but enough in the rest of the reserve.
  private void exhaustMemory() {
    server.setCeiling(MemoryCeiling.fixed(-MB, 4 * MB));
  }

  private void liftCeiling() {
    server.setCeiling(MemoryCeiling.fixed(1L << 40, 0));
  }

  private String[] arguments(String command) {
    return Stream.of(command.split(" "))
        .map(word ->
            switch (word) {
              case "<library>" -> LIBRARY;
              case "<libraries>" -> bulk(wire.ask("FUNCTION", "DUMP"));
              // More than the room that a large string has for a longer key.
              case "<long>" -> "x".repeat(100);
              case "<port>" -> String.valueOf(server.port());
              default ->
                  word.startsWith("<dump:")
                      ? bulk(wire.ask("DUMP", word.substring(6, word.length() - 1)))
                      : word;
            })
        .toArray(String[]::new);
  }

  private static String bulk(String reply) {
    return reply.substring(reply.indexOf('\n') + 1, reply.length() - 2);
  }

  private String ask(String command) {
    return wire.ask(arguments(command));
  }

  private void run(String text) {
    commands(text).forEach(command -> assertThat(ask(command)).as(command).doesNotStartWith("-"));
  }

  private long changes() {
    return server.onEngine(() -> server.node().engine.changes());
  }

  private void createKeysOfEachType() {
    liftCeiling();
    run(
        """
        FLUSHALL; SET s abc; SET n 1 EX 999; RPUSH l a b; SADD t a b; ZADD z 1 a 2 b; HSET h f 1
        GEOADD g 1 1 a; PFADD p a; XADD x 1-1 f v; XADD x 2-1 f v; XGROUP CREATE x g 0
        XREADGROUP GROUP g c COUNT 1 STREAMS x >; FUNCTION LOAD REPLACE <library>
        """);
  }

  private void createLargeKeys() {
    wire.ask("SET", "s", "v".repeat(MB));
    wire.ask("RPUSH", "elements", "a".repeat(500 * KB), "b".repeat(500 * KB));
    run("RPUSH l s s; XGROUP CREATE x g 0 MKSTREAM");
    String script =
        "for i=1,10000 do redis.call('SADD','t','m'..i) redis.call('ZADD','z',i,'m'..i)"
            + " redis.call('XADD','x','*','f','v') end";
    assertThat(wire.ask("EVAL", script, "0")).doesNotStartWith("-");
  }

  /// Writes until a write is refused, and returns the number of keys written.
  private static int fill(Wire client, String prefix, int valueBytes, int most) {
    String value = "v".repeat(valueBytes);
    for (int i = 0; i < most; i++) {
      String reply = client.ask("SET", prefix + i, value);
      if (!reply.equals(OK)) {
        assertThat(reply).startsWith("-OOM ");
        return i;
      }
    }
    return most;
  }

  @Test
  void examples_coverEveryWriteCommand() {
    Set<String> writes = new TreeSet<>();
    for (CommandTable.Row row : server.node().table.all()) {
      Stream.concat(
              Stream.of(row),
              row.subcommands() == null ? Stream.empty() : row.subcommands().all().stream())
          .filter(each -> each.command().isWrite())
          .forEach(each -> writes.add(each.command().name()));
    }
    Stream.concat(GROWING.stream(), REMOVING.stream())
        .map(command -> command.toLowerCase(Locale.ROOT))
        .map(command -> command.replaceFirst("^(function|xgroup) ", "$1|").split(" ", -1)[0])
        .forEach(writes::remove);
    assertThat(writes).as("write commands without an example").isEmpty();
  }

  @Test
  void everyWriteThatAddsData_isRefusedAtTheCeiling_andChangesNothing() {
    for (String command : GROWING) {
      createKeysOfEachType();
      String digest = ask("DEBUG DIGEST");
      long changes = changes();
      exhaustMemory();
      assertThat(ask(command)).as(command).startsWith("-OOM ");
      assertThat(ask("DEBUG DIGEST")).as(command).isEqualTo(digest);
      assertThat(changes()).as(command).isEqualTo(changes);
      leaveRoom(MB, MB);
      assertThat(ask(command)).as(command).doesNotStartWith("-");
    }
  }

  @Test
  void everyWriteThatRemovesData_worksAtTheCeiling() {
    for (String command : REMOVING) {
      createKeysOfEachType();
      exhaustMemory();
      assertThat(ask(command)).as(command).doesNotStartWith("-");
    }
  }

  @Test
  void administration_worksAtTheCeiling() {
    createKeysOfEachType();
    String digest = ask("DEBUG DIGEST");
    exhaustMemory();
    run("GET s; INFO; CONFIG SET maxmemory-samples 6; SAVE; BGSAVE; BGREWRITEAOF; SLOWLOG RESET");
    wire.sendCommand("SHUTDOWN", "SAVE");
    server.await("the shutdown", () -> "exit".equals(server.death()));
    start();
    assertThat(ask("DEBUG DIGEST")).isEqualTo(digest);
  }

  @Test
  void renameAndMove_ofALargeString_needNoRoomForACopy() {
    wire.ask("SET", "s", "v".repeat(MB));
    leaveRoom(200 * KB - overdraft("RENAME s d"), 16 * MB);
    assertThat(wire.ask("RENAME", "s", "d")).isEqualTo("+OK\r\n");
    assertThat(wire.ask("MOVE", "d", "1")).isEqualTo(":1\r\n");
  }

  @Test
  void shortCommandsThatAllocateMuch_areRefused_andTheirEstimateIsAnUpperBound() {
    createLargeKeys();
    long[] estimate = new long[1];
    server.runOnEngine(
        () -> server.node().engine.admission().onRefusal(bytes -> estimate[0] = bytes));
    for (String command : AMPLIFYING) {
      String[] arguments = arguments(command);
      long changes = changes();
      // The reserve is large enough to save the largest value.
      server.setCeiling(MemoryCeiling.fixed(used() + 200 * KB - overdraft(command), 16 * MB));
      assertThat(wire.ask(arguments)).as(command).startsWith("-OOM ");
      assertThat(changes()).as(command).isEqualTo(changes);
      liftCeiling();
      long before = used();
      assertThat(wire.ask(arguments)).as(command).doesNotStartWith("-");
      ask("PING");
      assertThat(used() - before).as(command).isLessThan(estimate[0]);
      ask("DEL d");
      wire.ask("SET", "s", "");
      wire.ask("SET", "s", "v".repeat(MB));
    }
  }

  private static long overdraft(String command) {
    return command.matches("(RENAME|XREADGROUP) .*") ? 4 * MB : 0;
  }

  @Test
  void invalidArguments_getTheirOwnError_notOom() {
    leaveRoom(MB, MB);
    for (String command :
        commands(
            """
            SETRANGE k 9223372036854775807 x; SETRANGE k -1 x; SETBIT k 99999999999999 1
            BITFIELD k SET u8 #9223372036854775807 1; RESTORE k 0 garbage; ZUNIONSTORE d 99 z
            ZUNIONSTORE d -1 z; XREADGROUP GROUP g c STREAMS x y z; SPOP k -1; SORT k LIMIT
            """)) {
      assertThat(ask(command)).as(command).startsWith("-ERR ").doesNotContain("internal");
    }
  }

  @Test
  void writesUntilOom_stayUnderTheCeiling_andResumeAfterDeletes() {
    long ceiling = leaveRoom(2 * MB, MB);
    int keys = fill(wire, "k", 4000, 2000);
    assertThat(used()).isBetween(ceiling - 100 * KB, ceiling);
    for (int i = 0; i < 100; i += 2) {
      ask("DEL k" + i);
    }
    assertThat(fill(wire, "again", 4000, keys)).isBetween(45, 55);
  }

  @Test
  void evictionPolicy_evictsAtTheCeiling_butNotForAWriteThatCannotFit() {
    run("CONFIG SET maxmemory 1gb maxmemory-policy allkeys-lru");
    long ceiling = leaveRoom(2 * MB, MB);
    assertThat(fill(wire, "k", 4000, 1500)).isEqualTo(1500);
    assertThat(used()).isBetween(ceiling - 100 * KB, ceiling);
    assertThat(ask("EXISTS k0 k1499")).isEqualTo(":1\r\n");
    String evicted = server.info("evicted_keys");
    assertThat(ask("SETRANGE huge 9000000 x")).startsWith("-OOM ");
    assertThat(server.info("evicted_keys")).isEqualTo(evicted).isNotEqualTo("0");
  }

  @Test
  void tableThatWouldDouble_countsBeforeItDoes() {
    wire.ask("EVAL", "for i=1,65535 do redis.call('SADD','t','m'..i) end", "0");
    leaveRoom(200 * KB, MB);
    assertThat(ask("SADD small a")).isEqualTo(":1\r\n");
    assertThat(ask("SADD t a b")).startsWith("-OOM ");
    liftCeiling();
    wire.ask("EVAL", "for i=1,65533 do redis.call('SET','k'..i,'') end", "0");
    leaveRoom(200 * KB, MB);
    assertThat(ask("MSET a 1 b 2")).startsWith("-OOM ");
  }

  @Test
  void largestValue_keepsMemoryFreeForSaving_untilItIsDeleted() {
    leaveRoom(4 * MB, 0);
    assertThat(ask("SETRANGE large 1048576 x")).doesNotStartWith("-");
    assertThat(fill(wire, "k", 64 * KB, 99)).isBetween(10, 16);
    ask("DEL large");
    assertThat(fill(wire, "more", 64 * KB, 99)).isGreaterThan(40);
  }

  @Test
  void transaction_isRefusedAsAWhole() {
    leaveRoom(1200 * KB, 16 * MB);
    run("MULTI; SET a 1; SETRANGE b 700000 x; SELECT 1; SETRANGE b 700000 x");
    assertThat(ask("EXEC")).startsWith("-EXECABORT").contains("OOM");
    assertThat(ask("DBSIZE")).isEqualTo(":0\r\n");

    run("MULTI");
    IntStream.range(0, 50).forEach(i -> run("SETBIT b " + (4_000_000 + i) + " 1"));
    assertThat(ask("EXEC")).isEqualTo("*50\r\n" + ":0\r\n".repeat(50));

    leaveRoom(-KB, MB);
    run("MULTI; DEL b");
    assertThat(ask("EXEC")).isEqualTo("*1\r\n:1\r\n");
  }

  @Test
  void transaction_isChargedForCopiesOfItsOwnResults() {
    run("SETRANGE old 700000 x");
    String digest = ask("DEBUG DIGEST");
    for (String commands :
        List.of(
            "SETRANGE a 700000 x; COPY a b; COPY b c; COPY c d; COPY d e; COPY e f; DEL old",
            "RENAME old a; COPY a b; BITOP NOT c b; DEL a",
            "MOVE old 1; SELECT 1; COPY old a; COPY old b; COPY old c")) {
      leaveRoom(1000 * KB, 8 * MB);
      run("MULTI; " + commands);
      assertThat(ask("EXEC")).as(commands).startsWith("-EXECABORT").contains("OOM");
      assertThat(ask("DEBUG DIGEST")).isEqualTo(digest);
    }
  }

  @Test
  void script_stopsWithOom_atTheEndOfTheOverdraft_andItsWritesAreLogged() {
    run("CONFIG SET appendonly yes");
    server.awaitIdle();
    long ceiling = leaveRoom(MB, 4 * MB);
    String script = "for i=1,9999 do redis.call('SET','k'..i,string.rep('v',4000)) end";
    assertThat(wire.ask("EVAL", script, "0"))
        .startsWith("-ERR Script stopped after a write, which is not undone: OOM ");
    assertThat(used()).isLessThan(ceiling + MB);
    String digest = ask("DEBUG DIGEST");
    exhaustMemory();
    assertThat(wire.ask("EVAL", "return redis.call('SET','a','b')", "0")).startsWith("-OOM ");
    assertThat(wire.ask("EVAL", "return redis.call('EXISTS','k1')", "0")).isEqualTo(":1\r\n");
    run("DEBUG LOADAOF");
    assertThat(ask("DEBUG DIGEST")).as("loaded although above the ceiling").isEqualTo(digest);
  }

  @Test
  void copiesThatALogDeclares_countTowardsAWrite() {
    leaveRoom(4 * MB, 16 * MB);
    String value = "v".repeat(500 * KB);
    assertThat(wire.ask("SET", "a", value)).isEqualTo(OK);
    List<Integer> logged = new ArrayList<>();
    ActiveLog log = (_, resp) -> logged.add(resp.length());
    server.runOnEngine(() -> server.node().writeLogs.add(log, 6, () -> 0));
    assertThat(wire.ask("SET", "b", value)).startsWith("-OOM ");
    assertThat(ask("SET b small")).isEqualTo(OK);
    assertThat(server.onEngine(logged::size)).isOne();
  }

  @Test
  void serversInOneJvm_shareTheCeiling() {
    MemoryCeiling shared = MemoryCeiling.fixed(2 * MB, MB);
    server.setCeiling(shared);
    try (RunningServer other = RunningServer.started();
        Wire client = other.connect()) {
      other.setCeiling(shared);
      assertThat(fill(client, "k", 4000, 400)).isEqualTo(400);
      assertThat(fill(wire, "k", 4000, 400)).isLessThan(120);
    }
    server.await("the other share is returned", () -> shared.usedBytes() < MB);
    assertThat(fill(wire, "more", 4000, 300)).isEqualTo(300);
  }

  @Test
  void requestThatDoesNotFitInMemory_isRefusedWhileItArrives() {
    server.setCeiling(MemoryCeiling.fixed(100 * KB, 100 * KB));
    wire.flood("*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$9000000\r\n" + "v".repeat(MB));
    assertThat(wire.reply()).isEqualTo("-OOM not enough memory to receive the request\r\n");
    assertThat(server.death()).isNull();
  }

  @Test
  void replicaThatDoesNotRead_isDisconnected_andWritesContinue() {
    run("CONFIG SET repl-diskless-sync-delay 0");
    try (FakeReplica _ = new FakeReplica(server.port())) {
      leaveRoom(8 * MB, MB);
      String value = "v".repeat(100 * KB);
      for (int i = 0; i < 300; i++) {
        assertThat(wire.ask("SET", "k", value)).isEqualTo(OK);
      }
      assertThat(server.info("connected_slaves")).isEqualTo("0");
    }
  }

  private void createLongStrings() {
    assertThat(fill(wire, "k", 200 * KB, 40)).isEqualTo(40);
    leaveRoom(MB, 4 * MB);
  }

  @Test
  void snapshotThatKeepsOldValues_advances_beforeTheyExceedTheCeiling() {
    createLongStrings();
    String digest = ask("DEBUG DIGEST");
    run("CONFIG SET rdb-key-save-delay 20000; BGSAVE");
    // One script, so that the snapshot gets no turn of its own between the writes.
    String script = "for i=0,39 do redis.call('SETRANGE','k'..i,0,'x') end";
    assertThat(wire.ask("EVAL", script, "0")).doesNotStartWith("-");
    run("CONFIG SET rdb-key-save-delay 0");
    server.awaitIdle();
    assertThat(server.infoNumber("rdb_last_cow_size")).isLessThan(4 * MB);
    run("DEBUG RELOAD NOSAVE");
    assertThat(ask("DEBUG DIGEST")).isEqualTo(digest);
  }

  @Test
  void fullSyncThatKeepsOldValues_isAborted_andWritesContinue() {
    createLongStrings();
    run("CONFIG SET repl-diskless-sync-delay 0 rdb-key-save-delay 100000000");
    try (Wire replica = server.connect()) {
      replica.ask("REPLCONF", "capa", "eof");
      replica.sendCommand("PSYNC", "?", "-1");
      server.await("the sync", () -> server.node().engine.databases().get(0).isGuarded());
      IntStream.range(0, 40).forEach(i -> run("SETRANGE k" + i + " 0 x"));
      assertThat(replica.readToEnd()).contains("+FULLRESYNC");
    }
    assertThat(server.info("connected_slaves")).isEqualTo("0");
  }

  @Test
  void capacity_isTheLowerOfHeapAndContainer() {
    long gb = 1L << 30;
    assertThat(new JvmMemoryLimits(gb, gb, 16 * gb).capacityBytes()).isEqualTo(gb);
    assertThat(new JvmMemoryLimits(4 * gb, 4 * gb, gb).capacityBytes()).isEqualTo(832L * MB);
    assertThat(new JvmMemoryLimits(gb, gb, 128 * MB).capacityBytes()).isEqualTo(64L * MB);
  }
}
