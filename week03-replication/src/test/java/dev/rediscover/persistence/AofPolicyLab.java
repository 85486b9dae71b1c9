package dev.rediscover.persistence;

import java.util.Locale;

/// Prints the batches that each fsync policy starts for two writes, 400 ms apart.
final class AofPolicyLab {
  private static final String ROW = "%-10s%-17s%-17s%s%n";

  private AofPolicyLab() {}

  /// Takes no arguments.
  public static void main(String... arguments) {
    System.out.printf(Locale.ROOT, ROW, "policy", "0 ms: SET", "400 ms: SET", "1000 ms: idle");
    for (FsyncPolicy policy : FsyncPolicy.values()) {
      var committer = new GroupCommitter(new AofBuffer(new LogBuffer()), policy);
      System.out.printf(
          Locale.ROOT, ROW, policy, set(committer, 0), set(committer, 400), poll(committer, 1000));
    }
  }

  private static Flush set(GroupCommitter committer, long nowMillis) {
    committer.buffer.append(0, LoggedNode.entry("SET a 1"));
    return poll(committer, nowMillis);
  }

  private static Flush poll(GroupCommitter committer, long nowMillis) {
    Flush flush = committer.poll(nowMillis, Flush.NONE);
    if (flush != Flush.NONE) {
      committer.buffer.complete(true, flush == Flush.WRITE_AND_FSYNC);
    }
    return flush;
  }
}
