package dev.rediscover.expiry;

import dev.rediscover.bytes.Slice;
import java.util.Locale;

/// Runs the steps of exercise 2.1 on a manual clock, up to the first method that is not written
/// yet.
public final class TtlLab {
  private TtlLab() {}

  public static void main(String[] args) {
    try {
      lazyExpiration();
      arguments();
      commands();
    } catch (UnsupportedOperationException e) {
      System.out.println("The rest needs " + e.getMessage());
    }
  }

  private static void lazyExpiration() {
    var db = new MortalKeys();
    db.set("grape", 100);
    db.clock.advance(100);
    show("GET at the deadline", db.get("grape"));
    db.clock.advance(1);
    show("keys stored 1 ms later", db.keyspace.size());
    show("GET", db.get("grape"));
    show("keys stored", db.keyspace.size());
  }

  private static void arguments() {
    long deadline = ExpireTime.IN_SECONDS.deadlineMillis(10, 5_000, "expire");
    show("10 seconds from time 5000", deadline);
    ExpireOptions gt = ExpireOptions.NONE.with(Slice.of("GT")).checked();
    show("GT allows a move to 12000", gt.allow(deadline, 12_000));
    show("GT allows a move to 20000", gt.allow(deadline, 20_000));
  }

  private static void commands() {
    var db = new MortalKeys();
    db.set("fig");
    Slice fig = Slice.of("fig");
    long now = db.clock.getAsLong();
    show("EXPIRE fig 10", Lifetime.limit(db.keyspace, fig, now + 10_000, ExpireOptions.NONE, now));
    db.clock.advance(3);
    long remaining = Lifetime.remainingMillis(db.keyspace, fig, db.clock.getAsLong());
    show("PTTL fig, 3 ms later", remaining);
    show("TTL fig", Lifetime.toSeconds(remaining));
  }

  private static void show(String action, Object result) {
    System.out.printf(Locale.ROOT, "%-27s %s%n", action, result);
  }
}
