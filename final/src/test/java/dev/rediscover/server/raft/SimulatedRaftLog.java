package dev.rediscover.server.raft;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.ratis.server.protocol.TermIndex;

/// The committed log of a simulated Raft group, and the data that it must produce.
///
/// The data is a list of writes. A write is the line `id@n`, where `n` is the number of writes
/// that its leader had when it executed it, so a write computed from outdated data is detected.
final class SimulatedRaftLog {
  @SuppressWarnings("ArrayRecordComponent")
  record Entry(TermIndex at, byte[] chunk) {}

  private final List<Entry> entries = new ArrayList<>();
  private final List<String> data = new ArrayList<>();
  private final Map<Long, Integer> sizeAtIndex = new TreeMap<>();

  /// The writes in a batch of single-chunk size.
  static List<String> writesOf(byte[] chunk) {
    int header = EntryChunks.HEADER_BYTES;
    return new String(chunk, header, chunk.length - header, US_ASCII)
        .lines()
        .filter(line -> line.contains("@"))
        .toList();
  }

  /// @param isInItsTerm whether the entry was appended in the term in which it was executed
  void commit(long term, byte[] chunk, boolean isInItsTerm) {
    TermIndex at = TermIndex.valueOf(term, entries.size());
    entries.add(new Entry(at, chunk));
    for (String write : isInItsTerm ? writesOf(chunk) : List.<String>of()) {
      assertThat(write).as("a write is executed on all earlier ones").endsWith("@" + data.size());
      data.add(write);
    }
    sizeAtIndex.put(at.getIndex(), data.size());
  }

  /// Commits a write of another leader.
  void commitForeign(long term) {
    byte[] line = ("other" + entries.size() + "@" + data.size() + "\n").getBytes(US_ASCII);
    var writer = new EntryChunks.Writer();
    writer.write(line, 0, line.length);
    commit(term, writer.take(EntryChunks.authorOf(term), 1).getFirst(), true);
  }

  int size() {
    return entries.size();
  }

  Entry get(int index) {
    return entries.get(index);
  }

  List<String> data() {
    return data;
  }

  List<String> dataAt(long index) {
    return List.copyOf(data.subList(0, sizeAtIndex.get(index)));
  }

  boolean startsWith(List<String> writes) {
    return writes.size() <= data.size() && data.subList(0, writes.size()).equals(writes);
  }
}
