package dev.rediscover.drills.stripes;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.drills.cost.Growth;
import dev.rediscover.drills.cost.Instrumented;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.fixture.Poll;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// Threads that meet at a key, and threads that don't. Nobody sleeps: a test goes on when the others have ended, or
/// are held up by the map.
@Exercise(value = "striped-map", points = 3)
class StripedMapTest {
  private final StripedMap<Integer, Integer> map = new StripedMap<>(16);

  /// Opened at the end of a test, so that nobody waits on.
  private final CountDownLatch gate = new CountDownLatch(1);

  @AfterEach
  void openGate() {
    gate.countDown();
  }

  private static Thread start(Runnable work) {
    return Thread.ofPlatform().daemon().start(work);
  }

  /// Adds one to a key's value, after the gate has been opened.
  ///
  /// @param isInside counted down when the map has called the function
  private Thread addOneLater(int key, CountDownLatch isInside) throws InterruptedException {
    Thread thread =
        start(() ->
            map.update(
                key,
                value -> {
                  isInside.countDown();
                  awaitGate();
                  return value == null ? 1 : value + 1;
                }));
    Poll.soon("the map calls the function", () -> isInside.getCount() == 0);
    return thread;
  }

  private void awaitGate() {
    try {
      gate.await();
    } catch (InterruptedException e) {
      throw new AssertionError("the test itself was interrupted", e);
    }
  }

  /// Whether a thread got through, and was not held up by the map.
  private static boolean getsThrough(Thread thread) {
    var isHeld = new AtomicBoolean();
    Poll.soon(
        "a call to the map returns or blocks",
        () -> {
          Thread.State state = thread.getState();
          boolean stands = state == Thread.State.BLOCKED || state == Thread.State.WAITING;
          isHeld.set(stands && isInMap(thread) && thread.getState() == state);
          return isHeld.get() || !thread.isAlive();
        });
    return !isHeld.get();
  }

  private static boolean isInMap(Thread thread) {
    return Arrays.stream(thread.getStackTrace())
        .anyMatch(at -> at.getClassName().equals(StripedMap.class.getName()));
  }

  private static Integer addOne(Integer value) {
    return value == null ? 1 : value + 1;
  }

  @Test
  void update_changesAValue() {
    var check = rule("update stores and returns the function's result, and null removes the key");
    check.did("get 7").expect(null).got(map.get(7));
    check.did("add 1 to 7").expect(1, "the new value").got(map.update(7, StripedMapTest::addOne));
    check.did("add 1 to 7").expect(2, "the new value").got(map.update(7, StripedMapTest::addOne));
    check.did("get 7").expect(2).got(map.get(7));
    check.expect(1, "the size").got(map.size());
    check.did("update 7 to null").expect(null).got(map.update(7, value -> null));
    check.did("get 7").expect(null, "it was removed").got(map.get(7));
    check.expect(0, "the size").got(map.size());
  }

  @Test
  void anyKey_hasAStripe() {
    var check = rule("any hash code is valid, and size counts the keys of all stripes");
    int count = 0;
    for (int key : new int[] {0, -1, Integer.MIN_VALUE, Integer.MAX_VALUE, -16, 1 << 20}) {
      map.update(key, value -> 5);
      check.did("set " + key + " to 5").expect(5).got(map.get(key));
      check.expect(++count, "the size").got(map.size());
    }
  }

  @Test
  void update_ofTheSameKey_waits() throws InterruptedException {
    Thread first = addOneLater(1, new CountDownLatch(1));
    Thread second = start(() -> map.update(1, StripedMapTest::addOne));
    getsThrough(second);
    gate.countDown();
    first.join();
    second.join();
    rule("update is an atomic read-modify-write")
        .did("thread A starts a slow increment of a key", "thread B increments the same key")
        .expect(2)
        .got(map.get(1));
  }

  private int gotThrough(List<Integer> keys) throws InterruptedException {
    addOneLater(keys.getFirst(), new CountDownLatch(1));
    var others = new ArrayList<Thread>();
    for (int key : keys.subList(1, keys.size())) {
      others.add(start(() -> map.update(key, StripedMapTest::addOne)));
    }
    return (int) others.stream().filter(StripedMapTest::getsThrough).count();
  }

  @Test
  @DisplayName("updates of other keys: are not blocked")
  void updates_ofOtherKeys_goOn() throws InterruptedException {
    rule("a slow update blocks only the keys of its own stripe")
        .did("16 stripes", "one thread is inside update", "64 threads update other keys")
        .expectThat("at least 40 complete", Integer.class, count -> count >= 40)
        .measured(gotThrough(IntStream.range(0, 65).boxed().toList()), "completed");
  }

  @Test
  @DisplayName("keys with similar hashes: use different stripes")
  void updates_ofKeysThatLookAlike_goOn() throws InterruptedException {
    rule("keys spread over the stripes even if their hashes differ only in the high bits")
        .did("16 stripes", "keys 0, 65536, 131072 …")
        .did("one thread is inside update", "64 threads update other keys")
        .expectThat("at least 40 complete", Integer.class, count -> count >= 40)
        .measured(
            gotThrough(IntStream.range(0, 65).map(i -> i << 16).boxed().toList()), "completed");
  }

  @Test
  void manyThreads_loseNothing() throws InterruptedException {
    var threads = new ArrayList<Thread>();
    for (int i = 0; i < 4; i++) {
      threads.add(
          start(() -> {
            for (int n = 0; n < 20_000; n++) {
              map.update(n % 1_000, StripedMapTest::addOne);
            }
          }));
    }
    for (Thread thread : threads) {
      thread.join();
    }
    int sum = IntStream.range(0, 1_000).map(key -> map.get(key) == null ? 0 : map.get(key)).sum();
    var check = rule("concurrent updates are never lost");
    check.did("4 threads add 1 to 1,000 keys, 20 times each").expect(80_000).got(sum, "the sum");
    check.expect(1_000, "the size").got(map.size());
  }

  /// A key that runs some work whenever the map asks for its hash code.
  private record SlowKey(int value, Runnable onHash) {
    SlowKey(int value) {
      this(value, () -> {});
    }

    @Override
    public int hashCode() {
      onHash.run();
      return value;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof SlowKey key && key.value == value;
    }
  }

  /// `HashMap` reads its table before it asks for the hash code, so this race needs no luck.
  @Test
  @SeeHint(1)
  void get_thatIsOvertakenByAResize_findsItsKey() throws InterruptedException {
    var single = new StripedMap<SlowKey, Integer>(1);
    single.update(new SlowKey(-1), _ -> 5);
    var writers = new ArrayList<Thread>();
    Runnable grow =
        () -> {
          if (writers.size() < 4) {
            var keys = IntStream.range(0, 100 << (2 * writers.size())).mapToObj(SlowKey::new);
            writers.add(start(() -> keys.forEach(key -> single.update(key, _ -> 0))));
            getsThrough(writers.getLast());
          }
        };
    Integer found = single.get(new SlowKey(-1, grow));
    for (Thread writer : writers) {
      writer.join();
    }
    rule("get finds a present key while other threads insert keys")
        .did("1 stripe", "set a key to 5", "thread A starts to get that key")
        .did("other threads insert keys", "thread A continues")
        .expect(5)
        .got(found);
  }

  @LargeTest
  @Test
  @SeeHint(1)
  void get_duringManyInserts_findsItsKey() throws InterruptedException {
    var single = new StripedMap<Integer, Integer>(1);
    single.update(-1, _ -> 5);
    Thread writer =
        start(() -> IntStream.range(0, 100_000).forEach(key -> single.update(key, _ -> 0)));
    Integer found = single.get(-1);
    while (writer.isAlive() && Integer.valueOf(5).equals(found)) {
      found = single.get(-1);
    }
    writer.join();
    rule("get finds a present key while other threads insert keys")
        .did("1 stripe", "set -1 to 5", "another thread inserts 100,000 keys", "meanwhile, get -1")
        .expect(5)
        .got(found);
  }

  @Test
  void keys_areComparedWithEquals() {
    var strings = new StripedMap<String, Integer>(7);
    strings.update(new String("Aa"), StripedMapTest::addOne);
    strings.update(new String("BB"), StripedMapTest::addOne);
    strings.update(new String("Aa"), StripedMapTest::addOne);
    var check = rule("keys are compared with equals, not by identity or by hash code alone");
    check.did("each key is a new String, and Aa and BB have the same hash code");
    check.did("add 1 to Aa, BB, Aa").expect(2).got(strings.get(new String("Aa")), "under Aa");
    check.expect(1).got(strings.get(new String("BB")), "under BB");
  }

  @Test
  void update_ofAnAbsentKeyToNull_changesNothing() {
    map.update(1, value -> 5);
    map.update(2, value -> null);
    rule("removing an absent key changes nothing")
        .did("set 1 to 5", "update 2 to null")
        .expect(1, "the size")
        .got(map.size());
  }

  @Test
  void update_whoseFunctionThrows_changesNothing() {
    map.update(1, value -> 5);
    var check = rule("if the function throws, the value is unchanged and the lock is released");
    check.did("set 1 to 5", "update 1 with a function that divides by zero");
    check.expectThrown(ArithmeticException.class).by(() -> map.update(1, v -> v / (v - 5)));
    check.expect(5).got(map.get(1));
    Thread other = start(() -> map.update(1, StripedMapTest::addOne));
    check.did("another thread adds 1").expect(true).got(getsThrough(other), "it completes");
    check.expect(6).got(map.get(1));
  }

  @LargeTest
  @Test
  @Instrumented
  @SeeHint(1)
  void calls_costTheSameInALargeMap() {
    Growth.CONSTANT.check(
        "the time of get, update and size does not depend on the number of keys",
        "4 stripes, n keys; call get, update and size for each",
        n -> {
          var large = new StripedMap<Integer, Integer>(4);
          IntStream.range(0, n).forEach(key -> large.update(key, _ -> 0));
          return key -> {
            large.get(key);
            large.update(key, old -> old + 1);
            large.size();
          };
        });
  }
}
