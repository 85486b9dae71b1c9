package dev.rediscover.store;

import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.store.Act.KEY;
import static dev.rediscover.store.Act.bytes;
import static dev.rediscover.store.Act.text;

import dev.rediscover.bytes.Slice;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// What every [Store] must do, whichever locks it has; each store's test class extends this one.
abstract class StoreContract {
  private static final int STEPS = 3_000;
  private static final int THREADS = 4;
  private static final int ROUNDS = 500;

  /// An empty store.
  abstract Store newStore();

  void checkGetOfOneKey() {
    Store store = newStore();
    store.set(KEY, bytes("red"));
    byte[] value = store.get(KEY);
    rule(value != null && value.length > 3
            ? "get returns a copy of the value, made with toBytes(); a slice's array() also holds "
                + "other keys and values"
            : "set passes the key and the value to keyspace.put, and get copies the slice "
                + "that keyspace.get has filled; if yours do, test 1.4 again")
        .did("SET n red", "GET n")
        .expect("3 bytes")
        .got(value == null ? "null" : value.length + " bytes");
  }

  @Test
  void everyCall_byOneThread_neverWaitsForItself() {
    for (Act act : Act.values()) {
      for (String key : List.of("n", "a new key")) {
        Store store = newStore();
        store.set(KEY, bytes("1"));
        Actor alone = Actor.start(act + " by the only thread", () -> act.on(store, bytes(key)));
        rule("a thread never waits for a lock that it holds itself (a read lock cannot be "
                + "upgraded)")
            .did("SET n 1", act + " of '" + key + "' by the only thread")
            .expect("the call returns")
            .got(alone.endsWithoutWaiting() ? "the call returns" : "the call deadlocks");
      }
    }
  }

  /// A store that keeps all of its keys in this keyspace.
  abstract Store storeOver(Keyspace keyspace);

  @Test
  void everyCall_byOneThread_answersAsAMap() {
    Store store = newStore();
    store.set(KEY, bytes(""));
    var check = rule("the empty string is a value; null means that the key does not exist");
    check.did("SET n \"\"", "GET n").expect("").got(text(store.get(KEY)));
    check.did("GETSET n 7").expect("").got(text(store.getSet(KEY, bytes("7"))));
    check.did("GETSET n 7").expect("7").got(text(store.getSet(KEY, bytes("7"))));
    store.delete(KEY);
    Map<String, String> model = new HashMap<>();
    Random random = new Random(1);
    for (int step = 0; step < STEPS; step++) {
      byte[] key = bytes("k" + random.nextInt(40));
      Act act = Act.values()[random.nextInt(Act.values().length)];
      String number = "" + random.nextInt(1_000);
      rule("each method returns what its keyspace call returns, as a map would; "
              + "setIfAbsent uses IF_ABSENT, and getSet copies the old value before it "
              + "stores the new one")
          .did("step " + step + " of seed 1", act + " " + text(key) + " " + number)
          .expect(onMap(model, act, text(key), number))
          .got(onStore(store, act, key, number));
    }
  }

  private static Object onStore(Store store, Act act, byte[] key, String number) {
    return switch (act) {
      case GET -> text(store.get(key));
      case SET -> {
        store.set(key, bytes(number));
        yield "OK";
      }
      case SETNX -> store.setIfAbsent(key, bytes(number));
      case GETSET -> text(store.getSet(key, bytes(number)));
      case INCRBY -> {
        try {
          yield store.incrBy(key, Long.parseLong(number));
        } catch (StoreException e) {
          yield e.getMessage();
        }
      }
      case APPEND -> store.append(key, bytes("x"));
      case DEL -> store.delete(key);
      case DBSIZE -> store.size();
    };
  }

  private static Object onMap(Map<String, String> map, Act act, String key, String number) {
    return switch (act) {
      case GET -> map.get(key);
      case SET -> {
        map.put(key, number);
        yield "OK";
      }
      case SETNX -> map.putIfAbsent(key, number) == null;
      case GETSET -> map.put(key, number);
      case INCRBY -> {
        String before = map.getOrDefault(key, "0");
        if (before.contains("x")) {
          yield "ERR value is not an integer or out of range";
        }
        long sum = Long.parseLong(before) + Long.parseLong(number);
        map.put(key, "" + sum);
        yield sum;
      }
      case APPEND -> map.merge(key, "x", String::concat).length();
      case DEL -> map.remove(key) != null;
      case DBSIZE -> map.size();
    };
  }

  @Test
  void get_whatItReturned_staysAsItWas() {
    Store store = newStore();
    store.set(KEY, bytes("before"));
    byte[] read = store.get(KEY);
    byte[] alsoRead = store.getSet(KEY, bytes("after!"));
    store.set(KEY, bytes("again!"));
    rule("get and getSet return a copy that later writes cannot change")
        .did("SET n before", "GET n", "GETSET n after!", "SET n again!")
        .expect(List.of("before", "before"), "what GET and GETSET had returned")
        .got(List.of(text(read), text(alsoRead)));
  }

  @Test
  void everyCall_thatThrows_unlocks() {
    Store store = newStore();
    store.set(KEY, bytes("not a number"));
    rule("INCRBY rejects a non-numeric value")
        .did("SET n 'not a number'", "INCRBY n 1")
        .expectThrown(StoreException.class, "ERR value is not an integer or out of range")
        .by(() -> store.incrBy(KEY, 1));
    for (Act act : List.of(Act.GET, Act.SET, Act.DBSIZE)) {
      Actor next = Actor.start(act + " by another thread", () -> act.on(store));
      rule("the lock is released even if the call throws")
          .did("SET n 'not a number'", "INCRBY n 1 -> error", act + " by another thread")
          .expect("the call returns")
          .got(
              next.endsWithoutWaiting()
                  ? "the call returns"
                  : "the call blocks on a lock that was never released");
    }

    for (Act act : List.of(Act.GET, Act.SET, Act.SETNX, Act.GETSET, Act.APPEND)) {
      Keyspace keyspace = Keyspace.standalone();
      Store failing = storeOver(keyspace);
      if (act != Act.SETNX) {
        keyspace.put(Slice.of(KEY), new Fakes.Thing(10));
      }
      // Reads fail on the list, and writes fail on the length limit.
      keyspace.limitStrings(0);
      rule("a StoreException from the keyspace propagates to the caller")
          .did(act + " n, which the keyspace rejects")
          .expectThrown(StoreException.class)
          .by(() -> {
            act.on(failing);
            return "no exception";
          });
      Actor next = Actor.start("DEL by another thread", () -> Act.DEL.on(failing));
      rule("the lock is released even if the call throws")
          .did(act + " n -> error", "DEL n by another thread")
          .expect("the call returns")
          .got(
              next.endsWithoutWaiting()
                  ? "the call returns"
                  : "the call blocks on a lock that was never released");
    }
  }

  @Test
  void incrBy_manyThreads_loseNoIncrement() {
    Store store = newStore();
    store.set(KEY, bytes("0"));
    together((thread, round) -> store.incrBy(KEY, 1));
    rule("INCRBY is atomic, so no update is lost")
        .did(THREADS + " threads, each " + ROUNDS + " times INCRBY n 1")
        .expect("" + THREADS * ROUNDS)
        .got(text(store.get(KEY)));
  }

  @Test
  void getSet_manyThreads_handEachValueOnOnce() {
    Store store = newStore();
    store.set(KEY, bytes("first"));
    Set<String> handedOn = ConcurrentHashMap.newKeySet();
    AtomicInteger twice = new AtomicInteger();
    together((thread, round) -> {
      String before = text(store.getSet(KEY, bytes(thread + ":" + round)));
      if (!handedOn.add(before)) {
        twice.incrementAndGet();
      }
    });
    rule("GETSET reads the old value and writes the new one atomically")
        .did(THREADS + " threads, each " + ROUNDS + " times GETSET n, each time another value")
        .expect(0, "values that were returned twice")
        .got(twice.get());
    rule("the value of the last GETSET stays in the store")
        .did("GETSET n by several threads", "GET n")
        .expect(false, "a GETSET has already returned this value")
        .got(handedOn.contains(text(store.get(KEY))));
  }

  @Test
  void setIfAbsent_manyThreads_oneWinsEachKey() {
    Store store = newStore();
    AtomicInteger wins = new AtomicInteger();
    together((thread, round) -> {
      if (store.setIfAbsent(bytes("lock " + round), bytes("" + thread))) {
        wins.incrementAndGet();
      }
    });
    rule("exactly one of several concurrent SETNX calls on a key succeeds")
        .did(THREADS + " threads, each SETNX on the same " + ROUNDS + " keys")
        .expect(ROUNDS, "winners in all")
        .got(wins.get());
  }

  /// What a thread does in a round.
  @FunctionalInterface
  private interface Step {
    void in(int thread, int round);
  }

  /// Lets some threads do `step` in [#ROUNDS] rounds. Nobody begins a round before all have come to it,
  /// so that they really meet.
  private static void together(Step step) {
    var line = new StartingLine(THREADS);
    List<Actor> actors = new ArrayList<>();
    for (int thread = 0; thread < THREADS; thread++) {
      int number = thread;
      actors.add(
          Actor.start(
              "thread " + thread,
              () -> {
                try {
                  for (int round = 0; round < ROUNDS; round++) {
                    line.await();
                    step.in(number, round);
                  }
                } finally {
                  line.leave();
                }
              }));
    }
    actors.forEach(Actor::join);
  }

  /// Stops `first` in the middle of its call on `n`, and lets `second` try.
  ///
  /// @return whether the second went ahead
  static boolean goesAhead(Store store, Keyspace keyspace, Act first, Act second) {
    store.set(KEY, bytes("1"));
    if (first == Act.SETNX) {
      // Else it would change nothing, and stop nowhere.
      store.delete(KEY);
    }
    Pause pause = Pause.in(keyspace);
    Actor inside = Actor.start(first + ", paused inside the keyspace", () -> first.on(store));
    pause.holds(inside);
    Actor other = Actor.start(second + " by another thread", () -> second.on(store));
    boolean ahead = other.endsWithoutWaiting();
    pause.letGo();
    inside.join();
    other.join();
    return ahead;
  }

  @Test
  void writes_ofZeroOrNoBytes_stillCreateTheKey() {
    Store store = newStore();
    var check = rule("a write reaches the keyspace even if its argument is 0 or empty");
    check.did("INCRBY n 0").expect(0L).got(store.incrBy(KEY, 0));
    check.did("APPEND n \"\"").expect(1).got(store.append(KEY, bytes("")));
    check.did("GETSET n \"\"").expect("0").got(text(store.getSet(KEY, bytes(""))));
    check.did("SETNX n \"\"").expect(false).got(store.setIfAbsent(KEY, bytes("")));
    check.did("DEL n").expect(true).got(store.delete(KEY));
    check.did("APPEND n \"\"").expect(0).got(store.append(KEY, bytes("")));
    check.did("DEL n").expect(true).got(store.delete(KEY));
    check.did("SETNX n \"\"").expect(true).got(store.setIfAbsent(KEY, bytes("")));
    check.did("GET n").expect("").got(text(store.get(KEY)));
  }
}
