package dev.rediscover.persistence;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.SmallTests;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// Replies leave in order, and not before what they promise is safe.
///
/// The given [CommitQueue] needs a finished exercise 3.1, so only the reference runs this.
@EnabledIfSystemProperty(named = "user.dir", matches = ".*solutions.week03-replication")
@SmallTests
class CommitQueueTest {
  private final CommitQueue<String> queue = new CommitQueue<>();
  private final List<String> sent = new ArrayList<>();

  @Test
  void release_upToTheSafeOffset() {
    queue.add(120, "a");
    queue.add(120, "b");
    queue.add(185, "c");
    queue.release(120, sent::add);

    rule("release() sends every reply whose offset is less than or equal to the durable offset")
        .did("a and b wait for offset 120, c for 185", "release(120)")
        .expect(List.of("a", "b"))
        .got(sent);
  }

  @Test
  void release_notYet_staysAndLeavesLater() {
    queue.add(120, "a");
    queue.release(119, sent::add);
    final List<String> before = List.copyOf(sent);
    queue.add(120, "read");
    queue.release(200, sent::add);

    rule("a reply whose offset is beyond the durable offset stays in the queue")
        .did("a waits for offset 120", "release(119)")
        .expect(List.of())
        .got(before);
    rule("replies are sent in the order in which they were queued")
        .did("release(200)")
        .expect(List.of("a", "read"))
        .got(sent);
  }

  @Test
  void release_offsetsAbove2GiB() {
    queue.add(2_000_000_000L, "a");
    queue.add(3_000_000_000L, "b");
    queue.add(5_000_000_000L, "c");
    queue.release(1_000_000_000L, sent::add);
    final List<String> early = List.copyOf(sent);
    queue.release(3_000_000_000L, sent::add);

    String did = "a, b and c wait for offsets of 2, 3 and 5 billion";
    rule("offsets are 64-bit numbers").did(did, "release(1 billion)").expect(List.of()).got(early);
    rule("offsets are 64-bit numbers")
        .did(did, "release(3 billion)")
        .expect(List.of("a", "b"))
        .got(sent);
  }

  @Test
  void release_twice_sendsEachReplyOnce() {
    queue.add(50, "a");
    queue.add(77, "b");
    queue.release(50, sent::add);
    queue.release(104, sent::add);

    rule("release() removes the replies that it sends")
        .did("a waits for offset 50, b for 77", "release(50)", "release(104)")
        .expect(List.of("a", "b"))
        .got(sent);
  }
}
