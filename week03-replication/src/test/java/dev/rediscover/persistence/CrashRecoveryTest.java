package dev.rediscover.persistence;

import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.lessons.Show.show;
import static dev.rediscover.persistence.CrashRecovery.TORN_RECORD;
import static dev.rediscover.persistence.CrashRecovery.UNFINISHED_TRANSACTION;
import static dev.rediscover.persistence.LoggedNode.FILE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import dev.rediscover.simulator.DiskCall;
import dev.rediscover.simulator.DiskFault;
import dev.rediscover.simulator.DiskFaults;
import dev.rediscover.simulator.SimulatedDisk;
import java.io.IOException;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/// Recovery keeps the valid prefix, drops a torn write, and rejects corruption.
@Exercise("3.2")
@SmallTests
class CrashRecoveryTest {
  private static final String SET = "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$1\r\nv\r\n";
  private static final String MULTI = "*1\r\n$5\r\nMULTI\r\n";
  private static final String EXEC = "*1\r\n$4\r\nEXEC\r\n";
  private static final String ANNOTATION = "#TS:1700000000\r\n";
  private static final String MISMATCH = "a byte has changed";

  private static String scan(DataFile file, long from) throws IOException {
    var integrity = new AofIntegrity(FILE, file, from, false);
    var recovery = new CrashRecovery(new LogReader(FILE, file, from), integrity);
    String outcome;
    try {
      outcome = recovery.scan();
    } catch (DamagedLogException e) {
      outcome = "throws " + e.what();
    }
    return "valid up to " + recovery.validEnd + ": " + outcome;
  }

  private static void expectScanned(String rule, String valid, String rest, String outcome)
      throws IOException {
    rule(rule)
        .did("scan of the file " + show(valid + rest))
        .expect("valid up to " + valid.length() + ": " + outcome)
        .got(scan(new MemoryFile(valid + rest), 0));
  }

  private static String recover(DataFile file, long from, boolean checksums) throws IOException {
    var integrity = new AofIntegrity(FILE, file, from, checksums);
    var recovery = new CrashRecovery(new LogReader(FILE, file, from), integrity);
    try {
      String reason = recovery.recover();
      return "valid up to " + recovery.validEnd + ": " + reason;
    } catch (DamagedLogException e) {
      return "corrupt at " + e.offset() + ": " + e.what();
    }
  }

  private static void expectKept(String rule, String valid, String rest, String reason)
      throws IOException {
    expect(rule, valid + rest, "valid up to " + valid.length() + ": " + reason);
  }

  private static void expectCorrupt(String rule, String valid, String rest, String reason)
      throws IOException {
    expect(rule, valid + rest, "corrupt at " + valid.length() + ": " + reason);
  }

  private static void expect(String rule, String file, String outcome) throws IOException {
    rule(rule)
        .did("the file " + show(file))
        .expect(outcome)
        .got(recover(new MemoryFile(file), 0, false));
  }

  private static String checksummed(String records) {
    var crc = new CRC32C();
    crc.update(records.getBytes(ISO_8859_1));
    return records + Sums.line((int) crc.getValue(), records.length());
  }

  /// The parser's own words for a malformed record.
  private static String reasonFor(String record) throws IOException {
    try {
      return "an exception instead of " + new LogReader(FILE, new MemoryFile(record), 0).next();
    } catch (DamagedLogException e) {
      return e.what();
    }
  }

  @Test
  @Step(2)
  @SeeHint(3)
  void intactFile_isKeptEntirely() throws IOException {
    for (String file : List.of("", SET, ANNOTATION + SET + ANNOTATION, checksummed(SET) + SET)) {
      expectScanned("complete commands and annotations are valid", file, "", null);
    }
  }

  @Test
  @Step(2)
  @SeeHint(3)
  void tornRecord_isDropped() throws IOException {
    for (String valid : List.of("", SET, checksummed(SET), checksummed(SET) + SET)) {
      for (String torn : List.of("*", SET.substring(0, 26), "#SUM:01")) {
        expectScanned("the valid prefix ends before a torn record", valid, torn, TORN_RECORD);
      }
    }
  }

  @Test
  @Step(2)
  @SeeHint(2)
  void completeTransaction_isKept() throws IOException {
    String rule = "EXEC adds its whole transaction to the valid prefix";
    expectScanned(rule, MULTI + SET + EXEC, "", null);
    expectScanned(
        rule, MULTI + EXEC + checksummed(MULTI + ANNOTATION + SET + EXEC) + SET, "", null);
    expectScanned("an EXEC without a MULTI is an ordinary command", EXEC + SET, "", null);
  }

  @Test
  @Step(2)
  @SeeHint(2)
  void unfinishedTransaction_isDropped() throws IOException {
    for (String valid : List.of("", SET, MULTI + SET + EXEC, checksummed(SET))) {
      for (String rest : List.of(MULTI, MULTI + SET, MULTI + SET + ANNOTATION)) {
        expectScanned(
            "without an EXEC, the valid prefix ends before the MULTI",
            valid,
            rest,
            UNFINISHED_TRANSACTION);
      }
    }
    expectScanned(
        "a torn record is reported as such, even inside a transaction",
        SET,
        MULTI + SET + EXEC.substring(0, 13),
        TORN_RECORD);
  }

  @Test
  @Step(2)
  @SeeHint(3)
  void scan_startsAtAnyOffset() throws IOException {
    for (String valid : List.of("", SET)) {
      rule("validEnd is a 64-bit file offset that starts at the first record")
          .did("from offset " + LargeFile.START + ", the file is " + show(valid + "*3"))
          .expect("valid up to " + (LargeFile.START + valid.length()) + ": " + TORN_RECORD)
          .got(scan(new LargeFile(valid + "*3"), LargeFile.START));
    }
  }

  @Test
  @Step(2)
  @SeeHint(3)
  void scan_malformedRecord_throwsAndKeepsItsProgress() throws IOException {
    for (String rest : List.of("x", MULTI + SET + "x" + EXEC)) {
      expectScanned(
          "validEnd is up to date when an exception propagates",
          SET + ANNOTATION,
          rest,
          "throws " + reasonFor("x"));
    }
  }

  @Test
  @Step(2)
  @SeeHint(3)
  void scan_verifiesEveryChecksum() throws IOException {
    String rule = "an annotation is verified before it counts, even inside a transaction";
    String line = checksummed(SET).substring(SET.length());
    String changed = SET.replace('v', 'w');
    expectScanned(rule, changed, line, "throws " + MISMATCH);
    expectScanned(rule, checksummed(SET), MULTI + changed + line + EXEC, "throws " + MISMATCH);
  }

  @Test
  @Step(3)
  @SeeHint(4)
  void recover_intactFileOrTornWrite_returnsTheResultOfTheScan() throws IOException {
    String rule = "without corruption, recover returns the result of the scan";
    for (String valid : List.of("", SET, checksummed(SET), checksummed(SET) + SET)) {
      expectKept(rule, valid, "", null);
      expectKept(rule, valid, "*3", TORN_RECORD);
      expectKept(rule, valid, "#SUM:01", TORN_RECORD);
      expectKept(rule, valid, MULTI + SET, UNFINISHED_TRANSACTION);
    }
  }

  @Test
  @Step(3)
  @SeeHint(4)
  void recover_offsetsHave64Bits() throws IOException {
    rule("the offset of a defect is a 64-bit number")
        .did("from offset " + LargeFile.START + ", the file is " + show(SET + "x"))
        .expect("corrupt at " + (LargeFile.START + SET.length()) + ": " + reasonFor("x"))
        .got(recover(new LargeFile(SET + "x"), LargeFile.START, false));
  }

  @Test
  @Step(3)
  @SeeHint(4)
  void checksumMismatch_isCorruptionFromItsFirstByte() throws IOException {
    String rule = "every checksum is verified, and a mismatch invalidates all bytes that it covers";
    String changed = checksummed(SET + SET).replace('v', 'w');
    expectCorrupt(rule, "", changed, MISMATCH);
    expectCorrupt(rule, checksummed(SET), changed + SET, MISMATCH);
    expectCorrupt(rule, SET, MULTI + changed + EXEC, MISMATCH);
  }

  @Test
  @Step(3)
  @SeeHint(4)
  void defectBeforeAChecksum_isCorruption() throws IOException {
    String rule = "any defect is corruption if a checksum line follows the valid prefix";
    for (String valid : List.of(SET, checksummed(SET))) {
      expectCorrupt(rule, valid, checksummed("*1\r\n$90\r\n0123456789\r\n"), TORN_RECORD);
      expectCorrupt(rule, valid, checksummed("x" + SET), reasonFor("x"));
      expectCorrupt(rule, valid, checksummed(MULTI + SET), UNFINISHED_TRANSACTION);
    }
  }

  @Test
  @Step(3)
  @SeeHint(4)
  void malformedRecord_withoutChecksums_isCorruption() throws IOException {
    String rule =
        "without checksums, a malformed record is corruption unless only zeros are dropped";
    expectCorrupt(rule, SET, "x" + SET, reasonFor("x"));
    expectCorrupt(rule, ANNOTATION + SET, "x", reasonFor("x"));
    expectCorrupt(rule, SET, "\0\0" + SET, reasonFor("\0"));
    expectCorrupt(rule, SET, MULTI + "\0\0", reasonFor("\0"));
    expectKept(rule, SET, "\0\0\0\0", reasonFor("\0"));
  }

  @Test
  @Step(3)
  @SeeHint(4)
  void malformedRecord_afterTheLastChecksum_isDropped() throws IOException {
    String rule = "in an AOF with checksums, a defect after the last one is a torn write";
    expectKept(rule, checksummed(SET) + SET, "x" + SET, reasonFor("x"));
    expectKept(rule, checksummed(SET), MULTI + SET + "x" + EXEC, reasonFor("x"));
    rule(rule)
        .did("an earlier file has checksums", "this file is " + show(SET + "x"))
        .expect("valid up to 27: " + reasonFor("x"))
        .got(recover(new MemoryFile(SET + "x"), 0, true));
  }

  private static DataFile unreadableFile() throws IOException {
    SimulatedDisk disk = LoggedNode.holding(SET.getBytes(ISO_8859_1), SET.length());
    DataFile file = new SimulatedDirectory(disk).open(FILE);
    disk.faults(DiskFaults.once(DiskCall.READ, 1, DiskFault.ERROR));
    return file;
  }

  @Test
  @Step(2)
  @SeeHint(3)
  void scan_readError_propagates() throws IOException {
    DataFile file = unreadableFile();
    rule("scan catches no exception")
        .did("the first read of an intact file fails")
        .expectThrown(IOException.class)
        .by(() -> scan(file, 0));
  }

  @Test
  @Step(3)
  @SeeHint(4)
  void readError_isNoDefectOfTheFile() throws IOException {
    DataFile file = unreadableFile();
    rule("a read error propagates, because it says nothing about the file's content")
        .did("the first read of an intact file fails")
        .expectThrown(IOException.class)
        .by(() -> recover(file, 0, true));
  }
}
