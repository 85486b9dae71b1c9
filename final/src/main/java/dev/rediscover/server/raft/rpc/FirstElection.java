package dev.rediscover.server.raft.rpc;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Starts a new group's first election as soon as all members can vote, without waiting for an
/// election timeout.
///
/// A wiped member looks like a new one, so a majority is not enough: every member must confirm that
/// it has no log and no term. Otherwise nothing happens, and the election timers run as usual.
///
/// Thread: any.
@NullMarked
final class FirstElection {
  static final long RETRY_MILLIS = 25;
  private static final int ATTEMPTS = 100;

  /// Whether a member would vote in the first election of a new group.
  enum Answer {
    YES,
    NO,
    NOT_YET
  }

  private final long retryMillis;
  private final List<Thread> threads = new CopyOnWriteArrayList<>();
  private volatile boolean isCancelled;

  FirstElection(long retryMillis) {
    this.retryMillis = retryMillis;
  }

  /// Asks all members in parallel, because [CatchUpGuard] holds a reply until the others arrive.
  void start(List<Supplier<Answer>> members, Runnable campaign) {
    var missing = new AtomicInteger(members.size());
    for (Supplier<Answer> member : members) {
      Runnable ask =
          () -> {
            if (!agrees(member)) {
              isCancelled = true;
            } else if (missing.decrementAndGet() == 0) {
              campaign.run();
            }
          };
      threads.add(Thread.ofPlatform().daemon().name("raft-first-election").start(ask));
    }
  }

  /// A member that has agreed is not asked again, because that would restart its election timer.
  private boolean agrees(Supplier<Answer> member) {
    try {
      for (int i = 0; i < ATTEMPTS && !isCancelled; i++) {
        Answer answer = member.get();
        if (answer != Answer.NOT_YET) {
          return answer == Answer.YES;
        }
        Thread.sleep(retryMillis);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return false;
  }

  /// Waits until no member is being asked any more.
  void awaitEnd() {
    try {
      for (Thread thread : threads) {
        thread.join();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
