package dev.rediscover.persistence;

import static dev.rediscover.lessons.Check.lookAt;
import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.persistence.LoggedNode.FILE;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/// One small example for each method of recovery, so that the first failure names one method.
@Exercise(value = "3.2", points = 3)
@SmallTests
class RecoveryExamplesTest {
  private static final String SET = "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$1\r\nv\r\n";

  private static AofParser parser(String text) {
    return new AofParser(new AofInput(FILE, new MemoryFile(text), 0, text.length()));
  }

  private static CrashRecovery recovery(String text) throws IOException {
    var file = new MemoryFile(text);
    return new CrashRecovery(new LogReader(FILE, file, 0), new AofIntegrity(FILE, file, 0, false));
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void parse_oneRecord() throws IOException {
    lookAt(
        "AofParser.parse: check for the end of the file first. Otherwise store the length"
            + " of the record in position, where 0 means that it is torn.");
    var check = rule("parse tells a complete command from a torn one and from the end of the file");
    AofParser parser = parser(SET);
    check.did("a file with SET k v").expect(ParseResult.ENTRY).got(parser.parse());
    check.expect(27, "position").got(parser.position);
    check.did("a file with only *3").expect(ParseResult.TORN).got(parser("*3").parse());
    check.did("an empty file").expect(ParseResult.END).got(parser("").parse());
  }

  @Test
  @Step(2)
  @SeeHint(3)
  void scan_twoCommandsAndATornOne() throws IOException {
    lookAt(
        "CrashRecovery.scan: call reader.next() once in each iteration, set validEnd to "
            + "the end of each complete record, and return at a torn one.");
    CrashRecovery recovery = recovery(SET + SET + "*3");
    var check =
        rule("the valid prefix ends after the last complete record")
            .did("two commands of 27 bytes, then *3", "scan()");
    check.expect(CrashRecovery.TORN_RECORD).got(recovery.scan());
    check.expect(54L, "validEnd").got(recovery.validEnd);
  }

  @Test
  @Step(3)
  @SeeHint(4)
  void recover_tornWriteAndCorruption() throws IOException {
    lookAt(
        "CrashRecovery.recover: throw the result of integrity.corruption if there is a "
            + "defect and a checksum line follows validEnd. Otherwise return the reason.");
    rule("a defect at the end of the file is a torn write")
        .did("SET k v, then *3", "recover()")
        .expect(CrashRecovery.TORN_RECORD)
        .got(recovery(SET + "*3").recover());
    rule("a defect before a checksum line is corruption")
        .did("SET k v, an incomplete command, a checksum line", "recover()")
        .expectThrown(DamagedLogException.class)
        .by(() -> recovery(SET + "*1\r\n$90\r\n" + Sums.line(0, 36)).recover());
  }
}
