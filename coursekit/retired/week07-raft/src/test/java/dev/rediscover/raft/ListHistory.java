package dev.rediscover.raft;

import dev.rediscover.simulator.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// What clients were told, and whether one node that never fails could have said the same: then it's *linearizable*.
///
/// Lists that only grow make that easy. An answer holds the whole list, so its length is its place in time: whoever
/// asks after an answer of length 5 must see 5 values or more, the same ones in front.
final class ListHistory {
  private record Seen(long at, int length) {}

  private static final class Key {
    /// The longest answer.
    private String list = "";

    /// When longer and longer answers came.
    private final List<Seen> seen = new ArrayList<>();

    private int lengthBefore(long moment) {
      for (int i = seen.size() - 1; i >= 0; i--) {
        if (seen.get(i).at() < moment) {
          return seen.get(i).length();
        }
      }
      return 0;
    }
  }

  private final Map<String, Key> keys = new HashMap<>();
  private Violation broken;

  /// A client was told a list.
  ///
  /// @param value what it appended, or null if it only read
  void answered(long askedAt, long at, String key, String value, String list) {
    Key known = keys.computeIfAbsent(key, _ -> new Key());
    int length = list.isEmpty() ? 0 : (int) list.chars().filter(c -> c == ',').count() + 1;
    String longer = list.length() >= known.list.length() ? list : known.list;
    String shorter = longer.equals(list) ? known.list : list;
    boolean isPrefix =
        longer.equals(shorter) || shorter.isEmpty() || longer.startsWith(shorter + ",");
    int before = known.lengthBefore(askedAt);
    boolean hasOwn = value == null || ("," + list).endsWith("," + value);
    boolean isOnce = value == null || ("," + list + ",").split("," + value + ",", -1).length == 2;
    if (!isPrefix) {
      breaks(String.format(Locale.ROOT, "%s begins with %s", key, shorter), longer);
    } else if (length < before + (value == null ? 0 : 1)) {
      breaks(String.format(Locale.ROOT, "%s has more than %d values by then", key, before), list);
    } else if (!hasOwn || !isOnce) {
      breaks(String.format(Locale.ROOT, "%s has %s once, and last", key, value), list);
    }
    known.list = longer;
    if (known.seen.isEmpty() || length > known.seen.getLast().length()) {
      known.seen.add(new Seen(at, length));
    }
  }

  private void breaks(String expected, String got) {
    broken = broken == null ? new Violation(expected, got) : broken;
  }

  /// What was wrong first, or null.
  Violation broken() {
    return broken;
  }
}
