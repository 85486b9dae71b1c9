package dev.rediscover.server.persistence;

import static dev.rediscover.server.testing.WireText.array;
import static dev.rediscover.server.testing.WireText.bulk;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.ShakyDisk;
import dev.rediscover.simulator.DiskCall;
import dev.rediscover.simulator.DiskFault;
import dev.rediscover.simulator.DiskFaults;
import dev.rediscover.simulator.SimulatedDisk;
import dev.rediscover.simulator.SimulatedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// What start-up does with damage after the last checksum of an AOF.
final class AofRecoveryTest {
  private static final String FILE = "appendonly.aof.1.incr.aof";
  private static final String MANIFEST = "appendonly.aof.manifest";
  private static final String SUMMED = withChecksum(array("SET", "first", "v"));
  private static final String SIDE_FILE = FILE + ".removed-" + SUMMED.length();
  private static final String COMMAND = array("SET", "key", "v".repeat(100));
  private static final String LATER = COMMAND.repeat(12);

  @TempDir private Path folder;
  private final ShakyDisk disk = new ShakyDisk();
  private SimulatedDisk files;

  private static String withChecksum(String text) {
    CRC32C crc = new CRC32C();
    crc.update(text.getBytes(ISO_8859_1));
    String hex = HexFormat.of().toHexDigits((int) crc.getValue());
    return text + "#SUM:" + hex + ":" + text.length() + "\r\n";
  }

  /// Zeros from an offset of the tail up to an offset of the file.
  private static String hole(String tail, int from, int fileOffset) {
    int to = fileOffset - SUMMED.length();
    return tail.substring(0, from) + "\0".repeat(to - from) + tail.substring(to);
  }

  @BeforeEach
  void writeManifest() throws IOException {
    files = disk.disk(folder.resolve("appendonlydir"));
    write(MANIFEST, "file " + FILE + " seq 1 type i\n");
  }

  private void write(String name, String text) throws IOException {
    try (SimulatedFile file = files.openOrCreate(name)) {
      file.truncate(0);
      file.append(text.getBytes(ISO_8859_1));
      file.sync();
    }
    files.syncDirectory();
  }

  private String read(String name) throws IOException {
    return new String(files.bytes(name), ISO_8859_1);
  }

  private RunningServer start(String policy) {
    return new RunningServer("dir", folder.toString(), "appendonly", "yes", "appendfsync", policy)
        .on(disk)
        .begun();
  }

  private void assertStartsWithout(String tail, String policy) throws IOException {
    try (RunningServer server = start(policy)) {
      assertThat(server.ask("KEYS", "*")).isEqualTo("*1\r\n" + bulk("first"));
    }
    // The loader skips a damaged annotation, so that may stay.
    String kept = read(FILE);
    assertThat(kept).startsWith(SUMMED);
    assertThat(kept + read(FILE + ".removed-" + kept.length())).isEqualTo(SUMMED + tail);
  }

  static Stream<Arguments> corruption() {
    return Stream.of(
        Arguments.of("type byte", "+" + LATER.substring(1)),
        Arguments.of("zero byte", "\0" + LATER.substring(1)),
        Arguments.of("zero terminator", COMMAND.replace("v\r\n", "v\r\0") + LATER),
        Arguments.of(
            "last byte of a sector", hole(array("SET", "k", "v".repeat(436)) + LATER, 462, 512)),
        Arguments.of("argument count", COMMAND.replace("*3", "*7") + LATER),
        Arguments.of("length", COMMAND.replace("$100", "$101") + LATER),
        Arguments.of("length beyond the file", COMMAND.replace("$100", "$900") + COMMAND),
        Arguments.of(
            "zeros in a value", array("SET", "k", "\0".repeat(2_000)).replace("$1", "%1") + LATER),
        Arguments.of("transaction", "*1\r\n$5\r\nMULTI\r\n" + COMMAND + "?" + LATER),
        Arguments.of("torn end too", "?" + LATER + "*3\r\n$"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("corruption")
  void corruptionBeforeCommands_stopsAlways_andEverysecKeepsTheBytes(String name, String tail)
      throws IOException {
    write(FILE, SUMMED + tail);
    assertThatThrownBy(() -> start("always").close(), "damaged %s", name)
        .hasMessageContainingAll(
            FILE, "complete commands follow", tail.length() + " bytes", "--appendfsync everysec");
    assertThat(read(FILE)).isEqualTo(SUMMED + tail);
    assertThat(files.list()).containsExactlyInAnyOrder(FILE, MANIFEST);
    assertStartsWithout(tail, "everysec");
  }

  static Stream<String> crashes() {
    String checksum = "#SUM:0123abcd:65536\r\n";
    return Stream.of(
        COMMAND.substring(0, 50),
        COMMAND.substring(0, 50) + "\0".repeat(5_000),
        "*1\r\n$5\r\nMULTI\r\n" + LATER,
        array("SET", "resp", LATER).substring(0, 700),
        COMMAND.replace("$3", "?3"),
        hole(LATER, 0, 512),
        hole(LATER, 50, 1_024),
        hole(LATER, COMMAND.length() - 1, 512),
        hole(checksum + array("SET", "lines", "v\n".repeat(400)) + LATER, 9, 512),
        hole(checksum + LATER, 0, SUMMED.length() + checksum.length()),
        hole(checksum + LATER, checksum.length() - 1, SUMMED.length() + checksum.length()));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("crashes")
  void unsyncedTail_needsNoOperator_andIsKept(String tail) throws IOException {
    write(FILE, SUMMED + tail);
    assertStartsWithout(tail, "always");
  }

  @Test
  void sideFile_isDurableBeforeTheCut_andNeverOverwritten() throws IOException {
    write(FILE, SUMMED + "*3");
    disk.faults((call, _) -> call == DiskCall.TRUNCATE ? DiskFault.ERROR : DiskFault.NONE);
    assertThatThrownBy(() -> start("always").close()).hasCauseInstanceOf(IOException.class);
    assertThat(files.durableBytes(SIDE_FILE)).asString(ISO_8859_1).isEqualTo("*3");

    disk.faults(DiskFaults.NONE);
    write(FILE, SUMMED + "*4");
    start("always").close();
    assertThat(read(SIDE_FILE)).isEqualTo("*3");
    assertThat(read(SIDE_FILE + ".2")).isEqualTo("*4");
  }

  @Test
  void withoutRoomForTheSideFile_nothingChanges() throws IOException {
    write(FILE, SUMMED + "?" + LATER);
    disk.room(folder.resolve("appendonlydir"), 10);
    assertThatThrownBy(() -> start("everysec").close()).hasMessageContaining("Make room");
    assertThat(read(FILE)).isEqualTo(SUMMED + "?" + LATER);
    assertThat(files.list()).containsExactlyInAnyOrder(FILE, MANIFEST);
  }

  @Test
  void withoutManifest_theOldFilesAreKept() throws IOException {
    write(FILE, SUMMED);
    write("appendonly.aof.1.base.rdb", "REDIS");
    files.delete(MANIFEST);
    start("always").close();
    assertThat(read(FILE + ".orphaned")).isEqualTo(SUMMED);
    assertThat(read("appendonly.aof.1.base.rdb.orphaned")).isEqualTo("REDIS");
  }

  @Test
  void failedManifestUpdate_leavesNoTemporaryFile() throws Exception {
    write(FILE, SUMMED);
    try (RunningServer server = start("always")) {
      disk.faults((call, _) -> call == DiskCall.RENAME ? DiskFault.ERROR : DiskFault.NONE);
      server.ask("BGREWRITEAOF");
      server.awaitIdle();
      assertThat(files.list()).noneMatch(name -> name.startsWith("temp-"));
    }
  }
}
