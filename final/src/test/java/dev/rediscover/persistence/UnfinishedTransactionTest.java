package dev.rediscover.persistence;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Loads AOFs that have checksum lines inside a transaction.
final class UnfinishedTransactionTest {
  private static final String SET = "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$1\r\nv\r\n";
  private static final String MULTI = "*1\r\n$5\r\nMULTI\r\n";
  private static final String EXEC = "*1\r\n$4\r\nEXEC\r\n";
  private static final String VERIFIED = synced(SET);
  private static final String UNFINISHED = VERIFIED + synced(SET + MULTI + SET) + synced(SET);
  private static final int START = (VERIFIED + SET).length();

  @TempDir private Path folder;

  @Test
  void crashAtAnyByte_dropsOnlyTheTransaction() throws IOException {
    String whole = UNFINISHED + SET + EXEC;
    for (int length = START; length < whole.length(); length++) {
      for (String hole : List.of("", "\0\0\0")) {
        LogEnd end = scan(true, whole.substring(0, length) + hole);
        assertThat(end.end()).as("%d bytes", length).isEqualTo(START);
        assertThat(end.summedTo()).as("%d bytes", length).isEqualTo(VERIFIED.length());
      }
    }
    assertThat(scan(true, whole).isTorn()).isFalse();
  }

  @Test
  void changedByteOfSyncedData_isRefused() {
    for (String log : List.of(UNFINISHED, UNFINISHED + synced(EXEC))) {
      for (int at = 0; at < log.length(); at++) {
        if (log.charAt(at) == '#') {
          at = log.indexOf('\n', at);
          continue;
        }
        String damaged = log.substring(0, at) + '9' + log.substring(at + 1);
        assertThatThrownBy(() -> scan(true, damaged), "byte %d", at)
            .isInstanceOf(DamagedLogException.class);
      }
    }
  }

  @Test
  void transactionIsRefused_withoutLoadTruncated_orBeforeAnotherFile() {
    assertThatThrownBy(() -> scan(false, UNFINISHED)).hasMessageContaining("of a transaction");
    assertThatThrownBy(() -> scan(true, UNFINISHED, SET)).hasMessageContaining("not the last file");
  }

  private LogEnd scan(boolean loadsTruncated, String... files) throws IOException {
    var manifest = new Manifest(null, List.of(), List.of());
    for (String content : files) {
      LogPart part = manifest.nextIncrement("aof");
      Files.writeString(folder.resolve(part.name()), content);
      manifest = manifest.with(part);
    }
    try (var load = new LogLoad(FileDirectory.of(folder), manifest, loadsTruncated)) {
      while (load.open()) {
        load.scan(0);
      }
      return load.end();
    }
  }

  private static String synced(String records) {
    var crc = new CRC32C();
    crc.update(records.getBytes(US_ASCII));
    return records + Sums.line((int) crc.getValue(), records.length());
  }
}
