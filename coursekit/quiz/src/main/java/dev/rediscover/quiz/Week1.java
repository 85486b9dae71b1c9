package dev.rediscover.quiz;

import dev.rediscover.bytes.SipHash;
import dev.rediscover.bytes.Slice;
import dev.rediscover.store.ByteArena;
import dev.rediscover.store.Dict;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The questions on hash tables.
@NullMarked
final class Week1 {
  private static final List<String> KEYS = List.of("A B C D E F G H I J K L".split(" "));
  static final List<Generator> GENERATORS =
      List.of(
          new Generator(
              "1.2",
              "every insert went into the new array",
              new Form.Letters(12, true),
              Week1::rehash),
          new Generator(
              "1.3", "the cursor counted up by one", new Form.Letters(12, true), Week1::scan));

  private static void rehash(Draft draft) {
    var hash = new SipHash(draft.between(0, 1 << 30), 0);
    Dict dict = table(hash, KEYS.subList(0, 7));
    dict.insert(Slice.of(KEYS.get(7)), Slice.of(""));
    draft.say(
        """
        The course's hash table has 8 buckets and the 8 keys A to H, so growth is due, but it has \
        not started. These are the last four bits of each key's hash:\
        """);
    showHashes(draft, hash);
    draft.say(
        """
        A client inserts I, J, K and L in this order. Each insert first takes one rehash step, and \
        nothing else does. The first step only allocates the new array. Each later step skips any \
        empty buckets, and then migrates one bucket.\
        """);
    draft.say("Which of the 12 keys are then in the new array of 16 buckets?");
    boolean isAnyInsertedInNew = false;
    for (String key : KEYS.subList(8, 12)) {
      dict.insert(Slice.of(key), Slice.of(""));
      if (isInNew(dict, hash, key)) {
        isAnyInsertedInNew = true;
        // Its old bucket was migrated, and not only skipped.
        var earlier = KEYS.stream().limit(8);
        draft.require(earlier.anyMatch(k -> oldBucket(hash, k) == oldBucket(hash, key)));
      }
      var inNew = KEYS.stream().limit(dict.size()).filter(k -> isInNew(dict, hash, k)).toList();
      draft.step(
          "Insert %s: after its step, moved is %d. Its old bucket is %d. New array: %s",
          key, 8 - dict.bucketsLeft(), oldBucket(hash, key), inNew);
    }
    draft.require(isAnyInsertedInNew && dict.bucketsLeft() > 0);
    KEYS.forEach(key -> draft.include(key, isInNew(dict, hash, key), isInNew(dict, hash, key)));
    draft.mistaken.addAll(KEYS.subList(8, 12));
  }

  private static long oldBucket(SipHash hash, String key) {
    return hash.hash(Slice.of(key)) & 7;
  }

  private static boolean isInNew(Dict dict, SipHash hash, String key) {
    var array = (int[]) Internals.call(dict, "tableOf", (int) hash.hash(Slice.of(key)));
    return array.length == 16;
  }

  private static void scan(Draft draft) {
    var hash = new SipHash(draft.between(0, 1 << 30), 0);
    Dict small = table(hash, KEYS.subList(0, 7));
    long cursor = 0;
    for (int calls = draft.between(1, 5); calls > 0; calls--) {
      cursor = small.scan(cursor, _ -> {});
    }
    draft.say(
        """
        A client is scanning a table of 8 buckets, and its last call returned the cursor %d \
        (decimal). The table then grows to 16 buckets, and the rehash finishes. It now holds \
        these keys, shown with the last four bits of their hashes:\
        """,
        cursor);
    showHashes(draft, hash);
    draft.say("Which keys do its next five calls return? Each visits one bucket, even if empty.");
    Dict dict = table(hash, KEYS);
    long first = cursor;
    for (int call = 0; call < 5; call++) {
      var visited = new ArrayList<String>();
      long next = dict.scan(cursor, handle -> visited.add(keyOf(dict, handle)));
      draft.step("scan(%d) visits %s, finds %s, returns %d.", cursor, bits(cursor), visited, next);
      visited.forEach(key -> draft.include(key, true, false));
      draft.require(call > 0 || !visited.isEmpty());
      cursor = next;
      dict.scan(first + call, handle -> draft.mistaken.add(keyOf(dict, handle)));
    }
    // The sixth bucket has keys too, so that one call too many is a wrong answer on every sheet.
    String sixth = bits(cursor);
    draft.require(KEYS.stream().anyMatch(key -> bits(hash.hash(Slice.of(key))).equals(sixth)));
  }

  /// A table with these keys and no rehash in progress.
  private static Dict table(SipHash hash, List<String> keys) {
    var dict = new Dict(new ByteArena(), hash, 0);
    keys.forEach(key -> dict.insert(Slice.of(key), Slice.of("")));
    dict.rehash(100);
    return dict;
  }

  private static void showHashes(Draft draft, SipHash hash) {
    List<String> cells = KEYS.stream().map(k -> k + " " + bits(hash.hash(Slice.of(k)))).toList();
    for (int i = 0; i < cells.size(); i += 4) {
      draft.row("%s", String.join("    ", cells.subList(i, i + 4)));
    }
  }

  private static String bits(long number) {
    return Long.toBinaryString(16 | (number & 15)).substring(1);
  }

  private static String keyOf(Dict dict, int handle) {
    return dict.key(handle, new Slice()).toString();
  }
}
