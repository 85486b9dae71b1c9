package dev.rediscover.acl;

import dev.rediscover.acl.Denial.Reason;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;

/// What users were denied, newest first: ACL LOG. The same thing again within a minute is counted, not added.
///
/// Thread: engine.
public final class DenialLog {
  private static final long SAME_MILLIS_MAX = 60_000;

  /// How many entries are looked through for the same thing.
  private static final int LOOKED_AT = 10;

  /// Where a command came from.
  public enum Context {
    TOPLEVEL,
    MULTI,
    LUA;

    /// What ACL LOG calls it.
    public String redisName() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// One denial, or several alike.
  ///
  /// @param object the command, the key or the channel
  /// @param millis when it was last, since 1970
  /// @param client who it was last, in the words of CLIENT LIST
  /// @param id assigned by the log, and never reused
  /// @param createdMillis the time of the first of these denials
  public record Entry(
      long count,
      Reason reason,
      Context context,
      String object,
      String username,
      long millis,
      String client,
      long id,
      long createdMillis) {

    /// A denial that is not in the log yet.
    public Entry(
        long count,
        Reason reason,
        Context context,
        String object,
        String username,
        long millis,
        String client) {
      this(count, reason, context, object, username, millis, client, 0, millis);
    }

    private Entry loggedAs(long total, long entryId, long firstMillis) {
      return new Entry(
          total, reason, context, object, username, millis, client, entryId, firstMillis);
    }

    private boolean isLike(Entry other) {
      return reason == other.reason
          && context == other.context
          && Math.abs(millis - other.millis) <= SAME_MILLIS_MAX
          && object.equals(other.object)
          && username.equals(other.username);
    }
  }

  private final Deque<Entry> entries = new ArrayDeque<>();
  private final long[] totals = new long[Reason.values().length];
  private long nextId;
  private long lengthMax = Long.MAX_VALUE;

  /// Says how many entries are kept from the next one on: `acllog-max-len`.
  public void keep(long entriesMax) {
    lengthMax = entriesMax;
  }

  /// Notes a denial that has just been.
  public void add(Entry entry) {
    Entry known = takeLike(entry);
    totals[entry.reason.ordinal()]++;
    entries.addFirst(
        known == null
            ? entry.loggedAs(entry.count, nextId++, entry.millis)
            : entry.loggedAs(known.count + 1, known.id, known.createdMillis));
    while (entries.size() > lengthMax) {
      entries.removeLast();
    }
  }

  private Entry takeLike(Entry entry) {
    Iterator<Entry> all = entries.iterator();
    for (int i = 0; i < LOOKED_AT && all.hasNext(); i++) {
      Entry each = all.next();
      if (each.isLike(entry)) {
        all.remove();
        return each;
      }
    }
    return null;
  }

  /// The newest entries, newest first.
  public List<Entry> newest(long count) {
    return entries.stream().limit(count).toList();
  }

  /// The number of denials for this reason since the last [#resetStatistics()].
  public long total(Reason reason) {
    return totals[reason.ordinal()];
  }

  public void resetStatistics() {
    Arrays.fill(totals, 0);
  }

  /// Forgets all.
  public void clear() {
    entries.clear();
  }
}
