package dev.rediscover.store;

import dev.rediscover.bytes.Slice;
import java.util.Locale;
import java.util.function.Supplier;

/// Runs commands on your keyspace and prints each result with the hooks' notifications. It stops at
/// the first method of exercise 1.4 that is not written yet.
public final class KeyspaceLab {
  private final Keyspace keyspace = Keyspace.standalone();
  private final Fakes.Deadlines deadlines = new Fakes.Deadlines();
  private final Fakes.Journal journal = new Fakes.Journal(keyspace);

  private KeyspaceLab() {
    keyspace.plugIn(deadlines);
  }

  public static void main(String[] args) {
    try {
      new KeyspaceLab().run();
    } catch (UnsupportedOperationException e) {
      System.out.println("The rest needs " + e.getMessage());
    }
  }

  private void run() {
    Slice a = Slice.of("a");
    Slice n = Slice.of("n");
    show("SET a 1", () -> set(a, "1"));
    show("SET a 2", () -> set(a, "2"));
    show("GET a", () -> get(a));
    show("GET n", () -> get(n));

    show("SET a 3 NX", () -> keyspace.set(a, Slice.of("3"), SetCondition.IF_ABSENT));
    show("SET n 7 NX", () -> keyspace.set(n, Slice.of("7"), SetCondition.IF_ABSENT));
    show("DEL n", () -> keyspace.delete(n));
    keyspace.setDeadlineMillis(keyspace.peek(a), 100);
    deadlines.nowMillis = 101;
    journal.take();
    show("GET a (expired)", () -> get(a));

    show("INCRBY n 41", () -> keyspace.incrBy(n, 41));
    show("INCRBY n 1", () -> keyspace.incrBy(n, 1));
    show("INCRBY n 2^63-1", () -> keyspace.incrBy(n, Long.MAX_VALUE));

    show("APPEND a Hello", () -> keyspace.append(a, Slice.of("Hello")));
    show("APPEND a !", () -> keyspace.append(a, Slice.of("!")));
    show("GET a", () -> get(a));
  }

  private String set(Slice key, String value) {
    keyspace.put(key, Slice.of(value));
    return "OK";
  }

  private String get(Slice key) {
    var value = new Slice();
    return keyspace.get(key, value) ? value.toString() : "(nil)";
  }

  private void show(String command, Supplier<Object> action) {
    Object result;
    try {
      result = action.get();
    } catch (StoreException e) {
      result = "(error)";
    }
    System.out.printf(Locale.ROOT, "%-16s %-8s %s%n", command, result, journal.take());
  }
}
