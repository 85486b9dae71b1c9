package dev.rediscover.consensus;

/// What a server does with a read.
public enum ReadWay {
  /// It asks whether it still leads, and answers then: [AgreedLog#confirm()].
  CONFIRM,
  /// It answers at once, from what it has.
  ANSWER,
  /// It sends the client to the leader.
  REDIRECT;

  /// Exercise 8.7: routes a read. A leader always confirms its leadership. A follower answers if
  /// its staleness is within the client's bound, and otherwise redirects.
  ///
  /// @param leads whether this server believes that it leads
  /// @param boundMillis the staleness that the client accepts; negative for a linearizable read
  /// @param ageMillis this replica's staleness: see [AgreedLog#ageMillis()]
  public static ReadWay of(boolean leads, long boundMillis, long ageMillis) {
    throw new UnsupportedOperationException("exercise 8.7: choose how to serve this read");
  }
}
