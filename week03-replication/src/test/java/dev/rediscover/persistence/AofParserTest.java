package dev.rediscover.persistence;

import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.lessons.Show.show;
import static dev.rediscover.persistence.LoggedNode.FILE;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A record is complete, torn or malformed.
@Exercise("3.2")
@SmallTests
@Step(1)
@SeeHint(1)
class AofParserTest {
  private static final String SET = "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$1\r\nv\r\n";
  private static final String ANNOTATION = "#TS:1700000000\r\n";

  /// The results of `parse()` up to the end of the file or its first defect.
  private static List<String> parse(String file, long size) throws IOException {
    var input = new AofInput(FILE, new MemoryFile(file), 0, size);
    var parser = new AofParser(input);
    List<String> results = new ArrayList<>();
    try {
      ParseResult found = parser.parse();
      while ((found == ParseResult.ENTRY || found == ParseResult.ANNOTATION)
          && results.size() < 10) {
        results.add(found + " of " + parser.position);
        input.advance(Math.max(0, parser.position));
        found = parser.parse();
      }
      results.add(String.valueOf(found));
    } catch (DamagedLogException e) {
      results.add("malformed at " + e.offset());
    }
    return results;
  }

  private static void expect(String rule, String file, String... results) throws IOException {
    rule(rule)
        .did("the file " + show(file))
        .expect(List.of(results))
        .got(parse(file, file.length()));
  }

  @Test
  void completeRecords_areParsedOneAtATime() throws IOException {
    expect("an empty file has no record", "", "END");
    expect(
        "each call starts at index 0, and leaves the record's length in position",
        SET + ANNOTATION + "*1\r\n$4\r\nEXEC\r\n",
        "ENTRY of 27",
        "ANNOTATION of 16",
        "ENTRY of 14",
        "END");
  }

  @Test
  void truncatedAtEveryByte_isTorn() throws IOException {
    for (String record : List.of(SET, ANNOTATION, "*2\r\n$10\r\n0123456789\r\n$0\r\n\r\n")) {
      for (int length = 1; length < record.length(); length++) {
        expect("a record without its last byte is torn", record.substring(0, length), "TORN");
      }
    }
  }

  @Test
  void arguments_areBinary_andMayBeEmpty() throws IOException {
    expect(
        "only its length delimits an argument, which may be empty or contain any byte",
        "*3\r\n$0\r\n\r\n$9\r\n#\r\n*1\r\n\0\377\r\n$0\r\n\r\n",
        "ENTRY of 31",
        "END");
    expect(
        "a count may have several digits",
        "*12\r\n" + "$0\r\n\r\n".repeat(12),
        "ENTRY of 77",
        "END");
  }

  @Test
  void wrongFramingByte_isMalformed() throws IOException {
    for (int i = 0; i < SET.length(); i++) {
      if (!Character.isLetter(SET.charAt(i))) {
        String damaged = SET.substring(0, i) + "x" + SET.substring(i + 1);
        expect("every byte outside an argument's content is checked", damaged, "malformed at 0");
      }
    }
    for (String start : List.of("x", "\0", "\r\n", "$1\r\n", "*1\n", "*1\r\n*")) {
      expect(
          "a wrong byte in a header is malformed, even at the end of the file",
          SET + start,
          "ENTRY of 27",
          "malformed at 27");
    }
  }

  @Test
  void invalidNumber_isMalformed() throws IOException {
    String rule = "a number has 1 to MAX_DIGITS digits, no sign, and is at most MAX_NUMBER";
    for (String number : List.of("", "-1", "+1", ":", "1073741825", "4294967297", "00000000001")) {
      expect(rule, "*" + number + "\r\n$1\r\na\r\n", "malformed at 0");
      expect(rule, "*1\r\n$" + number + "\r\na\r\n", "malformed at 0");
    }
    expect(rule, "*1\r\n$\r\n\r\n", "malformed at 0");
    expect("a command has at least one argument", "*0\r\n" + SET, "malformed at 0");
    expect("leading zeros are allowed", "*1\r\n$0000000001\r\na\r\n", "ENTRY of 20", "END");
  }

  @Test
  void declaredSizeBeyondTheFile_isTorn() throws IOException {
    String rule = "a valid number that exceeds the rest of the file means a torn record";
    expect(rule, "*1\r\n$1073741824\r\nab", "TORN");
    expect(rule, "*1073741824\r\n$1\r\na\r\n", "TORN");
  }

  @Test
  void fileAbove2GiB_isParsed() throws IOException {
    rule("available() is a 64-bit number")
        .did("the first command of an AOF of 3 GB")
        .expect("ENTRY of 27")
        .got(parse(SET, 3_000_000_000L).getFirst());
  }

  @LargeTest
  @Test
  void entryLargerThanTheBuffer_isParsed() throws IOException {
    String file = SET + "*1\r\n$700000\r\n" + "v".repeat(700_000) + "\r\n" + SET;
    rule("a command may be larger than the input's buffer")
        .did("SET k v", "an argument of 700,000 bytes", "SET k v")
        .expect(List.of("ENTRY of 27", "ENTRY of 700015", "ENTRY of 27", "END"))
        .got(parse(file, file.length()));
  }
}
