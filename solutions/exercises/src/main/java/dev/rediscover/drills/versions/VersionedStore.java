package dev.rediscover.drills.versions;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A key-value store that can be read at past times. The drill's page specifies each level.
///
/// Thread: one.
@NullMarked
public final class VersionedStore {
  // solution versioned-store begin
  /// Each key's versions by timestamp. An empty value is a tombstone.
  private final Map<String, NavigableMap<Long, Optional<String>>> histories = new HashMap<>();

  private final Map<Integer, Long> snapshotTimes = new HashMap<>();
  private int nextSnapshot;
  private long latestWrite;
  private long oldestReadable = Long.MIN_VALUE;

  // solution versioned-store end

  /// Creates an empty store.
  public VersionedStore() {}

  /// Adds a version.
  ///
  /// @param time positive, and larger than that of every earlier write
  public void put(String key, String value, long time) {
    // exercise versioned-store begin: add a version
    write(key, Optional.of(value), time);
    // exercise versioned-store end
  }

  /// Returns the value that a key had at a time, or null if it had none.
  public @Nullable String get(String key, long time) {
    // exercise versioned-store begin: return the value at that time, or null
    requireReadable(time);
    return valueAt(key, time);
    // exercise versioned-store end
  }

  // The methods below belong to later levels. Do not read on until level 1 passes.

  /// Level 2.
  public boolean delete(String key, long time) {
    // exercise versioned-store begin: see level 2
    boolean existed = valueAt(key, time) != null;
    write(key, Optional.empty(), time);
    return existed;
    // exercise versioned-store end
  }

  /// Level 2.
  public List<String> keys(long time) {
    // exercise versioned-store begin: see level 2
    requireReadable(time);
    return histories.keySet().stream().filter(key -> valueAt(key, time) != null).sorted().toList();
    // exercise versioned-store end
  }

  /// Level 3.
  public int snapshot() {
    // exercise versioned-store begin: see level 3
    snapshotTimes.put(nextSnapshot, latestWrite);
    return nextSnapshot++;
    // exercise versioned-store end
  }

  /// Level 3.
  public @Nullable String read(int snapshot, String key) {
    // exercise versioned-store begin: see level 3
    return valueAt(key, requireOpen(snapshotTimes.get(snapshot)));
    // exercise versioned-store end
  }

  /// Level 3.
  public void release(int snapshot) {
    // exercise versioned-store begin: see level 3
    requireOpen(snapshotTimes.remove(snapshot));
    // exercise versioned-store end
  }

  /// Level 4.
  public int compact(long horizon) {
    // exercise versioned-store begin: see level 4
    oldestReadable = horizon;
    var readTimes = new HashSet<>(snapshotTimes.values());
    readTimes.add(horizon);
    int discarded = 0;
    for (NavigableMap<Long, Optional<String>> history : histories.values()) {
      discarded += prune(history, horizon, readTimes);
    }
    histories.values().removeIf(Map::isEmpty);
    return discarded;
    // exercise versioned-store end
  }

  // solution versioned-store begin
  private void write(String key, Optional<String> value, long time) {
    histories.computeIfAbsent(key, _ -> new TreeMap<>()).put(time, value);
    latestWrite = time;
  }

  private @Nullable String valueAt(String key, long time) {
    NavigableMap<Long, Optional<String>> history = histories.get(key);
    var version = history == null ? null : history.floorEntry(time);
    return version == null ? null : version.getValue().orElse(null);
  }

  private void requireReadable(long time) {
    if (time < oldestReadable) {
      throw new IllegalArgumentException("the history starts at " + oldestReadable);
    }
  }

  private static long requireOpen(@Nullable Long snapshotTime) {
    if (snapshotTime == null) {
      throw new IllegalArgumentException("the snapshot is not open");
    }
    return snapshotTime;
  }

  /// Drops the old versions that no read sees, and returns how many of them were values.
  private static int prune(
      NavigableMap<Long, Optional<String>> history, long horizon, Set<Long> readTimes) {
    var invisible = new HashSet<>(history.headMap(horizon, true).keySet());
    readTimes.forEach(time -> invisible.remove(history.floorKey(time)));
    int values = 0;
    for (long time : invisible) {
      values += Objects.requireNonNull(history.remove(time)).isPresent() ? 1 : 0;
    }
    while (!history.isEmpty() && history.firstEntry().getValue().isEmpty()) {
      history.pollFirstEntry();
    }
    return values;
  }

  // solution versioned-store end
}
