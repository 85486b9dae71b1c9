package dev.rediscover.server.raft.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Comparator.comparingLong;
import static org.apache.ratis.statemachine.impl.SimpleStateMachineStorage.SNAPSHOT_REGEX;

import dev.rediscover.config.WholeFile;
import dev.rediscover.server.raft.storage.RaftSegmentScan.Tail;
import java.io.IOException;
import java.io.StringReader;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Verifies the files of one Raft group before Ratis opens them. It first plans all repairs, so
/// that damage that can't be repaired leaves the files as they are.
///
/// ```
///   current/raft-meta          term and vote
///   current/raft-meta.conf     the members
///   current/log_0-99           a closed segment
///   current/log_inprogress_100 the open segment
///   commit-mark                an index that the log or the snapshot must reach
///   sm/snapshot.3_120[.md5]    a snapshot, named by its last term and index
/// ```
///
/// Thread: one at a time.
@NullMarked
final class RaftRecovery {
  private static final Logger LOG = LoggerFactory.getLogger(RaftRecovery.class);
  private static final Pattern SEGMENT =
      Pattern.compile("log_(?:inprogress_(\\d{1,18})|(\\d{1,18})-(\\d{1,18}))");

  private interface Repair {
    void run() throws IOException;
  }

  /// A segment file; `last` is -1 for the open one.
  private record Segment(Path file, long first, long last) {
    static Segment of(Path file) {
      Matcher name = SEGMENT.matcher(file.getFileName().toString());
      return name.matches() && name.group(1) != null
          ? new Segment(file, Long.parseLong(name.group(1)), -1)
          : new Segment(file, Long.parseLong(name.group(2)), Long.parseLong(name.group(3)));
    }
  }

  private final Path group;
  private final Path current;
  private final List<Repair> repairs = new ArrayList<>();
  private final List<LogEntryProto> configurations = new ArrayList<>();
  private long snapshotIndex = -1;
  private long lastIndex = -1;
  private long lastTerm;
  private boolean losesState;

  private RaftRecovery(Path group) {
    this.group = group;
    this.current = group.resolve("current");
  }

  /// Reads the files and changes none.
  ///
  /// @param isCatchingUp whether the member already knows that its data is incomplete
  /// @param listedMembers the size of the group if the files do not name its members
  /// @throws IOException if they can't be repaired; the message says what to do
  static RaftRecovery plan(Path group, boolean isCatchingUp, int listedMembers) throws IOException {
    var recovery = new RaftRecovery(group);
    recovery.checkSnapshot();
    recovery.checkLog();
    recovery.checkTermAndVote();
    recovery.checkMembers(isCatchingUp);
    recovery.checkCommitMark(listedMembers);
    return recovery;
  }

  /// Whether the repairs drop an entry or a vote that other members may rely on.
  boolean losesState() {
    return losesState;
  }

  boolean hasData() {
    return lastIndex >= 0;
  }

  void run() throws IOException {
    for (Repair repair : repairs) {
      repair.run();
    }
  }

  private void checkSnapshot() throws IOException {
    // To install a snapshot, Ratis renames sm to sm.tmp<time>, and then tmp/<download> to sm.
    Path snapshots = group.resolve("sm");
    List<Path> leftovers = new ArrayList<>(list(group, Pattern.compile("sm\\.tmp.*")));
    Path source =
        Files.exists(snapshots) || leftovers.isEmpty() ? snapshots : leftovers.removeLast();
    leftovers.addAll(list(group.resolve("tmp"), Pattern.compile("snapshot-.*")));
    leftovers.forEach(leftover -> repairs.add(() -> FileUtils.deleteFully(leftover)));

    List<Path> files = new ArrayList<>(list(source, SNAPSHOT_REGEX));
    files.sort(comparingLong(file -> lastEntryOf(file).getIndex()));
    if (!files.isEmpty()) {
      checkNewestSnapshot(files.removeLast());
    }
    // One malformed MD5 file hides all snapshots from Ratis.
    files.stream()
        .filter(older -> RaftSnapshotCheck.storedMd5(older) == null)
        .forEach(older -> repairs.add(() -> Files.delete(older)));
    if (!source.equals(snapshots)) {
      repair(
          "Restoring " + snapshots + " after an interrupted snapshot installation",
          () -> Files.move(source, snapshots));
    } else if (Files.exists(current)) {
      repairs.add(() -> Files.createDirectories(snapshots));
    }
  }

  private void checkNewestSnapshot(Path snapshot) throws IOException {
    MD5Hash md5 = RaftSnapshotCheck.md5(snapshot);
    if (!md5.equals(RaftSnapshotCheck.storedMd5(snapshot))) {
      if (!RaftSnapshotCheck.hasValidCrc(snapshot)) {
        throw damaged("the snapshot " + snapshot + " does not match its checksum");
      }
      repair(
          "Rewriting the damaged MD5 file of " + snapshot + ", whose own checksum is correct",
          () -> MD5FileUtil.saveMD5File(snapshot.toFile(), md5));
    }
    snapshotIndex = lastEntryOf(snapshot).getIndex();
    lastTerm = lastEntryOf(snapshot).getTerm();
  }

  private static TermIndex lastEntryOf(Path snapshot) {
    return SimpleStateMachineStorage.getTermIndexFromSnapshotFile(snapshot.toFile());
  }

  private void checkLog() throws IOException {
    List<Segment> segments =
        list(current, SEGMENT).stream()
            .map(Segment::of)
            .sorted(comparingLong(Segment::first))
            .toList();
    // The segments before this position end in a gap, but the snapshot covers it.
    int obsolete = 0;
    for (int i = 0; i < segments.size(); i++) {
      Segment segment = segments.get(i);
      if (segment.first() != lastIndex + 1) {
        if (segment.first() > snapshotIndex + 1) {
          throw damaged(
              "neither the snapshot nor the log has the entries just before " + segment.file());
        }
        obsolete = i;
      }
      RaftSegmentScan scan = RaftSegmentScan.of(segment.file(), segment.first());
      configurations.addAll(scan.configurations());
      lastIndex = scan.lastIndex();
      lastTerm = Math.max(lastTerm, scan.lastTerm());
      if (scan.tail() == Tail.CLEAN && (segment.last() < 0 || segment.last() == lastIndex)) {
        continue;
      }
      if (segment.last() >= 0 && segment.last() <= snapshotIndex) {
        obsolete = i + 1;
      } else if (i == segments.size() - 1 && scan.tail() != Tail.CORRUPT) {
        truncate(segment, scan);
      } else {
        throw damaged(
            String.format(
                Locale.ROOT,
                "the log segment %s is corrupt at byte %d",
                segment.file(),
                scan.intactBytes()));
      }
    }
    for (Segment segment : lastIndex < snapshotIndex ? segments : segments.subList(0, obsolete)) {
      repairs.add(() -> Files.deleteIfExists(segment.file()));
      repairs.add(() -> Files.deleteIfExists(asOpen(segment)));
    }
    lastIndex = Math.max(lastIndex, snapshotIndex);
  }

  private void checkCommitMark(int listedMembers) throws IOException {
    long committed = CommitMark.read(group);
    if (lastIndex >= committed) {
      return;
    }
    String loss =
        String.format(
            Locale.ROOT,
            "The log in %s has lost committed entries: it ends at index %d, but had reached %d",
            current,
            lastIndex,
            committed);
    int members =
        configurations.stream()
            .max(comparingLong(LogEntryProto::getIndex))
            .map(entry -> entry.getConfigurationEntry().getPeersCount())
            .orElse(listedMembers);
    if (members == 1) {
      throw new IOException(
          loss
              + ". A group of one has no other copy. Restore a backup, or delete "
              + CommitMark.file(group)
              + " to start without those writes");
    }
    losesState = true;
    repair(loss, () -> Files.delete(CommitMark.file(group)));
  }

  private void truncate(Segment segment, RaftSegmentScan scan) {
    losesState = true;
    Path copy = group.resolve("torn-segment");
    repair(
        String.format(
            Locale.ROOT,
            "Removing a torn entry after index %d from %s; the original file is kept as %s",
            scan.lastIndex(),
            segment.file(),
            copy),
        () -> {
          byte[] bytes = Files.readAllBytes(segment.file());
          StandaloneData.moveAside(copy);
          WholeFile.write(copy, bytes);
          Files.move(segment.file(), asOpen(segment));
          // Ratis would take a temporary file next to the segment for another segment.
          try (FileChannel channel = FileChannel.open(asOpen(segment), StandardOpenOption.WRITE)) {
            channel.truncate(scan.intactBytes()).force(true);
          }
          if (scan.lastIndex() < segment.first()) {
            Files.delete(asOpen(segment));
          }
        });
  }

  private Path asOpen(Segment segment) {
    return current.resolve("log_inprogress_" + segment.first());
  }

  private void checkTermAndVote() throws IOException {
    Path file = current.resolve("raft-meta");
    boolean isUnused = !hasData() && list(current, Pattern.compile(".*")).isEmpty();
    if (isUnused || (Files.exists(file) && isTermAndVote(Files.readString(file, ISO_8859_1)))) {
      return;
    }
    losesState = true;
    repair(
        String.format(
            Locale.ROOT,
            "Rebuilding the damaged file %s with term %d from the log",
            file,
            lastTerm),
        () -> {
          Files.createDirectories(current);
          WholeFile.write(file, ("term=" + lastTerm + "\nvotedFor=\n").getBytes(ISO_8859_1));
        });
  }

  private boolean isTermAndVote(String text) throws IOException {
    try {
      Properties fields = new Properties();
      fields.load(new StringReader(text));
      return text.endsWith("\n")
          && fields.containsKey("votedFor")
          && Long.parseLong(fields.getProperty("term", "")) >= lastTerm;
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  private void checkMembers(boolean isCatchingUp) throws IOException {
    Path file = current.resolve("raft-meta.conf");
    boolean exists = Files.exists(file);
    if (exists && addConfiguration(Files.readAllBytes(file))) {
      return;
    }
    if (configurations.isEmpty() && hasData() && !isCatchingUp) {
      throw damaged("the list of members in " + file + " is missing or corrupt");
    }
    // Ratis writes the file again when it applies such an entry, but only after the snapshot.
    List<LogEntryProto> applied =
        configurations.stream().filter(entry -> entry.getIndex() <= snapshotIndex).toList();
    if (!applied.isEmpty()) {
      repair(
          "Rebuilding the damaged file " + file + " from the log",
          () -> WholeFile.write(file, applied.getLast().toByteArray()));
    } else if (exists) {
      repair("Removing the damaged file " + file, () -> Files.delete(file));
    }
  }

  /// Returns false unless the bytes are an entry that names members.
  private boolean addConfiguration(byte[] bytes) {
    try {
      LogEntryProto entry = LogEntryProto.parseFrom(bytes);
      return entry.getConfigurationEntry().getPeersCount() > 0 && configurations.add(entry);
    } catch (IOException _) {
      return false;
    }
  }

  private void repair(String description, Repair repair) {
    repairs.add(() -> {
      LOG.warn("{}", description);
      repair.run();
    });
  }

  private IOException damaged(String what) {
    return new IOException(
        String.format(
            Locale.ROOT,
            "%s. If the other members have a leader, move %s away and start this member again: it"
                + " then copies all data from the leader. Otherwise restore a backup (see"
                + " docs/raft-operations.md)",
            what,
            group.getParent()));
  }

  private static List<Path> list(Path directory, Pattern name) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> all = Files.list(directory)) {
      return all.filter(path -> name.matcher(path.getFileName().toString()).matches())
          .sorted()
          .toList();
    }
  }
}
