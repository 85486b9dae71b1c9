package dev.rediscover.persistence;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Prints the replies that each fsync releases while clients keep writing under `always`.
final class GroupCommitLab {
  private GroupCommitLab() {}

  /// Takes no arguments.
  public static void main(String... arguments) {
    var buffer = new AofBuffer(new LogBuffer());
    var committer = new GroupCommitter(buffer, FsyncPolicy.ALWAYS);
    CommitQueue<String> replies = new CommitQueue<>();
    set(buffer, replies, List.of("a"));
    // The keys that clients set while each batch is in flight.
    List<List<String>> arrivals = List.of(List.of("b", "c"), List.of("d", "e", "f"), List.of());
    for (List<String> keys : arrivals) {
      buffer.take();
      set(buffer, replies, keys);
      buffer.complete(true, true);
      List<String> sent = new ArrayList<>();
      replies.release(committer.acknowledged(), sent::add);
      System.out.printf(
          Locale.ROOT,
          "fsync: durable %3d of %3d, replies sent %s, waiting %d%n",
          buffer.durable,
          buffer.appended,
          sent,
          replies.size());
    }
  }

  private static void set(AofBuffer buffer, CommitQueue<String> replies, List<String> keys) {
    for (String key : keys) {
      buffer.append(0, LoggedNode.entry("SET " + key + " 1"));
      replies.add(buffer.appended, key);
    }
  }
}
