package dev.rediscover.persistence;

import dev.rediscover.bytes.Slice;
import dev.rediscover.resp.ProtocolException;
import dev.rediscover.resp.RespLimits;
import dev.rediscover.resp.RespReader;
import dev.rediscover.resp.Words;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/// Reads a log entry by entry, and never takes half of one for a whole one.
///
/// ```
///   file     *2␍␊$6␍␊SELECT␍␊$1␍␊0␍␊ *3␍␊$3␍␊SET␍␊$1␍␊k␍␊$1␍␊v␍␊ *3␍␊$3␍␊SE
///            ^0                      ^23                           ^50
///   next()   ENTRY 0..23             ENTRY 23..50                  TORN at 50
/// ```
///
/// It is stricter than a server is to its clients: a log was written by a program, so whatever is not
/// exactly as a program writes it is damage. Memory grows with what is in the file, never with a
/// length that somebody wrote into it.
///
/// [AofInput] buffers the file, and [AofParser] finds the end of each record.
///
/// Thread: any one at a time.
public final class LogReader {
  /// What [#next()] found.
  public enum Found {
    /// A command.
    ENTRY,
    /// A line that begins with `#`: a comment, for those who understand it.
    NOTE,
    /// The file ends here.
    END,
    /// The file ends in the middle of an entry.
    TORN
  }

  private static final RespLimits LIMITS =
      new RespLimits(64 << 10, Integer.MAX_VALUE, RespLimits.ANY_MAX, RespLimits.ANY_MAX, false);

  private static final byte[] NO_BYTES = new byte[0];

  private final AofInput input;
  private final AofParser records;

  private int nameAt;
  private int nameLength;
  private boolean whole;

  private final RespReader parser = new RespReader(LIMITS);

  /// Hears of the entries' keys, or null.
  private KeyTally tally;

  private final Slice key = new Slice();

  /// @param from where the first entry begins
  public LogReader(String name, DataFile file, long from) throws IOException {
    this(name, file, from, file.size());
  }

  /// @param to where to stop, as if the file ended there
  public LogReader(String name, DataFile file, long from, long to) {
    this.input = new AofInput(name, file, from, to);
    this.records = new AofParser(input);
  }

  /// Lets somebody count the keys.
  void countKeys(KeyTally its) {
    tally = its;
  }

  /// Where the entry begins that [#next()] found, or the end or the tear.
  public long entryStart() {
    return input.offset();
  }

  /// Where it ends or, if it is malformed, [where reading stopped][AofInput#stoppedAt()].
  public long entryEnd() {
    return input.offset() + entryLength();
  }

  /// Goes on to the next entry.
  ///
  /// @throws DamagedLogException if what comes is no beginning of an entry
  public Found next() throws IOException {
    input.advance(whole ? entryLength() : 0);
    nameLength = 0;
    whole = false;
    Found found =
        switch (records.parse()) {
          case ENTRY -> Found.ENTRY;
          case ANNOTATION -> Found.NOTE;
          case END -> Found.END;
          case TORN -> Found.TORN;
        };
    whole = found == Found.ENTRY || found == Found.NOTE;
    if (found != Found.ENTRY) {
      return found;
    }
    findName();
    if (tally != null && !is("SELECT") && findKey()) {
      tally.add(key);
      // The key must not keep a large buffer alive while the next one is allocated.
      key.set(NO_BYTES, 0, 0);
    }
    return Found.ENTRY;
  }

  /// Notes where the first word is: the name of the command.
  private void findName() {
    byte[] window = input.array();
    int start = input.start();
    int line = start;
    int behind = start + entryLength();
    while (line < behind && window[line] != '\n') {
      line++;
    }
    if (line + 1 >= behind) {
      return;
    }
    for (line += 2; isDigit(window[line]); line++) {
      nameLength = 10 * nameLength + window[line] - '0';
    }
    nameAt = line + 2 - start;
  }

  /// Points [#key] at the second word.
  ///
  /// @return whether there is one
  private boolean findKey() {
    byte[] window = input.array();
    int start = input.start();
    int digit = start + nameAt + nameLength + "\r\n$".length();
    int length = 0;
    for (; digit < start + entryLength() && isDigit(window[digit]); digit++) {
      length = 10 * length + window[digit] - '0';
    }
    if (digit >= start + entryLength()) {
      return false;
    }
    key.set(window, digit + "\r\n".length(), length);
    return true;
  }

  private static boolean isDigit(byte b) {
    return b >= '0' && b <= '9';
  }

  /// Whether the entry is this command.
  ///
  /// @param upperCase its name
  public boolean is(String upperCase) {
    return nameLength == upperCase.length()
        && Slice.of(input.array(), input.start() + nameAt, nameLength).equalsIgnoreCase(upperCase);
  }

  /// How many bytes the entry has.
  int entryLength() {
    return whole ? records.position : input.stoppedAt();
  }

  /// The entry's words, valid until the next one is read.
  public void words(Words into) throws DamagedLogException {
    words(into, input.array(), input.start());
  }

  /// The entry's words on a copy of its bytes, valid as long as that stays.
  ///
  /// @param from where the copy begins
  /// @return where it ends
  int words(Words into, byte[] copy, int from) throws DamagedLogException {
    if (copy != input.array()) {
      System.arraycopy(input.array(), input.start(), copy, from, entryLength());
    }
    parser.feed(copy, from, from + entryLength());
    try {
      parser.next(into);
    } catch (ProtocolException e) {
      throw input.malformed(e.getMessage());
    }
    parser.release();
    return from + entryLength();
  }

  /// The note's text.
  public String note() {
    return new String(input.array(), input.start(), entryLength(), StandardCharsets.ISO_8859_1);
  }
}
