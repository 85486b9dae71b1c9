package dev.rediscover.collection;

import dev.rediscover.bytes.Slice;
import org.jspecify.annotations.NullMarked;

/// A Bloom filter that saves the search for a duplicate while a compact collection is loaded.
/// Members that are chosen to collide only cause that search again.
///
/// Thread: engine.
@NullMarked
public final class MemberFilter {
  private final long[] words;

  /// @param members how many will be added
  public MemberFilter(long members) {
    words = new long[Math.clamp(members, 1, 1024)];
  }

  /// Adds a member, and returns true if it is certainly new.
  public boolean add(Slice member) {
    long hash = member.hashCode() * 0x9e3779b97f4a7c15L;
    int word = (int) (((hash >>> 44) * words.length) >>> 20);
    long bits = (1L << (hash >>> 38)) | (1L << (hash >>> 32));
    boolean isNew = (words[word] & bits) != bits;
    words[word] |= bits;
    return isNew;
  }

  /// Returns whether two pairs of a listpack begin with the same bytes.
  static boolean hasDuplicate(Listpack pairs) {
    MemberFilter seen = new MemberFilter(pairs.count() / 2);
    Slice first = new Slice();
    for (int at = pairs.first(); at != Listpack.NOWHERE; at = pairs.next(pairs.next(at))) {
      if (!seen.add(pairs.get(at, first)) && pairs.find(first, pairs.first(), 1) != at) {
        return true;
      }
    }
    return false;
  }
}
