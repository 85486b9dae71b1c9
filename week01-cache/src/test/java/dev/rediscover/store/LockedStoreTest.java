package dev.rediscover.store;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;

@Exercise(value = "1.5", points = 2)
@Step(2)
@SeeHint(2)
class LockedStoreTest extends StoreContract {
  private static final List<Act> STEP_1 = List.of(Act.GET, Act.SET, Act.DEL, Act.DBSIZE);

  @Override
  LockedStore newStore() {
    return new LockedStore(Keyspace.standalone());
  }

  @Override
  Store storeOver(Keyspace keyspace) {
    return new LockedStore(keyspace);
  }

  @Test
  @Step(1)
  void get_ofOneKey_returnsOnlyItsValue() {
    checkGetOfOneKey();
  }

  @Test
  void anyCall_theLockIsTaken_waits() {
    checkWaitForTheLock(List.of(Act.values()));
  }

  private void checkWaitForTheLock(List<Act> acts) {
    LockedStore store = newStore();
    store.set(Act.KEY, Act.bytes("1"));
    store.lock().lock();
    try {
      for (Act act : acts) {
        Actor other = Actor.start(act + " by another thread", () -> act.on(store));
        rule("every method acquires the store's lock")
            .did("lock()", act + " by another thread")
            .expect(act + " blocks")
            .got(act + (other.endsWithoutWaiting() ? " proceeded" : " blocks"));
      }
    } finally {
      store.lock().unlock();
    }
  }

  @Test
  void anyCall_anotherInside_waits() {
    checkMutualExclusion(List.of(Act.values()));
  }

  private static void checkMutualExclusion(List<Act> acts) {
    for (Act first : acts) {
      for (Act second : acts) {
        if (first.touchesAKey()) {
          Keyspace keyspace = Keyspace.standalone();
          boolean ahead = goesAhead(new LockedStore(keyspace), keyspace, first, second);
          rule("mutual exclusion: only one thread at a time is inside the keyspace")
              .did(
                  "SET n 1",
                  first + " n, paused inside the keyspace",
                  second + " n by another thread")
              .expect(second + " blocks")
              .got(second + (ahead ? " proceeded" : " blocks"));
        }
      }
    }
  }

  @Test
  @Step(1)
  void getSetDeleteAndSize_byOneThread_answerAsAMap() {
    LockedStore store = newStore();
    var check = rule("get, set, delete and size delegate to the keyspace");
    rule("get returns null if keyspace.get returns false")
        .did("GET n, a missing key")
        .expect(null)
        .got(store.get(Act.KEY));
    store.set(Act.KEY, Act.bytes(""));
    check.did("SET n \"\"", "GET n").expect(new byte[0]).got(store.get(Act.KEY));
    check.did("size").expect(1L).got((long) store.size());
    check.did("DEL n").expect(true).got(store.delete(Act.KEY));
    check.did("DEL n").expect(false).got(store.delete(Act.KEY));
    check.did("size").expect(0L).got((long) store.size());

    store.set(Act.KEY, Act.bytes("old"));
    store.set(Act.KEY, Act.bytes("new"));
    check.did("SET n old", "SET n new", "GET n").expect("new").got(Act.text(store.get(Act.KEY)));
  }

  @Test
  @Step(1)
  void basicCalls_returningOrThrowing_releaseTheLock() {
    Keyspace keyspace = Keyspace.standalone();
    LockedStore store = new LockedStore(keyspace);
    var lock = (ReentrantLock) store.lock();
    var check = rule("every call releases the lock, whether it returns or throws");
    for (Act act : List.of(Act.GET, Act.DEL, Act.SET, Act.GET, Act.DBSIZE, Act.DEL)) {
      act.on(store);
      check.did(act.toString()).expect(0, "holds on the lock").got(lock.getHoldCount());
    }
    keyspace.put(Slice.of(Act.KEY), new Fakes.Thing(10));
    keyspace.limitStrings(0);
    for (Act act : List.of(Act.GET, Act.SET)) {
      check
          .did(act + ", which the keyspace rejects")
          .expectThrown(StoreException.class)
          .by(() -> {
            act.on(store);
            return "no exception";
          });
      check.expect(0, "holds on the lock").got(lock.getHoldCount());
    }
  }

  @Test
  @Step(1)
  void basicCalls_byTwoThreads_excludeEachOther() {
    checkWaitForTheLock(STEP_1);
    checkMutualExclusion(STEP_1);
  }

  @Test
  @Step(1)
  void basicCalls_onAnEmptyStore_stillWaitForTheLock() {
    for (Act act : STEP_1) {
      // An unwritten method fails here, on the test's own thread.
      act.on(newStore());
      LockedStore store = newStore();
      store.lock().lock();
      try {
        Actor other = Actor.start(act + " by another thread", () -> act.on(store));
        rule("every method acquires the lock before it reads the keyspace, even an empty one")
            .did("lock() of an empty store", act + " by another thread")
            .expect(act + " blocks")
            .got(act + (other.endsWithoutWaiting() ? " proceeded" : " blocks"));
      } finally {
        store.lock().unlock();
      }
    }
  }
}
