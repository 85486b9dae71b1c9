package dev.rediscover.persistence;

import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.persistence.LoggedNode.FILE;

import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.simulator.SimulatedDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// How much of a file counts.
///
/// The given [LogScan] needs a finished exercise 3.2, so only the reference runs this.
@EnabledIfSystemProperty(named = "user.dir", matches = ".*solutions.week03-replication")
@SmallTests
class LogScanTest {
  private static final List<String> COMMANDS =
      List.of("SET apple 1", "SET pear 22", "DEL apple", "SET apple *3", "APPEND pear $1");

  @Test
  void replay_wholeFile_allCommandsInOrder() throws IOException {
    rule("an intact AOF replays every command, in order")
        .did("an AOF with " + COMMANDS)
        .expect(COMMANDS)
        .got(LoggedNode.replay(holding(logOf(COMMANDS))));
  }

  @Test
  void cut_atEveryByte_everythingBeforeIsKept() throws IOException {
    byte[] log = logOf(COMMANDS);
    for (int cut = 0; cut <= log.length; cut++) {
      SimulatedDisk disk = LoggedNode.holding(log, cut);
      long whole = wholeBytes(COMMANDS, cut);

      rule("the valid prefix ends after the last complete entry, wherever the file ends")
          .did("an AOF with " + COMMANDS, "truncated to length " + cut)
          .expect(whole, "the length of the valid prefix")
          .got(scan(disk).end());
      rule("a file is reported as torn exactly when it is longer than its valid prefix")
          .did("an AOF with " + COMMANDS, "truncated to length " + cut)
          .expect(whole < cut, "torn")
          .got(scan(disk).isTorn());
    }
  }

  @LargeTest
  @Test
  void cut_atEveryByte_nextEntryIsNotGluedOn() throws IOException {
    byte[] log = logOf(COMMANDS);
    for (int cut = 0; cut <= log.length; cut++) {
      SimulatedDisk disk = LoggedNode.holding(log, cut);
      LoggedNode node = LoggedNode.on(disk, FsyncPolicy.ALWAYS);
      List<String> expected = new ArrayList<>(node.found);
      expected.removeIf(command -> command.startsWith("SELECT "));
      node.append("SET new 7");
      node.settle();
      expected.add("SET new 7");

      rule("the valid prefix ends at an entry boundary, so that entries appended after"
              + " it can be replayed")
          .did("an AOF with " + COMMANDS, "truncated to length " + cut, "SET new 7", "replay")
          .expect(expected)
          .got(replayOrRefusal(disk));
    }
  }

  @Test
  void torn_saysFileAndOffset() throws IOException {
    byte[] log = logOf(COMMANDS);
    String said = scan(LoggedNode.holding(log, log.length - 3)).toString();
    long whole = wholeBytes(COMMANDS, log.length - 3);

    rule("the report of a torn write names the file, the bytes kept and the bytes dropped")
        .did("an AOF without its last 3 bytes")
        .expectThat(
            FILE + ", " + whole + " and " + (log.length - 3 - whole),
            String.class,
            text ->
                text.contains(FILE)
                    && text.contains(" " + whole + " ")
                    && text.contains(" " + (log.length - 3 - whole) + " "))
        .got(said);
  }

  @Test
  void transaction_cutAtEveryByte_wholeOrNotAtAll() throws IOException {
    List<String> commands =
        List.of("SET a 1", "MULTI", "DECRBY a 1", "INCRBY b 1", "EXEC", "SET c 3");
    byte[] log = logOf(commands);
    List<String> transaction = List.of("DECRBY a 1", "INCRBY b 1");
    for (int cut = 0; cut <= log.length; cut++) {
      boolean isWhole = cut >= logOf(commands.subList(0, 5)).length;

      rule("a transaction is atomic: none of its commands is replayed unless its EXEC"
              + " is complete")
          .did("an AOF with " + commands, "truncated to length " + cut)
          .expect(isWhole ? transaction : List.of())
          .got(
              LoggedNode.replay(LoggedNode.holding(log, cut)).stream()
                  .filter(transaction::contains)
                  .toList());
    }
    rule("a complete transaction and the entries after it are replayed")
        .did("an AOF with " + commands)
        .expect(List.of("SET a 1", "DECRBY a 1", "INCRBY b 1", "SET c 3"))
        .got(LoggedNode.replay(holding(log)));
  }

  @Test
  void transaction_torn_endIsBeforeMulti() throws IOException {
    List<String> commands = List.of("SET a 1", "MULTI", "DECRBY a 1", "INCRBY b 1");

    rule("if a transaction has no EXEC, the valid prefix ends before its MULTI")
        .did("an AOF with " + commands)
        .expect((long) logOf(List.of("SET a 1")).length)
        .got(scan(holding(logOf(commands))).end());
    rule("walk() returns the reason when it drops an unfinished transaction")
        .did("an AOF with " + commands)
        .expectThat("HALF_TRANSACTION", String.class, why -> !why.isEmpty())
        .got(scan(holding(logOf(commands))).why());
  }

  @LargeTest
  @Test
  void flip_anyByte_wrongDataIsNeverServed() throws IOException {
    LoggedNode node = LoggedNode.onEmptyLog(FsyncPolicy.ALWAYS);
    for (String command : COMMANDS) {
      node.append(command);
      node.settle();
      node.now += 600;
    }
    node.now += 1000;
    node.settle();
    byte[] log = node.disk.bytes(FILE);
    for (int i = 0; i < log.length; i++) {
      for (int bit = 0; bit < 8; bit++) {
        byte[] flipped = log.clone();
        flipped[i] ^= (byte) (1 << bit);
        List<String> found = replayOrNothing(holding(flipped));

        rule("a flipped bit is never replayed: line ends are checked, and annotations go"
                + " to check()")
            .did("an AOF with " + COMMANDS, "bit " + bit + " of byte " + i + " is flipped")
            .expect(COMMANDS.subList(0, Math.min(found.size(), COMMANDS.size())))
            .got(found);
      }
    }
  }

  @Test
  void damage_inTheMiddle_isRefusedWithFileAndOffset() throws IOException {
    byte[] log = logOf(COMMANDS);
    int second = logOf(COMMANDS.subList(0, 1)).length;
    log[second] = 'x';

    rule("corruption before the end of the file is an error that names the file and the offset")
        .did("an AOF with " + COMMANDS, "byte " + second + " is overwritten with x")
        .expectThrown(
            DamagedLogException.class, FILE + " is damaged at byte " + second + ": expected '*'")
        .by(() -> scan(holding(log)));
  }

  @Test
  void damage_thatLooksTorn_isRefused() throws IOException {
    LoggedNode node = LoggedNode.onEmptyLog(FsyncPolicy.ALWAYS);
    for (int i = 0; i < 4; i++) {
      node.append("SET k" + i + " 0123456789");
      node.settle();
    }
    node.now += 1000;
    node.settle();
    byte[] log = node.disk.bytes(FILE);
    String text = new String(log, StandardCharsets.ISO_8859_1);
    log[text.lastIndexOf("$10") + 1] = '9';
    final int last = text.lastIndexOf("*3");

    rule("an incomplete entry before a checksum line is corruption, which walk()"
            + " reports as HALF_ENTRY")
        .did(
            "four writes and their checksum line",
            "the length of the last value changes from 10 to 90")
        .expectThrown(
            DamagedLogException.class,
            FILE + " is damaged at byte " + last + ": the file ends in the middle of an entry")
        .by(() -> scan(holding(log)));
  }

  @Test
  void length_announcesMoreThanThereIs_takesNoMemory() throws IOException {
    String log = "*3\r\n$3\r\nSET\r\n$1000000000\r\nab";

    rule("an entry whose declared length exceeds the rest of the file is incomplete")
        .did("an entry that declares an argument of 1 GB and contains 2 bytes of it")
        .expect(List.of("TORN"))
        .got(read(log));
  }

  @Test
  void zeros_atTheEnd_areTorn() throws IOException {
    byte[] log = new byte[logOf(COMMANDS).length + 4096];
    System.arraycopy(logOf(COMMANDS), 0, log, 0, log.length - 4096);

    rule("trailing zeros are a torn write: the file grew, but the data never reached the disk")
        .did("an AOF with " + COMMANDS, "followed by 4,096 zero bytes")
        .expect(log.length - 4096L)
        .got(scan(holding(log)).end());
  }

  @Test
  void comment_isPassedOver() throws IOException {
    String log =
        new String(logOf(List.of("SET a 1")), StandardCharsets.US_ASCII)
            + "#TS:1700000000\r\n"
            + new String(logOf(List.of("SET b 2")), StandardCharsets.US_ASCII);

    rule("an annotation (a line that starts with #) does not end the scan")
        .did("SET a 1", "#TS:1700000000", "SET b 2")
        .expect(List.of("SET a 1", "SET b 2"))
        .got(LoggedNode.replay(holding(log.getBytes(StandardCharsets.US_ASCII))));
  }

  @LargeTest
  @Test
  void entry_largerThanTheWindow_isRead() throws IOException {
    String large = "SET big " + "v".repeat(700_000);

    rule("an entry may be larger than the reader's buffer")
        .did("SET a 1", "SET of 700,000 bytes", "SET b 2")
        .expect(List.of("SET a 1", large, "SET b 2"))
        .got(LoggedNode.replay(holding(logOf(List.of("SET a 1", large, "SET b 2")))));
  }

  private static LogEnd scan(SimulatedDisk disk) throws IOException {
    try (DataFile file = new SimulatedDirectory(disk).open(FILE)) {
      return LogScan.run(FILE, file, 0);
    }
  }

  private static List<String> replayOrNothing(SimulatedDisk disk) throws IOException {
    try {
      return LoggedNode.replay(disk);
    } catch (DamagedLogException e) {
      return List.of();
    }
  }

  private static List<String> replayOrRefusal(SimulatedDisk disk) throws IOException {
    try {
      return LoggedNode.replay(disk);
    } catch (DamagedLogException e) {
      return List.of(e.getMessage());
    }
  }

  private static SimulatedDisk holding(byte[] log) throws IOException {
    return LoggedNode.holding(log, log.length);
  }

  private static byte[] logOf(List<String> commands) {
    LogBuffer log = new LogBuffer();
    log.appendSelect(0);
    commands.forEach(command -> log.append(LoggedNode.entry(command)));
    return Arrays.copyOf(log.bytes(), log.length());
  }

  /// How many bytes the entries take that end before the cut.
  private static long wholeBytes(List<String> commands, int cut) {
    LogBuffer log = new LogBuffer();
    log.appendSelect(0);
    long whole = cut >= log.length() ? log.length() : 0;
    for (String command : commands) {
      log.append(LoggedNode.entry(command));
      whole = cut >= log.length() ? log.length() : whole;
    }
    return whole;
  }

  private static String text(String... commands) {
    return new String(logOf(List.of(commands)), StandardCharsets.ISO_8859_1);
  }

  private static long validPrefix(String log) throws IOException {
    return LogScan.run(FILE, new MemoryFile(log), 0).end();
  }

  @Test
  void comment_isValidOutsideATransactionOnly() throws IOException {
    String annotation = "#TS:1700000000\r\n";
    String complete = text("SET a 1") + annotation;
    rule("an annotation outside a transaction is part of the valid prefix")
        .did("SET a 1", "#TS:1700000000")
        .expect((long) complete.length())
        .got(validPrefix(complete));
    rule("an annotation inside an unfinished transaction does not extend the valid prefix")
        .did("SET a 1", "MULTI", "INCR a", "#TS:1700000000")
        .expect((long) text("SET a 1").length())
        .got(validPrefix(text("SET a 1", "MULTI", "INCR a") + annotation));
  }

  @Test
  void transaction_secondOneIsTorn_firstIsKept() throws IOException {
    rule("every transaction needs its own EXEC")
        .did("MULTI, INCR a, EXEC", "SET b 2", "MULTI, INCR c")
        .expect((long) text("MULTI", "INCR a", "EXEC", "SET b 2").length())
        .got(validPrefix(text("MULTI", "INCR a", "EXEC", "SET b 2", "MULTI", "INCR c")));
  }

  @Test
  void entry_argumentsAreBinary_andMayBeEmpty() throws IOException {
    String log = "*4\r\n$5\r\nRPUSH\r\n$0\r\n\r\n$4\r\na\r\nb\r\n$1\r\nc\r\n";
    rule("an argument is delimited by its length, so it may be empty or contain \\r\\n")
        .did("RPUSH \"\" \"a\\r\\nb\" c")
        .expect(List.of("ENTRY up to " + log.length(), "END"))
        .got(read(log));
  }

  @Test
  void entry_lineEndIsWrongInTheMiddle_isRefused() {
    String log = "*3\r\n$3\r\nSET\r\n$1\r\nkxx$1\r\nv\r\n";
    rule("every argument must be followed by \\r\\n")
        .did("SET k v, with xx in place of the \\r\\n after k")
        .expectThrown(DamagedLogException.class)
        .by(() -> read(log));
  }

  @Test
  void file_above2GiB_isRead() throws IOException {
    String log = text("SET a 1");
    rule("the valid prefix is a 64-bit offset")
        .did("a scan from offset " + LargeFile.START, "50 bytes of entries, then a torn write")
        .expect(LargeFile.START + log.length())
        .got(LogScan.run(FILE, new LargeFile(log + "*3\r\n$3"), LargeFile.START).end());
  }

  @Test
  void entry_inAFileAbove2GiB_isComplete() throws IOException {
    String log = text("SET a 1");

    rule("left() is a 64-bit number")
        .did("the first entry of an AOF of 3 GB")
        .expect(LogReader.Found.ENTRY)
        .got(new LogReader(FILE, new MemoryFile(log), 0, 3_000_000_000L).next());
  }

  @Test
  void checksum_insideATransaction_isVerified() {
    String covered = text("MULTI", "SET a 1");
    String log = covered + Sums.line(0, covered.length()) + text("EXEC");
    rule("every annotation goes to check(), even inside a transaction")
        .did("MULTI, SET a 1", "a checksum line that does not match them", "EXEC")
        .expectThrown(DamagedLogException.class)
        .by(() -> validPrefix(log));
  }

  /// The results of `next()` up to the end of the file.
  private static List<String> read(String log) throws IOException {
    LogReader reader = new LogReader(FILE, new MemoryFile(log), 0);
    List<String> results = new ArrayList<>();
    LogReader.Found found = reader.next();
    while (found == LogReader.Found.ENTRY && results.size() < log.length()) {
      results.add("ENTRY up to " + reader.entryEnd());
      found = reader.next();
    }
    results.add(found.name());
    return results;
  }

  @Test
  void entry_cutAtEveryByte_isCompleteOnlyWithItsLastByte() throws IOException {
    String log = text("SET k v");
    for (int cut = 0; cut <= log.length(); cut++) {
      List<String> expected = new ArrayList<>();
      for (int end : new int[] {23, 50}) {
        if (cut >= end) {
          expected.add("ENTRY up to " + end);
        }
      }
      expected.add(cut == 0 || cut == 23 || cut == 50 ? "END" : "TORN");

      rule("an entry is complete exactly when the file contains its last byte")
          .did("SELECT 0 (23 bytes), SET k v (27 bytes)", "truncated to length " + cut)
          .expect(expected)
          .got(read(log.substring(0, cut)));
    }
  }

  @Test
  void transaction_withoutExec_reasonSaysWhereTheFileEnds() throws IOException {
    String log = text("MULTI", "INCR a");

    rule("walk() returns HALF_TRANSACTION if the file ends cleanly inside a transaction")
        .did("MULTI, INCR a")
        .expect("the file ends in the middle of a transaction")
        .got(LogScan.run(FILE, new MemoryFile(log), 0).why());
    rule("walk() returns HALF_ENTRY after a torn write, even inside a transaction")
        .did("MULTI, INCR a", "the first 4 bytes of EXEC")
        .expect("the file ends in the middle of an entry")
        .got(LogScan.run(FILE, new MemoryFile(log + "*1\r\n"), 0).why());
  }
}
