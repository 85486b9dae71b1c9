package dev.rediscover.store;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.ArrayList;
import java.util.Locale;
import java.util.function.Consumer;

/// Lets four threads increment one counter in your stores, and prints the totals. It stops at the
/// first method of exercise 1.5 that is not written yet.
public final class CounterLab {
  private static final int THREADS = 4;
  private static final int INCREMENTS = 250_000;
  private static final byte[] KEY = "n".getBytes(US_ASCII);

  private CounterLab() {}

  public static void main(String[] args) throws InterruptedException {
    try {
      count("LockedStore, get then set", new LockedStore(Keyspace.standalone()), CounterLab::racy);
      count("LockedStore, incrBy", new LockedStore(Keyspace.standalone()), CounterLab::atomic);
      count(
          "ReadWriteStore, incrBy", new ReadWriteStore(Keyspace.standalone()), CounterLab::atomic);
    } catch (UnsupportedOperationException e) {
      System.out.println("The rest needs " + e.getMessage());
    }
  }

  private static void racy(Store store) {
    store.set(KEY, Long.toString(read(store) + 1).getBytes(US_ASCII));
  }

  private static void atomic(Store store) {
    store.incrBy(KEY, 1);
  }

  private static long read(Store store) {
    return Long.parseLong(new String(store.get(KEY), US_ASCII));
  }

  private static void count(String title, Store store, Consumer<Store> increment)
      throws InterruptedException {
    byte[] zero = "0".getBytes(US_ASCII);
    // One call on this thread first, so that an unwritten method is reported only once.
    store.set(KEY, zero);
    increment.accept(store);
    store.set(KEY, zero);
    var threads = new ArrayList<Thread>();
    for (int t = 0; t < THREADS; t++) {
      threads.add(
          Thread.ofPlatform()
              .start(() -> {
                for (int i = 0; i < INCREMENTS; i++) {
                  increment.accept(store);
                }
              }));
    }
    for (Thread thread : threads) {
      thread.join();
    }
    System.out.printf(Locale.ROOT, "%-26s %,9d of %,d%n", title, read(store), THREADS * INCREMENTS);
  }
}
