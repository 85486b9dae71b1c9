package dev.rediscover.drills.wal;

import static dev.rediscover.lessons.Check.rule;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rediscover.drills.cost.Instrumented;
import dev.rediscover.drills.cost.Operations;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.io.Unchecked;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A log that is closed, cut off and damaged.
@Exercise(value = "write-ahead-log", points = 3)
class WriteAheadLogTest {
  @TempDir Path folder;
  private Path path;

  @BeforeEach
  void path() {
    path = folder.resolve("log");
  }

  /// Opens the log, appends, closes it, and says what was in it.
  private List<String> open(String... appended) throws IOException {
    var found = new ArrayList<String>();
    try (var log = new WriteAheadLog(path, entry -> found.add(new String(entry, ISO_8859_1)))) {
      for (String entry : appended) {
        log.append(entry.getBytes(ISO_8859_1));
      }
    }
    return found;
  }

  @Test
  void records_areThereAtTheNextStart() throws IOException {
    var check = rule("recovery replays every appended record in order, including empty ones");
    check.did("open a new log").expect(List.of()).got(open("a", "", "bcd"));
    check.did("append a, an empty record, bcd", "close, open").expect(List.of("a", "", "bcd"));
    check.got(open("e"));
    check.did("append e", "close, open").expect(List.of("a", "", "bcd", "e")).got(open(""));
    check
        .did("append an empty record", "close, open")
        .expect(List.of("a", "", "bcd", "e", ""))
        .got(open());
  }

  @Test
  void record_mayHaveAnyBytes() throws IOException {
    String any = "\r\n\0\u00ff,;\"" + "x".repeat(100_000);
    open(any, "b");
    rule("records are binary-safe")
        .did("append a binary record of 100,007 bytes, then b", "close, open")
        .expect(true)
        .got(open().equals(List.of(any, "b")), "both records are intact");
  }

  @Test
  @DisplayName("log truncated anywhere: keeps the complete records")
  void log_cutAnywhere_keepsWhatIsWhole() throws IOException {
    open("alpha", "beta", "gamma");
    byte[] whole = Files.readAllBytes(path);
    List<String> all = List.of("alpha", "beta", "gamma");
    var check = rule("a torn write loses only the incomplete record");
    check.did("append alpha, beta, gamma");
    int last = 0;
    for (int length = 0; length <= whole.length; length++) {
      Files.write(path, Arrays.copyOf(whole, length));
      List<String> found = open();
      boolean isBeginning = found.size() <= 3 && found.equals(all.subList(0, found.size()));
      check
          .did("truncate the file to " + length + " of " + whole.length + " bytes", "open")
          .expectThat("a prefix of the records", Boolean.class, yes -> yes)
          .got(isBeginning, "found " + found);
      check
          .expectThat("no fewer records than with one byte less", Integer.class, fewest(last))
          .measured(found.size(), "records");
      last = found.size();
    }
    check.expect(3, "in the whole file").measured(last, "records");
  }

  private static Predicate<Integer> fewest(int count) {
    return found -> found >= count;
  }

  @Test
  @DisplayName("append, after a torn write: follows the intact records")
  void append_afterATornRecord_standsBehindGoodOnes() throws IOException {
    open("alpha", "beta", "gamma");
    byte[] whole = Files.readAllBytes(path);
    var check = rule("recovery removes a torn record, so that later appends are readable");
    for (int missing = 1; missing <= 5; missing++) {
      Files.write(path, Arrays.copyOf(whole, whole.length - missing));
      open("new");
      check.did("append alpha, beta, gamma", "truncate by " + missing + " bytes");
      check.did("open, append new, close, open").expect(List.of("alpha", "beta", "new"));
      check.got(open());
    }
  }

  @Test
  @DisplayName("corrupt byte: is detected")
  void log_withAWrongByte_givesNothingWrong() throws IOException {
    open("alpha", "beta", "gamma");
    byte[] whole = Files.readAllBytes(path);
    List<String> all = List.of("alpha", "beta", "gamma");
    var check = rule("recovery detects any corrupt byte and stops before that record");
    check.did("append alpha, beta, gamma");
    for (int at = 0; at < whole.length; at++) {
      for (int change : new int[] {1, 0x80, 0xff}) {
        byte[] damaged = whole.clone();
        damaged[at] ^= (byte) change;
        Files.write(path, damaged);
        List<String> found = open();
        check
            .did("change the byte at " + at, "open")
            .expectThat("a prefix that excludes the corrupt record", Boolean.class, yes -> yes)
            .got(found.size() < 3 && found.equals(all.subList(0, found.size())), "found " + found);
      }
    }
  }

  @Test
  void append_afterADamagedRecord_endsTheLog() throws IOException {
    open("alpha", "beta", "gamma");
    byte[] damaged = Files.readAllBytes(path);
    // The last byte of beta, wherever it stands.
    damaged[new String(damaged, ISO_8859_1).indexOf("beta") + 3] ^= 1;
    Files.write(path, damaged);
    open("more");
    rule("records that recovery has discarded never reappear")
        .did("append alpha, beta, gamma", "corrupt beta", "open, append more, close, open")
        .expect(List.of("alpha", "more"), "gamma followed the corrupt record")
        .got(open());
  }

  @Test
  @DisplayName("zero-filled tail: is ignored")
  void zeros_areNoRecords() throws IOException {
    open("alpha");
    byte[] whole = Files.readAllBytes(path);
    Files.write(path, Arrays.copyOf(whole, whole.length + 64));
    rule("a zero-filled tail is not a sequence of empty records")
        .did("append alpha", "add 64 zeros to the file", "open")
        .expect(List.of("alpha"))
        .got(open());
  }

  @Test
  void append_isDurable_beforeItReturns() throws IOException, ReflectiveOperationException {
    var check = rule("append writes its record and then syncs the file, before it returns");
    try (var log = new WriteAheadLog(path, entry -> {})) {
      SyncTrackingChannel channel = SyncTrackingChannel.installIn(log);
      for (String entry : List.of("alpha", "", "beta")) {
        log.append(entry.getBytes(ISO_8859_1));
        check.did("append \"" + entry + "\"");
        check.expect(false).got(channel.hasUnsyncedWrites(), "there are unsynced writes");
      }
      path = Files.copy(path, folder.resolve("after-the-crash"));
    }
    check.did("crash without close", "open").expect(List.of("alpha", "", "beta")).got(open());
  }

  @Test
  void garbage_thatLooksLikeAHugeLength_isDiscarded() throws IOException {
    open("alpha");
    byte[] intact = Files.readAllBytes(path);
    for (String garbage : List.of("7fffffff", "ffffff7f", "80000000", "7fffffffffffffff")) {
      Files.write(path, intact);
      Files.write(path, HexFormat.of().parseHex(garbage.repeat(8)), StandardOpenOption.APPEND);
      var check = rule("a corrupt length may have any value, including one near 2^31");
      check.did("append alpha", "add the bytes " + garbage + " to the file 8 times", "open");
      check.expect(List.of("alpha")).got(open("new"));
      check.did("append new, close, open").expect(List.of("alpha", "new")).got(open());
    }
  }

  @Test
  void corruption_insideALargeRecord_isDetected() throws IOException {
    open("alpha", "x".repeat(100_000));
    byte[] damaged = Files.readAllBytes(path);
    damaged[damaged.length / 2] ^= 1;
    Files.write(path, damaged);
    rule("every byte of a record is verified")
        .did("append alpha and a record of 100,000 bytes", "flip a bit in its middle", "open")
        .expect(1, "only alpha")
        .measured(open().size(), "records");
  }

  @LargeTest
  @Test
  @SeeHint(1)
  void append_syncsOnce_andWritesOnlyItsRecord() throws IOException, ReflectiveOperationException {
    try (var log = new WriteAheadLog(path, _ -> {})) {
      log.append(new byte[100_000]);
      SyncTrackingChannel channel = SyncTrackingChannel.installIn(log);
      log.append(new byte[10]);
      rule("an append writes only its own record, and syncs once")
          .did("append 100,000 bytes", "append 10 bytes")
          .expectThat("at most 1 sync", Integer.class, syncs -> syncs <= 1)
          .measured(channel.syncs(), "syncs");
      rule("an append writes only its own record, and syncs once")
          .did("append 100,000 bytes", "append 10 bytes")
          .expectThat("at most 10,000 bytes", Long.class, bytes -> bytes <= 10_000)
          .measured(channel.writtenBytes(), "bytes written");
    }
  }

  @LargeTest
  @Test
  @Instrumented
  @SeeHint(1)
  void recovery_makesOnePass(@TempDir Path logs) throws IOException {
    long limit = 2 * recoveryCostPerRecord(logs.resolve("short"), 4) + 100;
    rule("recovery makes one pass, so its cost per record does not grow with the log")
        .did("recover 4 records of 1,000 bytes", "recover 32 such records")
        .expectThat("at most " + limit, Long.class, each -> each <= limit)
        .measured(recoveryCostPerRecord(logs.resolve("long"), 32), "operations per record");
  }

  private static long recoveryCostPerRecord(Path file, int records) throws IOException {
    try (var log = new WriteAheadLog(file, _ -> {})) {
      for (int i = 0; i < records; i++) {
        log.append(new byte[1_000]);
      }
    }
    return Operations.of(() -> Unchecked.run(() -> new WriteAheadLog(file, _ -> {}).close()))
        / records;
  }
}
