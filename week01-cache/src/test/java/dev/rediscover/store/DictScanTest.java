package dev.rediscover.store;

import static dev.rediscover.lessons.Check.lookAt;
import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.store.Tables.drain;
import static dev.rediscover.store.Tables.fill;
import static dev.rediscover.store.Tables.growing;
import static dev.rediscover.store.Tables.insert;
import static dev.rediscover.store.Tables.rehash;
import static dev.rediscover.store.Tables.remove;
import static dev.rediscover.store.Tables.text;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.Check;
import dev.rediscover.lessons.Cohort;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;

/// Going through a table that changes meanwhile.
@Exercise(value = "1.3", points = 3)
@SmallTests
@SeeHint(3)
class DictScanTest {
  /// Far more calls than any of these tables has buckets.
  private static final int CALLS_MAX = 100_000;

  private static final String NONE_MISSING = "no key is missing";
  private static final String SEEN =
      "a key that is present throughout a scan is returned at least once";

  /// Scans from 0 to 0.
  ///
  /// @param between is called after each call, with its number
  /// @return the keys that were shown, some maybe twice
  private static List<String> scan(Dict dict, Check check, IntConsumer between) {
    List<String> shown = new ArrayList<>();
    long cursor = 0;
    for (int calls = 1; calls <= CALLS_MAX; calls++) {
      long from = cursor;
      cursor = dict.scan(cursor, handle -> shown.add(text(dict.key(handle, new Slice()))));
      explainCursor(dict, from, cursor);
      if (cursor == 0) {
        return shown;
      }
      between.accept(calls);
    }
    check
        .expect(0L, "the cursor, after at most one call per bucket")
        .got(cursor, "after " + CALLS_MAX + " calls");
    return shown;
  }

  private static List<String> scan(Dict dict) {
    return scan(dict, rule("a scan eventually returns cursor 0"), call -> {});
  }

  private static Set<String> keys(int from, int to) {
    Set<String> keys = new HashSet<>();
    for (int i = from; i < to; i++) {
      keys.add("key:" + i);
    }
    return keys;
  }

  /// The first few keys that the scan did not return.
  private static String missing(Set<String> keys, List<String> shown) {
    Set<String> rest = new HashSet<>(keys);
    shown.forEach(rest::remove);
    List<String> sorted = new ArrayList<>(rest);
    Collections.sort(sorted);
    return sorted.isEmpty() ? NONE_MISSING : "missing: " + sorted.stream().limit(5).toList();
  }

  @Test
  void scan_anEmptyTable_showsNothing() {
    rule("a scan of an empty table returns no keys").expect(List.of()).got(scan(growing()));
  }

  @Test
  void scan_aTableAtRest_showsEachKeyOnce() {
    for (int size : new int[] {1, 3, 4, 10, 100, 5000}) {
      Dict dict = growing();
      fill(dict, 0, size);
      while (rehash(dict, 100)) {
        // It grows to the end.
      }
      List<String> shown = scan(dict);
      var check =
          rule("scan visits every entry in the chain of the cursor's bucket before it "
                  + "advances, so a full scan returns each key exactly once")
              .did("insert " + size + " keys");
      check.did("scan until cursor 0").expect(NONE_MISSING);
      check.got(missing(keys(0, size), shown));
      check.expect(size, "keys returned").got(shown.size());
    }
  }

  @LargeTest
  @Test
  void scan_oneCall_showsAFewKeysOnly() {
    Dict dict = growing();
    fill(dict, 0, 10_000);
    int most = 0;
    long cursor = 0;
    int calls = 0;
    do {
      int[] shown = {0};
      cursor = dict.scan(cursor, handle -> shown[0]++);
      most = Math.max(most, shown[0]);
      calls++;
    } while (cursor != 0 && calls < CALLS_MAX);
    rule("a scan eventually returns cursor 0")
        .did("insert 10000 keys", "scan until cursor 0")
        .expect(0L, "the cursor, at the latest after as many calls as there are buckets")
        .got(cursor, "after " + calls + " calls");
    rule("one scan call visits a single bucket, or its expansions during a rehash")
        .did("insert 10000 keys", "scan until cursor 0")
        .expectThat("at most 40 keys in one call", Integer.class, m -> m <= 40)
        .got(most);
  }

  @Test
  void scan_halfwayThroughAChangeOfSize_showsEachKeyOnce() {
    lookAt(
        "Dict.scan during a rehash: visit the small array's bucket once, then each "
            + "of its expansions, advancing with the large array's mask");
    for (int steps = 0; steps < 1024; steps += 31) {
      Dict dict = growing();
      fill(dict, 0, 1000);
      while (rehash(dict, 100)) {
        // It grows to the end.
      }
      fill(dict, 1000, 1026);
      rehash(dict, steps);
      int left = dict.bucketsLeft();
      List<String> shown = scan(dict);
      rule("scan is read-only: it migrates no buckets")
          .did("insert 1026 keys", "rehash(" + steps + ")", "scan until cursor 0")
          .expect(left, "old buckets, as many as before")
          .got(dict.bucketsLeft());
      var check =
          rule("during a rehash, scan visits both arrays and returns each key once")
              .did(
                  "insert 1026 keys",
                  "rehash(" + steps + "), " + dict.bucketsLeft() + " old buckets left");
      check.did("scan until cursor 0").expect(NONE_MISSING);
      check.got(missing(keys(0, 1026), shown));
      check.expect(1026, "keys returned").got(shown.size());
    }
  }

  @LargeTest
  @Test
  void scan_whileTheTableGrows_missesNoKey() {
    for (int seed = 0; seed < 300; seed++) {
      var random = new Random(Cohort.seed("1.3/dice", seed));
      Dict dict = growing();
      int stay = 1 + random.nextInt(60);
      fill(dict, 0, stay);
      int[] next = {stay};
      int each = 1 + random.nextInt(12);
      int last = stay + random.nextInt(600);
      var check = rule(SEEN).did("seed " + seed + ": insert key:0 to key:" + (stay - 1));
      List<String> shown =
          scan(
              dict,
              check,
              call -> {
                int to = Math.min(last, next[0] + each);
                fill(dict, next[0], to);
                next[0] = to;
              });
      check.did("scan; after each call insert " + each + " keys, up to key:" + (last - 1));
      check.expect(NONE_MISSING).got(missing(keys(0, stay), shown));
    }
  }

  @LargeTest
  @Test
  void scan_whileTheTableShrinks_missesNoKey() {
    for (int seed = 0; seed < 300; seed++) {
      var random = new Random(Cohort.seed("1.3/dice", seed));
      Dict dict = growing();
      int stay = 1 + random.nextInt(30);
      int all = stay + random.nextInt(1000);
      fill(dict, 0, all);
      int[] next = {stay};
      int each = 1 + random.nextInt(40);
      var check = rule(SEEN).did("seed " + seed + ": insert key:0 to key:" + (all - 1));
      List<String> shown =
          scan(
              dict,
              check,
              call -> {
                int to = Math.min(all, next[0] + each);
                drain(dict, next[0], to);
                next[0] = to;
                rehash(dict, random.nextInt(20));
              });
      check.did(
          "scan; after each call remove " + each + " keys, but not key:0 to key:" + (stay - 1));
      check.expect(NONE_MISSING).got(missing(keys(0, stay), shown));
    }
  }

  @LargeTest
  @Test
  void scan_whileTheTableGrowsAndShrinks_missesNoKey() {
    for (int seed = 0; seed < 150; seed++) {
      var random = new Random(Cohort.seed("1.3/dice", seed));
      Dict dict = growing();
      int stay = 1 + random.nextInt(20);
      fill(dict, 0, stay);
      int[] extra = {0};
      var check = rule(SEEN).did("seed " + seed + ": insert key:0 to key:" + (stay - 1));
      check.did("scan; after each call insert or remove up to 150 other keys, rehash a little");
      List<String> shown =
          scan(
              dict,
              check,
              call -> {
                int wanted = random.nextInt(call > 500 ? 20 : 150);
                while (extra[0] < wanted) {
                  insert(dict, "other:" + extra[0]++, "");
                }
                while (extra[0] > wanted) {
                  remove(dict, "other:" + --extra[0]);
                }
                rehash(dict, random.nextInt(3));
              });
      check.expect(NONE_MISSING).got(missing(keys(0, stay), shown));
    }
  }

  @Test
  void scan_keysRemovedBefore_areNotShown() {
    Dict dict = growing();
    fill(dict, 0, 500);
    drain(dict, 100, 500);
    List<String> shown = scan(dict);
    shown.removeAll(keys(0, 100));
    rule("scan does not return removed keys")
        .did("insert key:0 to key:499", "remove key:100 to key:499", "scan until cursor 0")
        .expect(List.of(), "removed keys returned")
        .got(shown);
  }

  @Test
  void scan_aCursorThatNobodyGaveOut_isTakenAllTheSame() {
    Dict dict = growing();
    fill(dict, 0, 100);
    for (long cursor : new long[] {-1, Long.MIN_VALUE, Long.MAX_VALUE, 123_456_789_012L, 77}) {
      rule("scan accepts any long as a cursor and still terminates")
          .did("insert 100 keys", "scan from cursor " + cursor + " until cursor 0")
          .holds(() -> {
            long at = cursor;
            for (int calls = 0; calls < CALLS_MAX; calls++) {
              at = dict.scan(at, handle -> {});
              if (at == 0) {
                return;
              }
            }
            throw new AssertionError("no cursor 0 after " + CALLS_MAX + " calls");
          });
    }
  }

  @Test
  void scan_ofEightBuckets_returnsTheCursorsInReverseBinaryOrder() {
    Dict dict = Tables.fixed(8);
    long[] order = {0, 4, 2, 6, 1, 5, 3, 7, 0};
    insert(dict, "fig", "");
    for (int i = 0; i < 8; i++) {
      rule("a call visits one bucket, even an empty one, and returns the next in reverse binary order")
          .did("insert fig into a table of 8 buckets", "scan(" + order[i] + ")")
          .expect(order[i + 1])
          .got(dict.scan(order[i], handle -> {}));
    }
  }

  @Test
  void scan_duringAShrink_returnsEachKeyOnce() {
    lookAt(
        "Dict.scan: during a shrink, oldBuckets is the large array, and a bucket "
            + "can have more than two expansions");
    Dict dict = growing();
    fill(dict, 0, 200);
    rehash(dict, 1_000);
    drain(dict, 32, 200);
    for (int step = 1; step <= 300 && rehash(dict, 1); step++) {
      var check =
          rule("during a shrink, a scan of an unchanging table returns each key exactly once")
              .did(
                  "insert 200 keys, remove all but 32",
                  step + " times rehash(1)",
                  "scan until cursor 0");
      List<String> shown = scan(dict, check, call -> {});
      check.expect(NONE_MISSING).got(missing(keys(0, 32), shown));
      check.expect(32, "keys returned").got(shown.size());
      rule("scan masks the cursor during a rehash too")
          .did("a shrink is in progress", "scan(-1), which names the last bucket")
          .expect(0L)
          .got(dict.scan(-1, handle -> {}));
    }
  }

  @Test
  void scan_duringAShrink_visitsTheSmallArrayFirst() {
    Dict dict = growing();
    fill(dict, 0, 200);
    rehash(dict, 1_000);
    drain(dict, 32, 200);
    for (int step = 1; step <= 300 && rehash(dict, 1); step++) {
      int moved = 256 - dict.bucketsLeft();
      for (int cursor = 0; cursor < 64; cursor++) {
        List<Integer> lengths = new ArrayList<>();
        dict.scan(
            cursor,
            handle -> {
              long oldBucket = Tables.HASH.hash(dict.key(handle, new Slice())) & 255;
              lengths.add(oldBucket < moved ? 64 : 256);
            });
        rule("during a rehash, scan visits the small array's bucket before its expansions")
            .did("a shrink from 256 to 64 buckets has migrated " + moved, "scan(" + cursor + ")")
            .expect(lengths.stream().sorted().toList(), "the length of each visited key's array")
            .got(lengths);
      }
    }
  }

  private static void explainCursor(Dict dict, long from, long returned) {
    long next = Long.reverse(Long.reverse(from | -dict.bucketCount()) + 1);
    if (!dict.isRehashing() && returned != next && (returned != 0 || dict.size() > 0)) {
      lookAt(
          "Dict.scan: with "
              + dict.bucketCount()
              + " buckets, cursor "
              + from
              + " is followed by "
              + next
              + ", not "
              + returned
              + "; set the bits above the mask, reverse, add 1 and reverse again");
    }
  }
}
