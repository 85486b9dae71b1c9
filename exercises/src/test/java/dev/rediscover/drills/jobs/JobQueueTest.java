package dev.rediscover.drills.jobs;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.drills.cost.Growth;
import dev.rediscover.drills.cost.Instrumented;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.AfterFailureMode;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// Workers who succeed, fail and vanish, under a clock that the test moves.
@Exercise(value = "job-queue", points = 3)
@SmallTests
class JobQueueTest {
  private long now = 1_700_000_000_000L;

  /// Three tries, a pause of 100 ms, a lease of 1,000 ms.
  private final JobQueue queue = new JobQueue(3, 100, 1_000, () -> now);

  private static String work(JobQueue.Task task) {
    return task == null ? null : task.work();
  }

  @Test
  void take_givesEachJobOnce_inOrder() {
    queue.add("a");
    queue.add("b");
    queue.add("c");
    var check = rule("each job is leased to one worker at a time, oldest first").did("add a, b, c");
    check.did("take").expect("a").got(work(queue.take()));
    check.did("take").expect("b").got(work(queue.take()));
    check.did("take").expect("c").got(work(queue.take()));
    check.did("take").expect(null, "all jobs are leased").got(work(queue.take()));
  }

  @Test
  @DisplayName("done: removes the job for good")
  void done_isOver() {
    queue.add("a");
    JobQueue.Task task = queue.take();
    var check =
        rule("a job can be acknowledged once, and is never delivered again").did("add a", "take");
    check.did("done").expect(true, "the lease is valid").got(queue.done(task.ticket()));
    check.did("done").expect(false, "the ticket is already used").got(queue.done(task.ticket()));
    now += 100_000;
    check.did("clock +100 s", "take").expect(null).got(work(queue.take()));
    check.expect(List.of(), "the dead-letter queue").got(queue.givenUp());
  }

  @Test
  @DisplayName("failed: is retried after a backoff")
  void failed_comesBackAfterAPause_thatDoubles() {
    queue.add("a");
    var check = rule("a failed job is retried after a backoff that doubles with each failure");
    check.did("a backoff of 100 ms", "add a", "take", "it fails");
    queue.failed(queue.take().ticket());
    now += 99;
    check.did("clock +99 ms", "take").expect(null).got(work(queue.take()));
    now += 1;
    JobQueue.Task again = queue.take();
    check.did("clock +1 ms", "take").expect("a").got(work(again));
    queue.failed(again.ticket());
    now += 199;
    check.did("it fails", "clock +199 ms", "take").expect(null).got(work(queue.take()));
    now += 1;
    check.did("clock +1 ms", "take").expect("a").got(work(queue.take()));
  }

  @Test
  void failed_countsOnlyDuringTheLease() {
    queue.add("a");
    var check = rule("a failure report is accepted only during the lease");
    check.did("a lease of 1,000 ms", "add a", "take", "it fails");
    check.expect(true).got(queue.failed(queue.take().ticket()));
    now += 100;
    long ticket = queue.take().ticket();
    now += 1_000;
    check.did("clock +100 ms", "take", "clock +1,000 ms", "it fails");
    check.expect(false, "the lease has expired").got(queue.failed(ticket));
  }

  @Test
  @DisplayName("backoff: does not block other jobs")
  void failed_keepsNobodyElseWaiting() {
    queue.add("a");
    queue.add("b");
    queue.failed(queue.take().ticket());
    rule("a job in backoff does not block other jobs")
        .did("add a, b", "take a, it fails", "take")
        .expect("b")
        .got(work(queue.take()));
  }

  @Test
  void failed_tooOften_isGivenUp() {
    queue.add("a");
    queue.add("b");
    var check = rule("a job whose last attempt fails is dead-lettered and never delivered again");
    check.did("3 tries", "add a, b", "each fails 3 times");
    for (int i = 0; i < 6; i++) {
      queue.failed(queue.take().ticket());
      now += 500;
    }
    check.expect(List.of("a", "b"), "the dead-letter queue").got(queue.givenUp());
    now += 100_000;
    check.did("clock +100 s", "take").expect(null).got(work(queue.take()));
  }

  @Test
  @DisplayName("expired lease: the job is retried")
  void worker_whoVanishes_losesHisJob() {
    queue.add("a");
    JobQueue.Task lost = queue.take();
    var check =
        rule("an expired lease counts as a failure at its expiry time and voids the ticket");
    check.did("a lease of 1,000 ms, a backoff of 100 ms", "add a", "take");
    now += 1_099;
    check
        .did("clock +1,099 ms", "take")
        .expect(null, "the job is in backoff")
        .got(work(queue.take()));
    now += 1;
    JobQueue.Task again = queue.take();
    check.did("clock +1 ms", "take").expect("a").got(work(again));
    check.did("the first worker calls done").expect(false, "its lease has expired");
    check.got(queue.done(lost.ticket()));
    check.did("the first worker calls failed").expect(false).got(queue.failed(lost.ticket()));
    check.did("the second worker calls done").expect(true).got(queue.done(again.ticket()));
  }

  @Test
  @DisplayName("repeatedly expired leases: the job is dead-lettered")
  void workers_whoAlwaysVanish_endIt() {
    queue.add("a");
    var check = rule("expired leases count towards the maximum number of attempts");
    for (int i = 0; i < 3; i++) {
      check.did("take").expect("a").got(work(queue.take()));
      now += 2_000;
    }
    check.expect(List.of("a"), "the dead-letter queue").got(queue.givenUp());
  }

  @Test
  void done_atTheEndOfTheLease_isTooLate() {
    queue.add("a");
    queue.add("b");
    JobQueue.Task first = queue.take();
    JobQueue.Task second = queue.take();
    var check = rule("a lease of 1,000 ms has expired after exactly 1,000 ms");
    now += 999;
    check.did("add a, b", "take both", "clock +999 ms", "a is done");
    check.expect(true).got(queue.done(first.ticket()));
    now += 1;
    check.did("clock +1 ms", "b is done").expect(false).got(queue.done(second.ticket()));
  }

  @Test
  void ticket_thatIsUsedOrUnknown_hasNoEffect() {
    queue.add("a");
    long ticket = queue.take().ticket();
    var check = rule("a ticket is valid for one report, and a rejected report has no effect");
    check.did("3 tries, a backoff of 100 ms", "add a", "take");
    check.did("done with an unknown ticket").expect(false).got(queue.done(ticket + 1_000));
    check.did("failed with an unknown ticket").expect(false).got(queue.failed(ticket + 1_000));
    check.did("failed").expect(true).got(queue.failed(ticket));
    check.did("failed again").expect(false).got(queue.failed(ticket));
    check.did("done with the same ticket").expect(false).got(queue.done(ticket));
    now += 100;
    check.did("clock +100 ms", "take").expect("a").got(work(queue.take()));
    check.did("take").expect(null).got(work(queue.take()));
  }

  @Test
  @DisplayName("backoff: keeps doubling past 2^31 ms")
  void backoff_keepsDoubling_past2To31() {
    long lease = 1L << 32;
    var slow = new JobQueue(20, 10_000, lease, () -> now);
    slow.add("a");
    var check = rule("the backoff doubles with every failure, and times may exceed 2^31 ms");
    check.did("20 tries, a backoff of 10,000 ms, a lease of 2^32 ms", "add a");
    for (int failures = 0; failures < 19; failures++) {
      JobQueue.Task task = slow.take();
      check.did("take").expect("a").got(work(task));
      now += lease - 1;
      check.did("it fails 1 ms before the lease expires").expect(true);
      check.got(slow.failed(task.ticket()));
      long backoff = 10_000L << failures;
      now += backoff - 1;
      check.did("clock +" + (backoff - 1) + " ms", "take").expect(null).got(work(slow.take()));
      now += 1;
      check.did("clock +1 ms");
    }
    check.did("take").expect("a").got(work(slow.take()));
  }

  @Test
  void lease_startsAtTake() {
    queue.add("a");
    now += 5_000;
    JobQueue.Task task = queue.take();
    now += 999;
    rule("a lease starts when the job is taken")
        .did("a lease of 1,000 ms", "add a", "clock +5,000 ms", "take", "clock +999 ms", "done")
        .expect(true)
        .got(queue.done(task.ticket()));
  }

  @Test
  void leases_thatExpireTogether_areAllNoticed() {
    var once = new JobQueue(1, 100, 1_000, () -> now);
    var tickets = new ArrayList<Long>();
    for (String work : List.of("a", "b", "c", "d")) {
      once.add(work);
      tickets.add(once.take().ticket());
      now += 1;
    }
    once.done(tickets.get(1));
    now += 1_000;
    rule("every expired lease is a failure, in order of expiry")
        .did("1 try", "add and take a, b, c, d, 1 ms apart", "b is done", "clock +1,000 ms")
        .expect(List.of("a", "c", "d"), "the dead-letter queue")
        .got(once.givenUp());
  }

  @Test
  void take_prefersTheJobThatWasReadyFirst() {
    queue.add("a");
    queue.failed(queue.take().ticket());
    now += 50;
    queue.add("b");
    now += 100;
    queue.add("c");
    var check = rule("retries and new jobs are delivered in the order in which they became ready");
    check.did("a fails at 0 ms and is ready at 100 ms", "add b at 50 ms", "add c at 150 ms");
    for (String work : List.of("b", "a", "c")) {
      check.did("take").expect(work).got(work(queue.take()));
    }
  }

  @Test
  void jobs_withEqualText_areSeparate() {
    var tickets = new ArrayList<Long>();
    var check = rule("each add creates its own job, and each take its own ticket");
    check.did("add the same text 300 times", "take all");
    for (int i = 0; i < 300; i++) {
      queue.add("a");
    }
    for (int i = 0; i < 300; i++) {
      JobQueue.Task task = queue.take();
      check.expect("a").got(work(task), "in take " + (i + 1));
      tickets.add(task.ticket());
    }
    check.did("acknowledge all, newest first");
    for (long ticket : tickets.reversed()) {
      check.expect(true).got(queue.done(ticket), "for ticket " + ticket);
    }
  }

  @LargeTest
  @Test
  @Instrumented
  @SeeHint(1)
  void calls_withManyJobs_takeLogarithmicTime() {
    Growth.LOGARITHMIC.check(
        "add and take take amortized O(log n) time",
        "add n jobs, then n times: add, take",
        n -> {
          var large = new JobQueue(3, 100, 1_000, () -> now);
          IntStream.range(0, n).forEach(_ -> large.add("a"));
          return _ -> {
            large.add("b");
            large.take();
          };
        });
    Growth.LOGARITHMIC.check(
        "done and failed take amortized O(log n) time, and take does not scan the jobs in backoff",
        "lease n jobs, then for each: done or failed, take",
        n -> {
          var large = new JobQueue(3, 100, 1_000, () -> now);
          IntStream.range(0, n).forEach(_ -> large.add("a"));
          long[] tickets = IntStream.range(0, n).mapToLong(_ -> large.take().ticket()).toArray();
          return job -> {
            if (job % 2 == 0) {
              large.done(tickets[job]);
            } else {
              large.failed(tickets[job]);
            }
            large.take();
          };
        });
  }

  @LargeTest
  @Test
  @Instrumented
  @SeeHint(1)
  void calls_asTimePasses_doNotVisitEachJob() {
    Growth.LOGARITHMIC.check(
        "catching up with the clock visits neither all leases nor all jobs in backoff",
        "lease n jobs for a day, then for each: clock +1 s, failed, add, take, done",
        n -> {
          long day = 86_400_000;
          var large = new JobQueue(3, day, day, () -> now);
          IntStream.range(0, n).forEach(_ -> large.add("a"));
          long[] tickets = IntStream.range(0, n).mapToLong(_ -> large.take().ticket()).toArray();
          return job -> {
            now += 1_000;
            large.failed(tickets[job]);
            large.add("b");
            large.done(large.take().ticket());
          };
        });
  }

  @Property(tries = 300, afterFailure = AfterFailureMode.PREVIOUS_SEED)
  void everyJob_endsOnce(@ForAll("fates") List<Integer> fates) {
    var some = new JobQueue(3, 100, 1_000, () -> now);
    var ended = new ArrayList<String>();
    var check = rule("every job is either acknowledged or dead-lettered, exactly once");
    int jobs = 5;
    for (int i = 0; i < jobs; i++) {
      some.add("job " + i);
    }
    check.did("add 5 jobs");
    for (int i = 0; i < 60; i++) {
      JobQueue.Task task = some.take();
      int fate = fates.get(i % fates.size());
      if (task == null) {
        now += 100;
      } else if (fate == 0) {
        some.done(task.ticket());
        ended.add(task.work());
        check.did(task.work() + " is done");
      } else if (fate == 1) {
        some.failed(task.ticket());
        check.did(task.work() + " fails");
      } else {
        check.did("the worker of " + task.work() + " crashes");
      }
    }
    now += 100_000;
    while (some.take() != null) {
      now += 100_000;
    }
    ended.addAll(some.givenUp());
    ended.sort(null);
    check.did("all remaining leases expire");
    check.expect(
        List.of("job 0", "job 1", "job 2", "job 3", "job 4"), "acknowledged or dead-lettered");
    check.got(ended);
  }

  @Provide
  Arbitrary<List<Integer>> fates() {
    return Arbitraries.integers().between(0, 2).list().ofMinSize(1).ofMaxSize(20);
  }
}
