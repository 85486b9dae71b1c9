package dev.rediscover.quiz;

import dev.rediscover.quiz.Attempt.Row;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Solves the questions of weeks 1 to 4 from their text alone, without the reference solution.
final class StoreSolvers {
  private StoreSolvers() {}

  static List<?> rehash(Attempt a) {
    boolean stopsAtEmpty = a.stated("skips any empty buckets");
    boolean migratesAtOnce = a.stated("The first step only allocates");
    boolean stepsLast = a.none("an insert takes its step after it adds the key");
    boolean insertsInNew = a.all("inserts always go into the new array");
    boolean insertsInOld = a.all("inserts always go into the old array");
    boolean skippedStayOld = a.none("a skipped bucket does not count as migrated");
    List<Integer> old = hashes(a).values().stream().map(hash -> hash & 7).toList();
    var migrated = new ArrayList<Integer>();
    var inNew = new ArrayList<Integer>();
    int moved = 0;
    for (int key = 8; key < 12; key++) {
      List<Integer> present = old.subList(0, stepsLast ? key + 1 : key);
      if (key > 8 || migratesAtOnce) {
        while (!stopsAtEmpty && moved < 8 && !present.contains(moved)) {
          moved++;
        }
        int bucket = moved++;
        migrated.add(bucket);
        IntStream.range(0, key).filter(k -> old.get(k) == bucket).forEach(inNew::add);
      }
      boolean isMigrated = skippedStayOld ? migrated.contains(old.get(key)) : old.get(key) < moved;
      if (insertsInNew || isMigrated) {
        inNew.add(key);
      }
    }
    return inNew.stream().filter(key -> key < 8 || !insertsInOld).map(Draft::letter).toList();
  }

  static List<?> scan(Attempt a) {
    int skipped = a.all("the first call visits the bucket after the cursor") ? 1 : 0;
    int calls = a.all("the scan makes one call too many") ? 6 : 5;
    int bits = a.all("the cursor keeps its three bits") ? 3 : 4;
    boolean wraps = a.none("the scan continues after the cursor returns to 0");
    int first = (Integer.reverse(a.row("cursor (\\d+)").number(1)) >>> (32 - bits)) + skipped;
    Map<String, Integer> hashes = hashes(a);
    return hashes.keySet().stream()
        .filter(key -> {
          int turn = (Integer.reverse(hashes.get(key)) >>> (32 - bits)) - first;
          return (wraps ? turn & 15 : turn) < calls && (wraps || turn >= 0);
        })
        .toList();
  }

  private static Map<String, Integer> hashes(Attempt a) {
    var hashes = new TreeMap<String, Integer>();
    a.rows("([A-L]) ([01]{4})").forEach(r -> hashes.put(r.word(1), Integer.parseInt(r.word(2), 2)));
    return hashes;
  }

  static List<?> ttl(Attempt a) {
    boolean setKeeps = a.stated("A SET replaces or clears the key's TTL");
    boolean swapsNx = a.all("NX and XX are swapped");
    boolean swapsGt = a.all("GT and LT are swapped");
    boolean comparesTtls = a.all("GT and LT compare with the original TTL, not the deadline");
    boolean incrClears = a.none("INCR clears the TTL");
    boolean noneIsZero = a.none("no TTL is less than every TTL");
    boolean neverExpires = a.none("an expired key stays");
    int noTtl = a.none("TTL replies -2 for a key without one") ? -2 : -1;
    var replies = new ArrayList<Integer>();
    int deadline = 0;
    int amount = 0;
    for (Row row : a.rows("(\\d+) s +(\\w+) k(?: 1 EX)? ?(\\d*) ?(\\w*)")) {
      int now = row.number(1);
      int asked = row.word(3).isEmpty() ? 0 : row.number(3);
      boolean has = deadline > 0;
      boolean isGone = has && now > deadline && !neverExpires;
      int none = noneIsZero ? 1 : -1;
      int order = !has ? none : comparesTtls ? asked - amount : now + asked - deadline;
      boolean sets =
          switch (row.word(4)) {
            case "NX", "XX" -> !isGone && has == (row.word(4).equals("XX") != swapsNx);
            case "GT", "LT" -> !isGone && (order > 0) == (row.word(4).equals("GT") != swapsGt);
            default -> row.match().group().contains(" EX ");
          };
      if (sets) {
        amount = asked;
        deadline = now + asked;
      } else if (row.word(2).equals("TTL")) {
        replies.add(isGone ? -2 : has ? deadline - now : noTtl);
      } else if (row.word(4).isEmpty()) {
        deadline = isGone || (row.word(2).equals("SET") ? !setKeeps : incrClears) ? 0 : deadline;
      }
    }
    return replies;
  }

  static List<?> lru(Attempt a) {
    boolean ignoresSet = a.stated("A SET of an existing key counts as an access");
    boolean missStores = a.stated("a GET of a missing key stores nothing");
    int room = a.stated("When a SET adds a fifth key") ? 3 : 4;
    boolean ignoresGet = a.all("a GET is not an access");
    var commands = new TreeMap<Integer, Row>();
    a.rows("(\\d+)\\. (\\w+) (\\w)").forEach(row -> commands.put(row.number(1), row));
    var cache = new LinkedHashSet<String>();
    var evicted = new ArrayList<String>();
    for (Row row : commands.values()) {
      boolean isSet = row.word(2).equals("SET");
      if (cache.contains(row.word(3)) ? !(isSet ? ignoresSet : ignoresGet) : isSet || missStores) {
        cache.addLast(row.word(3));
      }
      if (cache.size() > room) {
        evicted.add(cache.removeFirst());
      }
    }
    return evicted;
  }

  static List<?> everysec(Attempt a) {
    int interval = a.stated("at least 1000 ms") ? 1001 : 1000;
    boolean onWholeSeconds = a.stated("the last one is at least 1000 ms old");
    boolean onlyWithCommand = a.stated("calls poll at every multiple of 100 ms");
    int pollLead = a.stated("after any command of that moment") ? 1 : 0;
    boolean syncsIdle = a.stated("and a command has arrived since");
    boolean killLoses = a.all("kill -9 loses what has had no fsync");
    var values = new TreeMap<Integer, Integer>();
    a.rows("(\\d+) ms +SET k (\\d+)").forEach(row -> values.put(row.number(1), row.number(2)));
    int crash = a.row("crashes at (\\d+)").number(1);
    int durable = values.firstEntry().getValue();
    int synced = 0;
    for (int now = 100; now < crash; now += 100) {
      int written = values.floorEntry(now - pollLead).getValue();
      boolean isDue = onWholeSeconds ? now % 1000 == 0 : now - synced >= interval;
      if (isDue
          && (written != durable || syncsIdle)
          && (!onlyWithCommand || values.containsKey(now))) {
        durable = written;
        synced = now;
      }
    }
    return List.of(killLoses ? durable : values.lastEntry().getValue(), durable);
  }

  static List<?> recovery(Attempt a) {
    boolean keepsMulti = a.all("the MULTI of an unfinished transaction stays");
    boolean keepsTornExec = a.all("a torn EXEC completes its transaction");
    boolean keepsTorn = a.all("a torn command outside a transaction stays");
    int late = a.none("a command that ends exactly at the end of the file is torn") ? 1 : 0;
    int early = a.none("a command is complete without its last CRLF") ? 2 : 0;
    var kept = new ArrayList<Integer>();
    for (int group = 1; group <= 3; group++) {
      int length = a.row("is (\\d+), (\\d+) and (\\d+) bytes").number(group);
      int valid = 0;
      boolean isOpen = false;
      for (Row row : a.rows("(\\d+)   (\\w+)")) {
        boolean isExec = row.word(2).equals("EXEC");
        if (row.number(1) + late - early > length) {
          valid = (isOpen ? isExec && keepsTornExec : keepsTorn) ? length : valid;
          break;
        }
        boolean isMulti = row.word(2).equals("MULTI");
        isOpen = isMulti || (isOpen && !isExec);
        valid = !isOpen || (isMulti && keepsMulti) ? row.number(1) : valid;
      }
      kept.add(valid);
    }
    return kept;
  }

  static List<?> psync(Attempt a) {
    int plusOne = a.none("PSYNC names the offset, not the offset plus one") ? 0 : 1;
    int strict = a.none("the ends of the backlog and the promotion's offset are excluded") ? 1 : 0;
    boolean trustsAnyId = a.none("an unknown ID is accepted");
    boolean trustsAhead = a.none("an offset beyond the primary's is accepted");
    boolean ignoresStart = a.all("the old ID needs no backlog");
    boolean refusesOld = a.all("the old ID is never accepted");
    boolean limitsNew = a.all("the promotion's offset also limits the new ID");
    Row node = a.row("ID (\\w+) was .* offset (\\d+), .* ID (\\w+)\\..* offsets (\\d+) to (\\d+)");
    var resumed = new ArrayList<String>();
    for (Row row : a.rows("(\\w): PSYNC (\\w+) (\\d+)")) {
      int offset = row.number(3) - plusOne;
      boolean isOld = row.word(2).equals(node.word(1));
      boolean isKnown = isOld ? !refusesOld : trustsAnyId || row.word(2).equals(node.word(3));
      int end = isOld || limitsNew ? node.number(2) : trustsAhead ? offset : node.number(5);
      if (isKnown
          && (ignoresStart || offset - strict >= node.number(4))
          && offset + strict <= end) {
        resumed.add(row.word(1));
      }
    }
    return resumed;
  }

  static List<?> waiting(Attempt a) {
    int strict = a.none("an ACK of exactly the write's offset does not count") ? 1 : 0;
    boolean countsClosed = a.all("the closed replica counts");
    int primary = a.all("the primary counts") ? 1 : 0;
    List<Row> replicas = a.rows("(\\d+) +(up|closed)\n");
    var counts = new ArrayList<Long>();
    for (int group = 1; group <= 3; group++) {
      int offset = a.row("offsets (\\d+), (\\d+) and (\\d+)").number(group) + strict;
      var counted = replicas.stream().filter(row -> countsClosed || row.word(2).equals("up"));
      counts.add(primary + counted.filter(row -> row.number(1) >= offset).count());
    }
    return counts;
  }
}
