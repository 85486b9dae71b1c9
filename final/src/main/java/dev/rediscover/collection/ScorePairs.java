package dev.rediscover.collection;

import dev.rediscover.bytes.Numbers;
import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.ScoredMembers.Visitor;

/// The compact layout of a sorted set: a [Listpack] of member, score, member, score …, in order.
///
/// A pair is named by its member's position. A whole score is an entry that spells a whole number,
/// any other its shortest decimal.
///
/// Thread: engine.
final class ScorePairs {
  /// Up to here a whole score is spelled without an exponent.
  private static final double WHOLE_MAX = 0x1p62;

  private ScorePairs() {}

  static int count(Listpack pack) {
    return pack.count() / 2;
  }

  /// The pair of a member, or [Listpack#NOWHERE].
  static int find(Listpack pack, Slice member) {
    return pack.find(member, pack.first(), 1);
  }

  /// The pair behind another, or [Listpack#NOWHERE].
  static int next(Listpack pack, int pair) {
    return pack.next(pack.next(pair));
  }

  /// The pair before another, or [Listpack#NOWHERE].
  static int previous(Listpack pack, int pair) {
    int score = pack.previous(pair);
    return score == Listpack.NOWHERE ? score : pack.previous(score);
  }

  /// The pair of a rank, or [Listpack#NOWHERE] for the rank behind the last.
  static int at(Listpack pack, int rank) {
    int count = count(pack);
    return rank == count
        ? Listpack.NOWHERE
        : pack.at(2 * (3 * rank > 2 * count ? rank - count : rank));
  }

  static double score(Listpack pack, int pair) {
    int at = pack.next(pair);
    return pack.isNumber(at) ? pack.number(at) : ScoreText.parse(pack.get(at, new Slice()));
  }

  /// How many pairs lie before an edge. Skipping a pair costs less than parsing its score, so this is
  /// a binary search, except for a lexicographic edge, by which the pairs may not be ordered.
  static int countBefore(Listpack pack, Edge edge) {
    int count = count(pack);
    int at = pack.first();
    if (count == 0 || !isBefore(pack, at, edge)) {
      return 0;
    }
    if (edge.isScored() && isBefore(pack, at(pack, count - 1), edge)) {
      return count;
    }
    int low = 0;
    for (int high = count; high - low > 1; ) {
      int step = edge.isScored() ? (high - low) / 2 : 1;
      int probe = at;
      for (int i = 0; i < step; i++) {
        probe = next(pack, probe);
      }
      if (isBefore(pack, probe, edge)) {
        low += step;
        at = probe;
      } else {
        high = low + step;
      }
    }
    return low + 1;
  }

  private static boolean isBefore(Listpack pack, int pair, Edge edge) {
    double score = score(pack, pair);
    return edge.needsMember(score)
        ? edge.isBehind(pack.get(pair, new Slice()))
        : edge.isBehind(score);
  }

  /// Adds a pair where it belongs.
  ///
  /// @param member is not in the pack yet, and its bytes aren't either
  static void insert(Listpack pack, Slice member, double score) {
    int at = at(pack, countBefore(pack, Edge.ofPlace().moveTo(score, member)));
    Slice spelled = spell(score);
    if (at == Listpack.NOWHERE) {
      pack.append(member);
      pack.append(spelled);
    } else {
      pack.insert(at, member);
      pack.insertAfter(at, spelled);
    }
  }

  /// Shows the pairs of some ranks, in either order. There must be such pairs.
  ///
  /// @param to the rank behind the last one
  static void range(Listpack pack, int from, int to, boolean backwards, Visitor visitor) {
    Slice member = new Slice();
    int pair = at(pack, backwards ? to - 1 : from);
    for (int rank = from; rank < to; rank++) {
      visitor.member(pack.get(pair, member), score(pack, pair));
      pair = backwards ? previous(pack, pair) : next(pack, pair);
    }
  }

  static boolean isWhole(double score) {
    return Math.abs(score) <= WHOLE_MAX && score == (long) score;
  }

  /// How a score is written. The sign of -0 is lost, as in Redis.
  static Slice spell(double score) {
    if (isWhole(score)) {
      return Slice.of(Numbers.toBytes((long) score));
    }
    if (Double.isInfinite(score)) {
      return Slice.of(score > 0 ? "inf" : "-inf");
    }
    return Slice.of(Double.toString(score));
  }

  /// Whether pairs from elsewhere are what this class keeps: each member has a score, and they are in
  /// order. Whether a member comes twice is not looked at.
  static boolean areOrdered(Listpack pack) {
    if (pack.count() % 2 != 0) {
      return false;
    }
    Slice member = new Slice();
    Slice memberBefore = new Slice();
    double before = Double.NEGATIVE_INFINITY;
    for (int at = pack.first(); at != Listpack.NOWHERE; at = next(pack, at)) {
      if (!pack.isNumber(pack.next(at)) && !ScoreText.isScore(pack.get(pack.next(at), member))) {
        return false;
      }
      double score = score(pack, at);
      pack.get(at, member);
      boolean isFirst = at == pack.first();
      if (!isFirst && (score < before || score == before && memberBefore.compareTo(member) >= 0)) {
        return false;
      }
      before = score;
      memberBefore.set(member);
    }
    return true;
  }

  /// Checks what must always be true; for tests.
  ///
  /// @throws AssertionError if it is not
  static void checkInvariants(Listpack pack) {
    pack.checkInvariants();
    if (!areOrdered(pack)) {
      throw new AssertionError("the pairs are not in order: " + pack);
    }
  }
}
