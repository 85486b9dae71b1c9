package dev.rediscover.net;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.Exercise;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The log of one line.
@Exercise("3.0")
class FirstLogTest {
  private static final String ENTRY = "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$1\r\nv\r\n";

  private final List<FirstLog> opened = new ArrayList<>();

  @TempDir Path folder;

  /// The log stays open until the test ends, because closing it would flush a buffer.
  private NodeLog open(Path path) throws IOException {
    FirstLog log = new FirstLog(path);
    opened.add(log);
    return log;
  }

  @AfterEach
  void closeLogs() throws Exception {
    for (FirstLog log : opened) {
      log.close();
    }
  }

  @Test
  void append_entriesFollowEachOther() throws IOException {
    Path path = folder.resolve("first.aof");
    NodeLog log = open(path);
    log.append(0, Slice.of(ENTRY));
    log.append(0, Slice.of(ENTRY));

    rule("each command is at the end of the file by the time append() returns")
        .did("append SET k v", "append SET k v")
        .expect(ENTRY + ENTRY)
        .got(Files.readString(path));
  }

  @Test
  void append_windowOnALargerArray_onlyItsBytes() throws IOException {
    Path path = folder.resolve("first.aof");
    byte[] around = ("other bytes" + ENTRY + "others").getBytes(StandardCharsets.US_ASCII);
    open(path).append(0, Slice.of(around, 11, ENTRY.length()));

    rule("a Slice is a view of part of an array: only the bytes in its range are written")
        .did(
            "append a slice of "
                + ENTRY.length()
                + " bytes that starts at index 11 of a larger array")
        .expect(ENTRY)
        .got(Files.readString(path));
  }

  @Test
  void append_bytesThatAreNotText_stayAsTheyAre() throws IOException {
    Path path = folder.resolve("first.aof");
    byte[] entry = ENTRY.getBytes(StandardCharsets.US_ASCII);
    entry[entry.length - 3] = (byte) 0xff;
    open(path).append(0, Slice.of(entry));

    rule("values are binary: every byte reaches the file unchanged")
        .did("append SET k with the one-byte value 0xff")
        .expect(new String(entry, StandardCharsets.ISO_8859_1))
        .got(Files.readString(path, StandardCharsets.ISO_8859_1));
  }

  @Test
  void append_fileIsThere_goesOnAtItsEnd() throws IOException {
    Path path = folder.resolve("first.aof");
    open(path).append(0, Slice.of(ENTRY));
    open(path).append(0, Slice.of(ENTRY));

    rule("after a restart, new commands are appended to the existing file")
        .did("append SET k v", "a new FirstLog on the same file", "append SET k v")
        .expect(ENTRY + ENTRY)
        .got(Files.readString(path));
  }

  @Test
  void repeat_keyIsThereAgain() throws IOException {
    Path path = folder.resolve("first.aof");
    open(path).append(0, Slice.of(ENTRY));
    SingleNode node = new SingleNode(() -> 1_700_000_000_000L);
    FirstLog.repeat(path, node);

    rule("replaying the AOF restores the keys")
        .did("append SET k v", "a new server replays the file")
        .expect(1L, "key")
        .got(node.size());
  }
}
