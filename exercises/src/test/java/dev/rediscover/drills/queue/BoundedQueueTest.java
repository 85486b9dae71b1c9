package dev.rediscover.drills.queue;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.drills.cost.Growth;
import dev.rediscover.drills.cost.Instrumented;
import dev.rediscover.lessons.Check;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.io.Unchecked;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// A queue between threads. Nobody sleeps: a test goes on when a thread waits, or has ended.
@Exercise(value = "blocking-queue", points = 4)
class BoundedQueueTest {
  private static final int BURST = 64;

  private final List<Actor<?>> actors = new ArrayList<>();

  private <R> Actor<R> start(Callable<R> work) {
    Actor<R> actor = Actor.start(work);
    actors.add(actor);
    return actor;
  }

  @AfterEach
  void endThreads() {
    actors.forEach(Actor::stop);
  }

  private static BoundedQueue<Integer> of(int capacity, int... elements)
      throws InterruptedException {
    var queue = new BoundedQueue<Integer>(capacity);
    for (int element : elements) {
      queue.put(element);
    }
    return queue;
  }

  @Test
  void take_afterPuts_isInTheirOrder() throws InterruptedException {
    BoundedQueue<Integer> queue = of(3, 1, 2, 3);
    var check = rule("elements are taken in FIFO order").did("capacity 3", "put 1, 2, 3");
    check.expect(3, "the size").got(queue.size());
    check.did("take").expect(1).got(queue.take());
    queue.put(4);
    check.did("put 4", "take").expect(2).got(queue.take());
    check.did("take").expect(3).got(queue.take());
    check.did("take").expect(4).got(queue.take());
    check.expect(0, "the size").got(queue.size());
  }

  @Test
  void take_ofAnEmptyQueue_waitsForAnElement() throws InterruptedException {
    var queue = new BoundedQueue<Integer>(2);
    Actor<Integer> taker = start(queue::take);
    var check = rule("take blocks while the queue is empty, and a put wakes it");
    check.did("thread A takes").expect("waits").got(taker.state());
    Actor.done(() -> put(queue, 7));
    check.did("put 7").expect("took 7").got("took " + taker.result());
  }

  @Test
  void put_intoAFullQueue_waitsForRoom() throws InterruptedException {
    BoundedQueue<Integer> queue = of(2, 1, 2);
    Actor<String> putter = start(() -> put(queue, 3));
    var check = rule("put blocks while the queue is full, and a take wakes it");
    check.did("capacity 2", "put 1, 2", "thread A puts 3").expect("waits").got(putter.state());
    check.expect(2, "the size").got(Actor.done(queue::size));
    check.did("take").expect(1).got(Actor.done(queue::take));
    check.expect("put 3").got(putter.result());
    check.did("take").expect(2).got(queue.take());
    check.did("take").expect(3).got(queue.take());
  }

  private static String put(BoundedQueue<Integer> queue, int element) throws InterruptedException {
    queue.put(element);
    return "put " + element;
  }

  @Test
  void twoThatWait_areBothServed() throws InterruptedException {
    var queue = new BoundedQueue<Integer>(1);
    Actor<Integer> first = start(queue::take);
    Actor<Integer> second = start(queue::take);
    var check = rule("a blocked consumer releases the lock, and each element wakes a consumer");
    check.did("thread A takes", "thread B takes");
    check.expect("waits").got(first.state(), "A");
    check.expect("waits").got(second.state(), "B");
    check.did("put 1, 2");
    Actor.done(() -> put(queue, 1));
    Actor.done(() -> put(queue, 2));
    check.expect(3, "the sum of what they took").got(first.result() + second.result());
  }

  @Test
  @DisplayName("consecutive takes: wake every blocked producer")
  void consecutiveTakes_wakeEveryProducer() throws InterruptedException {
    BoundedQueue<Integer> queue = of(BURST, IntStream.range(0, BURST).toArray());
    expectAllWoken("put", () -> put(queue, 1), "take", queue::take);
  }

  @Test
  @DisplayName("consecutive puts: wake every blocked consumer")
  void consecutivePuts_wakeEveryConsumer() {
    var queue = new BoundedQueue<Integer>(BURST);
    expectAllWoken("take", queue::take, "put", () -> put(queue, 1));
    expectAllWoken("take", queue::take, "offer", () -> queue.offer(1, 1, TimeUnit.HOURS));
  }

  /// Each blocked thread makes only one call, so no later call can make up for a missing signal.
  private void expectAllWoken(String blocked, Callable<?> block, String waking, Callable<?> wake) {
    var check = rule("a blocked call resumes when it can proceed, even after a burst of calls");
    check.did("capacity " + BURST, BURST + " threads wait in " + blocked);
    var waiting = new ArrayList<Actor<?>>();
    for (int i = 0; i < BURST; i++) {
      waiting.add(start(block));
      check.expect("waits").got(waiting.getLast().state());
    }
    check.did("one thread calls " + waking + " " + BURST + " times");
    Actor.done(() -> {
      for (int i = 0; i < BURST; i++) {
        wake.call();
      }
      return null;
    });
    waiting.forEach(Actor::result);
  }

  @Test
  void offer_intoAFullQueue_givesUp() throws InterruptedException {
    BoundedQueue<Integer> queue = of(1, 1);
    for (long timeout : new long[] {-1, 0, 1}) {
      Actor<Boolean> offer = start(() -> queue.offer(2, timeout, TimeUnit.MILLISECONDS));
      var check = rule("an offer that times out returns false and adds nothing");
      check.did("capacity 1", "put 1", "thread A offers 2 for " + timeout + " ms");
      check
          .expect(false)
          .got(
              offer.result(
                  "the offer is still blocked after 8 s, although its timeout has expired"));
      check.expect(1, "the size").got(queue.size());
    }
  }

  @Test
  void offer_whenThereIsRoomInTime_puts() throws InterruptedException {
    BoundedQueue<Integer> queue = of(1, 1);
    Actor<Boolean> offer = start(() -> queue.offer(2, 1, TimeUnit.HOURS));
    var check = rule("offer adds its element as soon as there is space");
    check.did("capacity 1", "put 1", "thread A offers 2 for an hour");
    check.expect("waits").got(offer.state());
    check.did("take").expect(1).got(Actor.done(queue::take));
    check.expect(true).got(offer.result());
    check.did("take").expect(2).got(queue.take());
    check.did("offer 3 for 0 ms").expect(true).got(queue.offer(3, 0, TimeUnit.MILLISECONDS));
  }

  @Test
  @DisplayName("offer: wakes a blocked consumer")
  void offer_wakesWhoWaits() throws InterruptedException {
    var queue = new BoundedQueue<Integer>(1);
    Actor<Integer> taker = start(queue::take);
    var check = rule("a successful offer wakes a blocked consumer");
    check.did("thread A takes").expect("waits").got(taker.state());
    check.did("offer 7 for 0 ms");
    check.expect(true).got(Actor.done(() -> queue.offer(7, 0, TimeUnit.MILLISECONDS)));
    check.expect("took 7").got("took " + taker.result());
  }

  @Test
  void offer_forTheLongestTime_waits() throws InterruptedException {
    for (TimeUnit unit : new TimeUnit[] {TimeUnit.NANOSECONDS, TimeUnit.DAYS}) {
      BoundedQueue<Integer> queue = of(1, 1);
      Actor<Boolean> offer = start(() -> queue.offer(2, Long.MAX_VALUE, unit));
      var check = rule("a timeout of Long.MAX_VALUE blocks, even though now + timeout overflows");
      check.did("capacity 1", "put 1", "thread A offers 2 for Long.MAX_VALUE " + unit);
      check.expect("waits").got(offer.state());
      check.did("take").expect(1).got(Actor.done(queue::take));
      check.expect(true).got(offer.result());
    }
  }

  @Test
  void anInterrupt_endsAnyWaiting() throws InterruptedException {
    BoundedQueue<Integer> full = of(1, 1);
    var empty = new BoundedQueue<Integer>(1);
    List<Actor<?>> waiting =
        List.of(
            start(empty::take),
            start(() -> put(full, 2)),
            start(() -> full.offer(2, 1, TimeUnit.HOURS)));
    List<String> calls = List.of("take", "put", "offer");
    for (int i = 0; i < calls.size(); i++) {
      var check = rule("interrupting a blocked call throws InterruptedException");
      check.did("thread A waits in " + calls.get(i)).expect("waits").got(waiting.get(i).state());
      check.did("interrupt A").expect("InterruptedException").got(waiting.get(i).interrupted());
    }
    rule("an interrupted call adds nothing").expect(1, "the size").got(full.size());
    empty.put(5);
    rule("an interrupted call removes nothing").expect(5).got(empty.take());
  }

  @Test
  @DisplayName("blocked threads: do not poll")
  void whoWaits_looksAgainOnlyWhenWoken() throws InterruptedException {
    BoundedQueue<Integer> full = of(1, 1);
    var empty = new BoundedQueue<Integer>(1);
    List<Actor<?>> waiting =
        List.of(
            start(empty::take),
            start(() -> put(full, 2)),
            start(() -> full.offer(2, 1, TimeUnit.HOURS)));
    List<String> calls = List.of("take", "put", "offer, for an hour");
    var check = rule("a blocked thread waits for a signal or its timeout, without polling");
    var before = new ArrayList<Long>();
    for (int i = 0; i < calls.size(); i++) {
      check.did("a thread waits in " + calls.get(i)).expect("waits").got(waiting.get(i).state());
      before.add(waiting.get(i).waits());
    }
    // Somebody else gives up meanwhile, and wakes nobody. A thread may wake for no reason, but
    // rarely.
    check.did("200 ms pass");
    BoundedQueue<Integer> other = of(1, 1);
    Actor.done(() -> other.offer(2, 200, TimeUnit.MILLISECONDS));
    for (int i = 0; i < calls.size(); i++) {
      check
          .expectThat("at most 3 further wakeups", Long.class, more -> more <= 3)
          .measured(waiting.get(i).waits() - before.get(i), "times, in " + calls.get(i));
      check
          .expect("waits", "nothing has changed")
          .got(waiting.get(i).state(), "in " + calls.get(i));
    }
  }

  @Test
  void null_isRefused() throws InterruptedException {
    var queue = new BoundedQueue<Integer>(1);
    var check = rule("a null element is rejected, whether or not there is space").did("put null");
    check.expectThrown(NullPointerException.class).by(() -> put(queue, null));
    check.expect(0, "the size").got(queue.size());
    queue.put(1);
    check
        .did("capacity 1", "put 1", "offer null for 0 s")
        .expectThrown(NullPointerException.class)
        .by(() -> queue.offer(null, 0, TimeUnit.SECONDS));
  }

  private static String put(BoundedQueue<Integer> queue, Integer element)
      throws InterruptedException {
    queue.put(element);
    return "put " + element;
  }

  @Test
  @DisplayName("many threads: no element is lost or duplicated")
  void manyThreads_loseAndDoubleNothing() throws InterruptedException {
    int threads = 4;
    int each = 3_000;
    for (int capacity : new int[] {1, 3}) {
      var queue = new BoundedQueue<Integer>(capacity);
      var most = new AtomicInteger();
      var taken = new AtomicInteger();
      var check = rule("under contention, each element is delivered exactly once");
      String[] done = {
        "capacity " + capacity,
        "2 threads put and 2 offer 3,000 numbers each",
        "4 threads ask for the size and take, 3,000 times each"
      };
      check.did(done);
      for (int thread = 0; thread < threads; thread++) {
        int first = thread * each;
        boolean offers = thread % 2 == 1;
        start(() -> putAll(queue, offers, first, first + each));
      }
      List<Actor<List<Integer>>> takers =
          IntStream.range(0, threads)
              .mapToObj(thread -> start(() -> takeAll(queue, each, most, taken)))
              .toList();
      var came = new ArrayList<Integer>();
      for (Actor<List<Integer>> taker : takers) {
        came.addAll(taker.resultWhile(taken::get));
      }
      came.sort(null);
      check.expect(IntStream.range(0, threads * each).boxed().toList()).got(came);
      rule("the size never exceeds the capacity")
          .did(done)
          .expectThat("at most " + capacity, Integer.class, size -> size <= capacity)
          .got(most.get(), "the largest size");
    }
  }

  private static String putAll(BoundedQueue<Integer> queue, boolean offers, int from, int to)
      throws InterruptedException {
    for (int i = from; i < to; i++) {
      if (!offers) {
        queue.put(i);
      } else if (!queue.offer(i, 1, TimeUnit.HOURS)) {
        throw new AssertionError("an offer with a timeout of one hour returned false early");
      }
    }
    return "put all";
  }

  private static List<Integer> takeAll(
      BoundedQueue<Integer> queue, int count, AtomicInteger most, AtomicInteger taken)
      throws InterruptedException {
    var came = new ArrayList<Integer>();
    for (int i = 0; i < count; i++) {
      most.accumulateAndGet(queue.size(), Math::max);
      came.add(queue.take());
      taken.incrementAndGet();
    }
    return came;
  }

  @Test
  void queue_afterFailedCalls_worksForOtherThreads() throws InterruptedException {
    BoundedQueue<Integer> queue = of(1, 1);
    var check = rule("a failed call releases the lock and leaves the queue unchanged");
    check.did("capacity 1", "put 1", "offer 2 for 1 ms");
    check.expect(false).got(Actor.done(() -> queue.offer(2, 1, TimeUnit.MILLISECONDS)));
    check.did("take, in another thread").expect(1).got(Actor.done(queue::take));
    check.did("put null").expectThrown(NullPointerException.class).by(() -> put(queue, null));
    check.did("offer null");
    check.expectThrown(NullPointerException.class).by(() -> queue.offer(null, 0, TimeUnit.DAYS));
    check.did("offer 3 for 0 ms, in another thread");
    check.expect(true).got(Actor.done(() -> queue.offer(3, 0, TimeUnit.MILLISECONDS)));
    check.did("take").expect(3).got(Actor.done(queue::take));
  }

  @LargeTest
  @Test
  @Instrumented
  @SeeHint(1)
  void putAndTake_costTheSameInALongQueue() {
    Growth.CONSTANT.check(
        "put, take and size take O(1) time",
        "put n elements, then n times: put, take, size",
        n -> {
          var large = new BoundedQueue<Integer>(n + 1);
          IntStream.range(0, n).forEach(i -> uninterrupted(() -> large.put(i)));
          return i ->
              uninterrupted(() -> {
                large.put(i);
                large.take();
                large.size();
              });
        });
  }

  private static void uninterrupted(Check.Work work) {
    try {
      work.run();
    } catch (Throwable thrown) {
      throw Unchecked.rethrown(thrown);
    }
  }
}
