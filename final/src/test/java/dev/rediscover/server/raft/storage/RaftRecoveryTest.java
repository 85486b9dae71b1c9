package dev.rediscover.server.raft.storage;

import static dev.rediscover.server.testing.RaftHosts.SNAPSHOT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.raft.rpc.CatchUpGuard;
import dev.rediscover.server.testing.CapturedLog;
import dev.rediscover.server.testing.FileTrees;
import dev.rediscover.server.testing.RaftHosts;
import dev.rediscover.server.testing.ServerProcess;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// A member whose Raft folder is damaged or gone recovers, or says what to do.
@Timeout(180)
class RaftRecoveryTest {
  private static final String OPEN_SEGMENT = "log_inprogress_\\d+";
  private static final String VALUE = "v".repeat(4_000);

  /// A stopped group of one: two keys in a snapshot, two in the log after it.
  private static RaftHosts original;

  @TempDir private Path folder;

  @BeforeAll
  static void writeData(@TempDir Path shared) throws IOException {
    try (RaftHosts group = RaftHosts.onLoopback(shared, 1)) {
      group.start(0);
      group.set("a", VALUE);
      group.set("b", VALUE);
      group.snapshot(0);
      group.set("c", VALUE);
      group.set("d", VALUE);
      original = group;
    }
  }

  private RaftHosts copy() throws IOException {
    var copy = new RaftHosts(folder, List.of(original.member(0)));
    FileTrees.copy(original.raftFolder(0), copy.raftFolder(0));
    return copy;
  }

  private static int usedBytes(byte[] bytes) {
    int used = bytes.length;
    while (bytes[used - 1] == 0) {
      used--;
    }
    return used;
  }

  private static void zeroTail(Path segment) throws IOException {
    byte[] bytes = Files.readAllBytes(segment);
    Arrays.fill(bytes, usedBytes(bytes) - 1_500, bytes.length, (byte) 0);
    Files.write(segment, bytes);
  }

  private static void flipMiddle(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[usedBytes(bytes) / 2] ^= 1;
    Files.write(file, bytes);
  }

  /// Damage that a member repairs.
  enum Repairable {
    ZEROED_TAIL(OPEN_SEGMENT),
    CUT_TAIL(OPEN_SEGMENT),
    ZEROED_SEGMENT(OPEN_SEGMENT),
    EMPTY_TERM_FILE("raft-meta"),
    MISSING_TERM_FILE("raft-meta"),
    EMPTY_MEMBER_LIST("raft-meta\\.conf"),
    EMPTY_MD5(SNAPSHOT + "\\.md5"),
    WRONG_MD5(SNAPSHOT + "\\.md5"),
    INTERRUPTED_INSTALLATION("sm");

    private final String file;

    Repairable(String file) {
      this.file = file;
    }

    void applyTo(Path path) throws IOException {
      switch (this) {
        case ZEROED_TAIL -> zeroTail(path);
        case CUT_TAIL -> {
          byte[] bytes = Files.readAllBytes(path);
          Files.write(path, Arrays.copyOf(bytes, usedBytes(bytes) - 1_500));
        }
        case ZEROED_SEGMENT -> Files.write(path, new byte[4_096]);
        case EMPTY_TERM_FILE, EMPTY_MEMBER_LIST, EMPTY_MD5 -> Files.write(path, new byte[0]);
        case MISSING_TERM_FILE -> Files.delete(path);
        case WRONG_MD5 -> Files.writeString(path, "0000" + Files.readString(path).substring(4));
        case INTERRUPTED_INSTALLATION -> Files.move(path, path.resolveSibling("sm.tmp20260101"));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "3, ZEROED_TAIL, EMPTY_TERM_FILE, WRONG_MD5",
    "3, CUT_TAIL, MISSING_TERM_FILE, EMPTY_MEMBER_LIST",
    "2, ZEROED_SEGMENT, EMPTY_MD5, INTERRUPTED_INSTALLATION",
  })
  void repairsDamage(int keysLeft, Repairable first, Repairable second, Repairable third)
      throws IOException {
    try (RaftHosts group = copy()) {
      for (Repairable damage : List.of(first, second, third)) {
        damage.applyTo(group.files(0, damage.file).getFirst());
      }
      markCommitted(group, snapshotIndex(group));
      Path earlier = group.files(0, "current").getFirst().resolveSibling("torn-segment");
      Files.writeString(earlier, "an earlier repair");
      group.start(0);
      group.set("new", "1");
      assertThat(group.ask(0, "DBSIZE")).isEqualTo(":" + (keysLeft + 1) + "\r\n");
      assertThat(group.ask(0, "GET", "b")).contains(VALUE);
      assertThat(group.has(0, "torn-segment")).isTrue();
      assertThat(earlier.resolveSibling("torn-segment.1")).hasContent("an earlier repair");
      Path snapshot = group.files(0, SNAPSHOT).getFirst();
      assertThat(RaftSnapshotCheck.storedMd5(snapshot)).isEqualTo(RaftSnapshotCheck.md5(snapshot));
    }
  }

  private static long snapshotIndex(RaftHosts group) throws IOException {
    String name = group.files(0, SNAPSHOT).getFirst().getFileName().toString();
    return Long.parseLong(name.substring(name.indexOf('_') + 1));
  }

  /// Sets the commit mark, which a running member writes only every 100 ms.
  private static Path markCommitted(RaftHosts group, long index) throws IOException {
    Path mark = CommitMark.file(group.files(0, "current").getFirst().getParent());
    return Files.write(mark, ByteBuffer.allocate(16).putLong(index).putLong(~index).array());
  }

  @ParameterizedTest
  @CsvSource({"torn entry, 3", "no segment, 2", "no files, 0"})
  void groupOfOne_thatLostCommittedEntries_startsOnlyWithoutItsMark(String damage, int keysLeft)
      throws IOException {
    try (RaftHosts group = copy()) {
      Path segment = group.files(0, OPEN_SEGMENT).getFirst();
      long first = Long.parseLong(segment.getFileName().toString().replaceAll("\\D", ""));
      Path mark = markCommitted(group, RaftSegmentScan.of(segment, first).lastIndex());
      switch (damage) {
        case "torn entry" -> zeroTail(segment);
        case "no segment" -> Files.delete(segment);
        default -> {
          FileTrees.delete(segment.getParent());
          FileTrees.delete(mark.resolveSibling("sm"));
        }
      }
      Map<Path, Integer> before = contents(group);
      group.start(0);
      Poll.until(
          "it stops or serves",
          () -> group.server(0).death() != null || group.ask(0, "DBSIZE").startsWith(":"));
      assertThat(group.server(0).death())
          .contains("lost committed entries", "delete " + mark.toRealPath());
      group.stop(0);
      assertThat(contents(group)).isEqualTo(before);

      Files.delete(mark);
      group.start(0);
      group.set("new", "1");
      assertThat(group.ask(0, "DBSIZE")).isEqualTo(":" + (keysLeft + 1) + "\r\n");
    }
  }

  /// Damage that only another copy of the data can repair.
  enum Fatal {
    SNAPSHOT_BIT("does not match its checksum"),
    LOG_BIT("is corrupt at byte"),
    LOG_GAP("neither the snapshot nor the log has the entries"),
    NO_MEMBERS("the list of members");

    private final String message;

    Fatal(String message) {
      this.message = message;
    }

    void applyTo(RaftHosts group) throws IOException {
      Path segment = group.files(0, OPEN_SEGMENT).getFirst();
      switch (this) {
        case SNAPSHOT_BIT -> flipMiddle(group.files(0, SNAPSHOT).getFirst());
        case LOG_BIT -> flipMiddle(segment);
        case LOG_GAP -> Files.move(segment, segment.resolveSibling("log_inprogress_1000"));
        case NO_MEMBERS -> {
          Files.delete(segment);
          Files.writeString(segment.resolveSibling("raft-meta.conf"), "garbage");
        }
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void explainsOtherDamage_andChangesNothing(Fatal damage) throws IOException {
    try (RaftHosts group = copy()) {
      damage.applyTo(group);
      Map<Path, Integer> before = contents(group);
      group.start(0);
      assertThat(group.server(0).awaitDeath())
          .contains(damage.message, "move " + group.raftFolder(0).toRealPath() + " away");
      assertThat(contents(group)).isEqualTo(before);
    }
  }

  private static Map<Path, Integer> contents(RaftHosts group) throws IOException {
    Map<Path, Integer> hashes = new TreeMap<>();
    for (Path file : group.files(0, "log_.*|snapshot.*|raft-meta.*")) {
      hashes.put(file, Arrays.hashCode(Files.readAllBytes(file)));
    }
    return hashes;
  }

  @Test
  void secondServerOnTheFolder_stops_andTheFirstGoesOn() throws IOException {
    try (RaftHosts group = copy();
        RaftHosts second = RaftHosts.onLoopback(folder, 1)) {
      group.start(0);
      group.set("first", "1");
      second.start(0);
      assertThat(second.server(0).awaitDeath()).contains("another server is using");

      String port = "" + second.member(0).port();
      second.stop(0);
      String dir = group.dir(0).toString();
      try (var process =
          ServerProcess.start(
              "--port", port, "--dir", dir, "--raft-members", "127.0.0.1:" + port)) {
        assertThat(process.exitCode()).isNotZero();
        assertThat(process.output()).contains("another server is using");
      }
      group.set("later", "1");
      assertThat(group.ask(0, "DBSIZE")).isEqualTo(":6\r\n");
    }
  }

  @Test
  void wipedFollower_catchesUpFromASyncedSnapshot() throws IOException {
    String[] secret = {"raft-secret", "s3cret", "raft-election-timeout", "2000"};
    try (RaftHosts group = RaftHosts.onLoopback(folder, 3);
        Recording syncs = new Recording()) {
      group.startAll(secret);
      int leader = group.set("k", "v");
      int follower = (leader + 1) % 3;
      // More than one segment, because the open one is never purged.
      for (int i = 0; i < 18; i++) {
        group.set("big", "x".repeat(1 << 20));
      }
      group.set("last", "1");
      syncs.enable("jdk.FileForce").withoutThreshold();
      syncs.start();
      for (int i = 0; i < 3; i++) {
        int member = i;
        group.awaitCaughtUp(member, 3);
        group.snapshot(member);
        Poll.until("the log is compacted", () -> !group.has(member, "log_0-.*"));
      }
      group.wipe(follower);
      group.start(follower, secret);
      group.awaitCaughtUp(follower, 3);

      Path recorded = folder.resolve("syncs.jfr");
      syncs.dump(recorded);
      List<String> synced =
          RecordingFile.readAllEvents(recorded).stream()
              .map(it -> Path.of(it.getString("path")).normalize().toString())
              .toList();
      Path written = group.files(leader, "sm").getFirst();
      Path received = group.files(follower, "sm").getFirst().getParent();
      assertThat(synced)
          .contains(written.resolve("next").toString(), written.toString(), received.toString())
          .anyMatch(path -> path.matches(".*tmp.snapshot-[-0-9a-f]+." + SNAPSHOT))
          .anyMatch(path -> path.matches(".*tmp.snapshot-[-0-9a-f]+"));
    }
  }

  @Test
  void memberThatLostAWrite_doesNotHelpToElectALeaderWithoutIt() throws IOException {
    try (RaftHosts group = RaftHosts.onLoopback(folder, 3)) {
      group.startAll();
      int leader = group.set("first", "1");
      int torn = (leader + 1) % 3;
      int behind = (leader + 2) % 3;
      group.awaitAllCaughtUp(1);
      group.stop(behind);
      group.set("acknowledged", VALUE);
      group.stopAll();
      zeroTail(group.files(torn, OPEN_SEGMENT).getFirst());

      try (var log = new CapturedLog(CatchUpGuard.class)) {
        group.start(torn);
        group.start(behind);
        log.await("is withholding its vote");
      }
      assertThat(group.ask(behind, "SET", "k", "v")).doesNotStartWith("+OK");
      group.start(leader);
      group.set("last", "1");
      group.awaitAllCaughtUp(3);
    }
  }

  @Test
  void groupRestarts_whenEveryLogIsTornOrGone() throws IOException {
    try (RaftHosts group = stoppedAfterALargeWrite()) {
      zeroTail(group.files(0, OPEN_SEGMENT).getFirst());
      zeroTail(group.files(1, OPEN_SEGMENT).getFirst());
      group.wipe(2);
      group.startAll();
      group.set("new", "1");
      group.awaitAllCaughtUp(2);
    }
  }

  /// An election after the write starts a new segment, so such a group is replaced by a new one.
  private RaftHosts stoppedAfterALargeWrite() throws IOException {
    try (RaftHosts group = RaftHosts.onLoopback(Files.createTempDirectory(folder, "group"), 3)) {
      group.startAll();
      group.set("kept", "1");
      group.set("torn", VALUE);
      group.awaitAllCaughtUp(2);
      group.stopAll();
      if (hasValueInOpenSegment(group, 0) && hasValueInOpenSegment(group, 1)) {
        return group;
      }
    }
    return stoppedAfterALargeWrite();
  }

  private static boolean hasValueInOpenSegment(RaftHosts group, int i) throws IOException {
    List<Path> open = group.files(i, OPEN_SEGMENT);
    return !open.isEmpty() && usedBytes(Files.readAllBytes(open.getFirst())) > VALUE.length();
  }
}
