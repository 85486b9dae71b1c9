package dev.rediscover.drills.database;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// An in-memory database of records with named fields. The drill's page specifies each level.
///
/// Thread: one.
@NullMarked
public final class Database {
  // solution memory-database begin
  private static final long NEVER = Long.MAX_VALUE;

  private record Entry(String value, long deadline) {
    boolean isLive(long now) {
      return now < deadline;
    }
  }

  private final LongSupplier clock;
  private Map<String, NavigableMap<String, Entry>> records = new HashMap<>();

  /// The deadlines in a backup count from time 0, so they are the remaining TTLs.
  private final List<Map<String, NavigableMap<String, Entry>>> backups = new ArrayList<>();

  // solution memory-database end

  /// Creates an empty database.
  ///
  /// @param clock the time in milliseconds; monotonic
  public Database(LongSupplier clock) {
    // exercise memory-database begin: create an empty database
    this.clock = clock;
    // exercise memory-database end
  }

  /// Creates or overwrites a field.
  public void set(String key, String field, String value) {
    // exercise memory-database begin: create or overwrite the field
    put(key, field, new Entry(value, NEVER));
    // exercise memory-database end
  }

  /// Returns the value of a field, or null if it does not exist.
  public @Nullable String get(String key, String field) {
    // exercise memory-database begin: return the value or null
    Entry entry = live(key, field, clock.getAsLong());
    return entry == null ? null : entry.value();
    // exercise memory-database end
  }

  /// Removes a field, and returns whether it existed.
  public boolean delete(String key, String field) {
    // exercise memory-database begin: remove the field
    NavigableMap<String, Entry> fields = records.get(key);
    if (fields == null) {
      return false;
    }
    Entry removed = fields.remove(field);
    if (fields.isEmpty()) {
      records.remove(key);
    }
    return removed != null && removed.isLive(clock.getAsLong());
    // exercise memory-database end
  }

  // The methods below belong to later levels. Do not read on until level 1 passes.

  /// Level 2.
  public List<String> scan(String key, String prefix) {
    // exercise memory-database begin: see level 2
    long now = clock.getAsLong();
    var matches = new ArrayList<String>();
    // A stream would first ask the view for its size, which takes O(n) time.
    for (var field : fieldsOf(key).tailMap(prefix).entrySet()) {
      if (!field.getKey().startsWith(prefix)) {
        break;
      }
      if (field.getValue().isLive(now)) {
        matches.add(field.getKey() + "=" + field.getValue().value());
      }
    }
    return matches;
    // exercise memory-database end
  }

  /// Level 2.
  public List<String> find(String field, String value) {
    // exercise memory-database begin: see level 2
    return records.keySet().stream().filter(key -> value.equals(get(key, field))).sorted().toList();
    // exercise memory-database end
  }

  /// Level 3.
  public boolean expire(String key, String field, long millis) {
    // exercise memory-database begin: see level 3
    long now = clock.getAsLong();
    Entry old = live(key, field, now);
    if (old != null) {
      put(key, field, new Entry(old.value(), now + millis));
    }
    return old != null;
    // exercise memory-database end
  }

  /// Level 3.
  public long ttl(String key, String field) {
    // exercise memory-database begin: see level 3
    long now = clock.getAsLong();
    Entry entry = live(key, field, now);
    if (entry == null) {
      return -2;
    }
    return entry.deadline() == NEVER ? -1 : entry.deadline() - now;
    // exercise memory-database end
  }

  /// Level 4.
  public int backup() {
    // exercise memory-database begin: see level 4
    backups.add(shiftedCopy(records, clock.getAsLong(), 0));
    return backups.size() - 1;
    // exercise memory-database end
  }

  /// Level 4.
  public boolean restore(int id) {
    // exercise memory-database begin: see level 4
    if (id < 0 || id >= backups.size()) {
      return false;
    }
    records = shiftedCopy(backups.get(id), 0, clock.getAsLong());
    return true;
    // exercise memory-database end
  }

  // solution memory-database begin
  private NavigableMap<String, Entry> fieldsOf(String key) {
    return records.getOrDefault(key, Collections.emptyNavigableMap());
  }

  private void put(String key, String field, Entry entry) {
    records.computeIfAbsent(key, _ -> new TreeMap<>()).put(field, entry);
  }

  private @Nullable Entry live(String key, String field, long now) {
    Entry entry = fieldsOf(key).get(field);
    return entry != null && entry.isLive(now) ? entry : null;
  }

  /// Copies the fields that are live at time `from`, with the same TTLs at time `to`.
  private static Map<String, NavigableMap<String, Entry>> shiftedCopy(
      Map<String, NavigableMap<String, Entry>> source, long from, long to) {
    var copy = new HashMap<String, NavigableMap<String, Entry>>();
    source.forEach((key, fields) ->
        fields.forEach((field, entry) -> {
          if (entry.isLive(from)) {
            long deadline = entry.deadline() == NEVER ? NEVER : entry.deadline() - from + to;
            copy.computeIfAbsent(key, _ -> new TreeMap<>())
                .put(field, new Entry(entry.value(), deadline));
          }
        }));
    return copy;
  }

  // solution memory-database end
}
