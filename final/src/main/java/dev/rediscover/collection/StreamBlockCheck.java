package dev.rediscover.collection;

/// Looks whether a [Listpack] from elsewhere has the layout of a [StreamBlock], before anybody walks over it.
///
/// A walk trusts every count that it meets. So each is compared with what is there, and the ids must go up.
///
/// Thread: any.
final class StreamBlockCheck {
  private final Listpack pack;
  private final StreamId base;
  private int at;

  /// The last live entry's id, and how many live entries there were.
  private StreamId before;

  private long liveSeen;

  private StreamBlockCheck(StreamId base, Listpack pack) {
    this.base = base;
    before = base.previous();
    this.pack = pack;
    at = pack.first();
  }

  static boolean isSound(StreamId base, Listpack pack) {
    return new StreamBlockCheck(base, pack).hasSoundPieces();
  }

  private boolean hasSoundPieces() {
    int pieces = pack.count();
    long live = number();
    long deleted = number();
    long shared = number();
    if (live < 0 || deleted < 0 || shared < 0 || shared > pieces || live + deleted > pieces) {
      return false;
    }
    skip(shared);
    if (number() != 0 || live + deleted == 0) {
      return false;
    }
    for (long left = live + deleted; left > 0; left--) {
      if (!hasSoundEntry(shared, pieces)) {
        return false;
      }
    }
    return at == Listpack.NOWHERE && liveSeen == live;
  }

  private boolean hasSoundEntry(long shared, int pieces) {
    long kind = number();
    int millisAt = at;
    boolean hasMillis = isNumber() && next();
    int sequenceAt = at;
    if (kind < 0 || !hasMillis || !isNumber() || !next()) {
      return false;
    }
    if ((kind & StreamBlock.DELETED) == 0) {
      StreamId id =
          new StreamId(
              base.millis() + pack.number(millisAt), base.sequence() + pack.number(sequenceAt));
      if (!id.isAfter(before) && !before.equals(StreamId.MAX)) {
        return false;
      }
      before = id;
      liveSeen++;
    }
    long rest = shared;
    if ((kind & StreamBlock.SAME_FIELDS) == 0) {
      long fields = number();
      if (fields < 0 || fields > pieces) {
        return false;
      }
      skip(2 * fields);
      rest = 2 * fields + 1;
    } else {
      skip(shared);
    }
    return number() == StreamBlock.HEAD_PIECES + rest;
  }

  private boolean isNumber() {
    return at != Listpack.NOWHERE && pack.isNumber(at);
  }

  private boolean next() {
    at = pack.next(at);
    return true;
  }

  /// The number that comes next, or -1 if it's none, or negative.
  private long number() {
    if (!isNumber()) {
      return -1;
    }
    long number = pack.number(at);
    next();
    return Math.max(number, -1);
  }

  private void skip(long pieces) {
    for (long left = pieces; left > 0 && at != Listpack.NOWHERE; left--) {
      next();
    }
  }
}
