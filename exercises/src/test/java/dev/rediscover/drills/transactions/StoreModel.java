package dev.rediscover.drills.transactions;

import static dev.rediscover.drills.model.Comparison.burstLength;
import static dev.rediscover.drills.model.Comparison.call;
import static dev.rediscover.drills.model.Comparison.pickText;

import dev.rediscover.drills.model.Comparison;
import java.util.ArrayList;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.random.RandomGenerator;

/// Compares a store with plain maps, in which null is a deleted key, using only the calls up to a
/// level.
final class StoreModel implements Comparison.Model {
  private final Comparison calls;
  private final int level;
  private final Map<String, String> committed = new HashMap<>();
  private final List<Client> clients = new ArrayList<>();

  private StoreModel(Comparison calls, int level) {
    this.calls = calls;
    this.level = level;
    clients.add(new Client(new TransactionalStore()));
  }

  static void check(int level, String rule) {
    Comparison.check(rule, calls -> new StoreModel(calls, level));
    if (level == 4) {
      // A conflict takes several calls of two clients, which one key and no bursts make likely.
      Comparison.check(rule, calls -> new StoreModel(calls, level)::contend);
    }
  }

  @Override
  public void step(RandomGenerator random) {
    Client client = client(level < 4 ? 0 : random.nextInt(3));
    if (random.nextInt(8) == 0) {
      client.burst(random);
    } else {
      client.single(random, pickText(random, "a", "", "k199"));
    }
  }

  private void contend(RandomGenerator random) {
    Client client = client(random.nextInt(2));
    if (random.nextInt(6) == 0) {
      client.begin();
      client.set("a", "undone");
      client.rollback();
    } else {
      client.single(random, "a");
    }
  }

  private Client client(int index) {
    while (clients.size() <= index) {
      Client last = clients.getLast();
      calls.did(last.label + "connect");
      clients.add(new Client(last.store.connect()));
    }
    return clients.get(index);
  }

  private final class Client {
    private final String label = level < 4 ? "" : "client " + (clients.size() + 1) + ": ";
    private final TransactionalStore store;

    /// The changes of each open transaction, outermost first.
    private final List<Map<String, String>> open = new ArrayList<>();

    /// The keys that this client has used, and that any has committed, since the outermost begin.
    private final Set<String> used = new HashSet<>();

    private final Set<String> changed = new HashSet<>();

    Client(TransactionalStore store) {
      this.store = store;
    }

    void single(RandomGenerator random, String key) {
      String value = pickText(random, "x", "y", "");
      int kinds = List.of(13, 14, 17, 17).get(level - 1);
      switch (random.nextInt(kinds)) {
        case 0, 1 -> set(key, value);
        case 2, 3 -> delete(key);
        case 4, 5, 6 -> get(key);
        case 7, 8 -> {
          if (level > 1 || open.isEmpty()) {
            begin();
          }
        }
        case 9, 10, 11 -> commit();
        case 12 -> rollback();
        case 13 -> depth();
        default -> count(value);
      }
    }

    void burst(RandomGenerator random) {
      int length = burstLength(random);
      String value = pickText(random, "x", "y", "");
      switch (random.nextInt(level == 1 ? 4 : 5)) {
        case 0 -> burst(length, call("set \"k\" + i,", value), i -> set("k" + i, value));
        case 1 -> burst(length, "set \"a\", \"v\" + i", i -> set("a", "v" + i));
        case 2 -> burst(length, "delete \"k\" + i", i -> delete("k" + i));
        case 3 -> burst(length, "get \"k\" + i", i -> get("k" + i));
        default -> nest(length, random.nextBoolean());
      }
    }

    private void burst(int length, String what, IntConsumer each) {
      calls.burst(length, label + what, each);
    }

    /// Leaves one more transaction open than before, so no commit here can conflict.
    private void nest(int levels, boolean commits) {
      burst(
          levels,
          "begin, set \"a\", \"v\" + i",
          i -> {
            begin();
            set("a", "v" + i);
          });
      depth();
      burst(levels - 1, commits ? "commit" : "rollback", commits ? _ -> commit() : _ -> rollback());
    }

    private void set(String key, String value) {
      calls.did(label + call("set", key, value));
      store.set(key, value);
      write(key, value);
    }

    private void delete(String key) {
      calls.did(label + call("delete", key));
      store.delete(key);
      write(key, null);
    }

    private void write(String key, String value) {
      used.add(key);
      if (open.isEmpty()) {
        committed.put(key, value);
        clients.forEach(client -> client.changed.add(key));
      } else {
        open.getLast().put(key, value);
      }
    }

    private void get(String key) {
      used.add(key);
      String expected = committed.get(key);
      for (Map<String, String> changes : open) {
        expected = changes.getOrDefault(key, expected);
      }
      calls.expect(label + call("get", key), expected, () -> store.get(key));
    }

    private void begin() {
      calls.did(label + "begin");
      store.begin();
      if (open.isEmpty()) {
        used.clear();
        changed.clear();
      }
      open.add(new HashMap<>());
    }

    private void commit() {
      if (open.isEmpty()) {
        calls.expectThrown(label + "commit", IllegalStateException.class, store::commit);
      } else if (open.size() == 1 && conflicts()) {
        calls.expectThrown(label + "commit", ConcurrentModificationException.class, store::commit);
        open.clear();
      } else {
        calls.did(label + "commit");
        store.commit();
        open.removeLast().forEach(this::write);
      }
    }

    private void rollback() {
      if (open.isEmpty()) {
        calls.expectThrown(label + "rollback", IllegalStateException.class, store::rollback);
      } else {
        calls.did(label + "rollback");
        store.rollback();
        open.removeLast();
      }
    }

    private void depth() {
      calls.expect(label + "depth", open.size(), store::depth);
    }

    /// The page allows any count in a conflicting transaction.
    private void count(String value) {
      if (!conflicts()) {
        var visible = new HashMap<>(committed);
        open.forEach(visible::putAll);
        int expected = Collections.frequency(visible.values(), value);
        calls.expect(label + call("count", value), expected, () -> store.count(value));
      }
    }

    private boolean conflicts() {
      return !open.isEmpty() && !Collections.disjoint(used, changed);
    }
  }
}
