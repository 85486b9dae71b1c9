package dev.rediscover.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.resp.Words;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The AOF's reader holds a large command only once.
final class LargeRecordTest {
  private static final String PING = "*1\r\n$4\r\nPING\r\n";

  @ParameterizedTest
  @CsvSource({"1, 2200000", "2200, 1000"})
  void buffer_isLittleLargerThanTheCommand(int count, int length) throws IOException {
    String argument = "$" + length + "\r\n" + "v".repeat(length) + "\r\n";
    String record = "*" + (count + 1) + "\r\n$3\r\nDEL\r\n" + argument.repeat(count);
    LogReader reader = new LogReader("log", new MemoryFile(PING + record + PING), 0);
    Words words = new Words();
    assertThat(reader.next()).isEqualTo(LogReader.Found.ENTRY);
    assertThat(reader.next()).isEqualTo(LogReader.Found.ENTRY);
    reader.words(words);
    assertThat(words.wordBytes()).isEqualTo(3 + (long) count * length);
    assertThat(words.word(count).array().length).isLessThan(record.length() / 4 * 5);
    assertThat(reader.next()).isEqualTo(LogReader.Found.ENTRY);
    assertThat(reader.is("PING")).isTrue();
    assertThat(reader.entryStart()).isEqualTo(PING.length() + record.length());
  }
}
