package dev.rediscover.consensus;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;

/// Runs the first two steps of exercise 8.1, before the store has a client.
public final class RatisStoreLab {
  private RatisStoreLab() {}

  public static void main(String[] args) throws IOException {
    LabFolder.runAndExit(RatisStoreLab::run);
  }

  private static void run(Path folder) throws IOException {
    var store = new StoreFixture(folder);
    System.out.println("entry 1: SET fruit grape -> " + store.apply(1, "SET fruit grape"));
    System.out.println("entry 3: INCR fruit -> " + store.apply(3, "INCR fruit"));
    System.out.println("query: GET fruit -> " + store.query("GET fruit"));
    System.out.println("applied: " + store.applied());
    try (var servers = new LocalGroup(folder, Set.of(), "a", "b", "c")) {
      System.out.println("Three servers have elected " + servers.startAll());
    }
  }
}
