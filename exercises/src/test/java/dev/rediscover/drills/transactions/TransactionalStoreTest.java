package dev.rediscover.drills.transactions;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.drills.cost.Growth;
import dev.rediscover.drills.cost.Instrumented;
import dev.rediscover.lessons.Check;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import java.util.ConcurrentModificationException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Commits, rollbacks, nesting, counts and conflicts.
@Exercise(value = "transactional-store", points = 2)
@SmallTests
class TransactionalStoreTest {
  private Check check;

  @Test
  @Step(1)
  @SeeHint(1)
  void commit_keepsTheChanges() {
    Client store = start("a transaction sees its own changes, and commit keeps them");
    store.set("a", "1").set("b", "1").delete("missing").get("missing", null);
    store.begin().set("a", "").delete("b").get("a", "").get("b", null);
    store.commit().get("a", "").get("b", null);
    store.begin().rollback().get("a", "").get("b", null);
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void rollback_undoesEveryChange() {
    Client store = start("rollback restores the state at begin");
    store.set("a", "1").set("b", "1");
    store.begin().set("a", "2").set("a", "3").delete("b").set("c", "1").rollback();
    store.get("a", "1").get("b", "1").get("c", null);
    store.begin().commit().get("a", "1").get("c", null);
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void commitAndRollback_withoutATransaction_throw() {
    Client store = start("commit and rollback need an open transaction");
    check.expectThrown(IllegalStateException.class).by(store::commit);
    store.begin().commit();
    check.expectThrown(IllegalStateException.class).by(store::rollback);
  }

  @LargeTest
  @Test
  @Instrumented
  @Step(1)
  @SeeHint(1)
  void calls_costTheSameInALargeStore() {
    Growth.CONSTANT.check(
        "the cost of a transaction does not grow with the store",
        "set n keys, then for each: begin, get, set, commit, begin, delete, rollback",
        n -> {
          var large = new TransactionalStore();
          IntStream.range(0, n).forEach(i -> large.set("key " + i, "v" + i));
          return i -> {
            large.begin();
            large.set("key " + i, large.get("key " + i) + "!");
            large.commit();
            large.begin();
            large.delete("key " + i);
            large.rollback();
          };
        });
  }

  @LargeTest
  @Test
  @Step(1)
  @SeeHint(1)
  void randomTransactions_matchAModel() {
    StoreModel.check(1, "get sees every change that was not rolled back");
  }

  @Test
  @Step(2)
  @SeeHint(2)
  void innerRollback_keepsTheOuterChanges() {
    Client store = start("rollback undoes only the innermost transaction");
    store.depth(0).set("b", "0").begin().set("a", "1").delete("b");
    store.begin().depth(2).get("a", "1").get("b", null).set("a", "2").set("b", "2");
    store.rollback().depth(1).get("a", "1").get("b", null);
    store.commit().depth(0).get("a", "1").get("b", null);
  }

  @Test
  @Step(2)
  @SeeHint(2)
  void innerCommit_isUndoneByTheOuterRollback() {
    Client store = start("an inner commit hands its changes to the enclosing transaction");
    store.set("a", "0").set("b", "0").begin().set("a", "1");
    store.begin().set("a", "2").delete("b").set("c", "2").commit().depth(1);
    store.get("a", "2").get("b", null).get("c", "2");
    store.rollback().get("a", "0").get("b", "0").get("c", null);
  }

  @LargeTest
  @Test
  @Step(2)
  @SeeHint(2)
  void randomNesting_matchesAModel() {
    StoreModel.check(2, "commit and rollback end only the innermost transaction");
  }

  @Test
  @Step(3)
  @SeeHint(3)
  void count_followsSetsAndDeletes() {
    Client store = start("count returns the number of keys that have the value");
    store.count("x", 0).set("a", "x").set("b", "x").set("b", "x").count("x", 2);
    store.set("a", "y").count("x", 1).count("y", 1);
    store.delete("b").delete("b").count("x", 0);
  }

  @Test
  @Step(3)
  @SeeHint(3)
  void count_followsCommitsAndRollbacks() {
    Client store = start("count agrees with get inside and after transactions");
    store.set("a", "x").begin().set("b", "x").count("x", 2);
    store.begin().set("a", "y").delete("b").count("x", 0).count("y", 1);
    store.rollback().count("x", 2).count("y", 0);
    store.begin().set("c", "x").commit().count("x", 3);
    store.commit().count("x", 3);
    store.begin().delete("a").rollback().count("x", 3);
  }

  @LargeTest
  @Test
  @Instrumented
  @Step(3)
  @SeeHint(3)
  void count_visitsNoKeys() {
    Growth.CONSTANT.check(
        "count visits neither the keys nor the uncommitted changes",
        "set n keys, begin, set n more, count n values",
        n -> {
          var large = new TransactionalStore();
          IntStream.range(0, n).forEach(i -> large.set("old " + i, "v" + i));
          large.begin();
          IntStream.range(0, n).forEach(i -> large.set("new " + i, "v" + i));
          return i -> large.count("v" + i);
        });
  }

  @LargeTest
  @Test
  @Step(3)
  @SeeHint(3)
  void randomCounts_matchAModel() {
    StoreModel.check(3, "count returns the number of keys for which get would return the value");
  }

  @Test
  @Step(4)
  @SeeHint(4)
  void changes_arePrivateUntilTheOutermostCommit() {
    Client alice = start("a client sees the committed data plus its own changes");
    Client bob = alice.connect();
    alice.set("a", "x").begin().delete("a").begin().set("b", "y").commit();
    bob.depth(0).get("a", "x").get("b", null).count("x", 1).count("y", 0).set("c", "y");
    alice.count("y", 2).commit();
    bob.get("a", null).get("b", "y").count("x", 0).count("y", 2);
  }

  @Test
  @Step(4)
  @SeeHint(4)
  void secondCommitOfAKey_conflicts_andPublishesNothing() {
    Client alice = start("a conflicting commit rolls back, and a retry can succeed");
    Client bob = alice.connect();
    alice.begin().set("a", "alice").set("m", "alice").set("z", "alice");
    bob.begin().set("m", "bob").commit();
    alice.conflict().depth(0).get("a", null).get("z", null).get("m", "bob").count("alice", 0);
    alice.begin().set("m", "alice").commit();
    bob.get("m", "alice").count("bob", 0);
  }

  @Test
  @Step(4)
  @SeeHint(4)
  void read_conflictsWithAnyCommittedChange() {
    Client alice = start("a key that was read conflicts with any change since the outermost begin");
    Client bob = alice.connect();
    alice.set("a", "1").begin().get("a", "1");
    bob.set("a", "2").set("a", "1");
    alice.conflict().begin().get("b", null);
    bob.set("b", "1").delete("b");
    alice.conflict().begin();
    bob.set("a", "3");
    alice.begin().get("a", "3").rollback().begin().commit().conflict();
  }

  @Test
  @Step(4)
  @SeeHint(4)
  void otherChanges_doNotConflict() {
    Client alice = start("other keys, earlier changes, reads and rollbacks cause no conflict");
    Client bob = alice.connect();
    alice.begin().get("b", null).commit();
    bob.set("a", "1");
    alice.begin().get("a", "1").set("a", "2").count("1", 0);
    bob.set("b", "1").begin().set("a", "3").rollback().begin().get("a", "1").commit();
    alice.commit().get("a", "2").count("1", 1);
  }

  @LargeTest
  @Test
  @Step(4)
  @SeeHint(4)
  void randomClients_matchAModel() {
    StoreModel.check(
        4,
        "a client sees committed data and its own changes, and conflicts exactly if another"
            + " has committed a set or delete of a key that it uses");
  }

  @Test
  @Step(4)
  @SeeHint(4)
  void deleteOfAnAbsentKey_conflicts() {
    Client alice = start("a delete counts for conflicts even if the key is absent");
    Client bob = alice.connect();
    alice.begin().get("a", null);
    bob.delete("a");
    alice.conflict().begin().delete("b");
    bob.set("b", "1");
    alice.conflict().get("b", "1");
  }

  private Client start(String rule) {
    check = rule(rule);
    return new Client("", new TransactionalStore());
  }

  /// Records each call for the failure screen, and checks the result of a read.
  private final class Client {
    private final String label;
    private final TransactionalStore store;

    Client(String label, TransactionalStore store) {
      this.label = label;
      this.store = store;
    }

    Client connect() {
      return new Client("client 2: ", store.connect());
    }

    Client set(String key, String value) {
      return run("set " + key + " \"" + value + '"', () -> store.set(key, value));
    }

    Client delete(String key) {
      return run("delete " + key, () -> store.delete(key));
    }

    Client begin() {
      return run("begin", store::begin);
    }

    Client commit() {
      return run("commit", store::commit);
    }

    Client rollback() {
      return run("rollback", store::rollback);
    }

    Client conflict() {
      check.expectThrown(ConcurrentModificationException.class).by(this::commit);
      return this;
    }

    Client get(String key, String expected) {
      return run("get " + key, () -> check.expect(expected).got(store.get(key)));
    }

    Client count(String value, int expected) {
      return run("count " + value, () -> check.expect(expected).got(store.count(value)));
    }

    Client depth(int expected) {
      return run("depth", () -> check.expect(expected).got(store.depth()));
    }

    private Client run(String call, Runnable work) {
      check.did(label + call);
      work.run();
      return this;
    }

    @Override
    public String toString() {
      return "a normal return";
    }
  }
}
