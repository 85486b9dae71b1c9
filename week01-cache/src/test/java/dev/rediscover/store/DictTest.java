package dev.rediscover.store;

import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.store.Tables.fixed;
import static dev.rediscover.store.Tables.get;
import static dev.rediscover.store.Tables.insert;
import static dev.rediscover.store.Tables.remove;
import static dev.rediscover.store.Tables.slice;
import static dev.rediscover.store.Tables.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.FailureDrawing;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.StarterField;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.NoSuchElementException;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;

/// A table with a fixed number of buckets: find, insert, remove.
@Exercise(value = "1.1", points = 3)
@SmallTests
@SeeHint(3)
class DictTest {
  @Test
  void find_inAnEmptyTable_findsNothing() {
    rule("find returns NONE for a missing key")
        .did("find apple")
        .expect(Dict.NONE)
        .got(fixed(4).find(slice("apple")));
  }

  @Test
  void insert_oneKey_isFoundWithItsValue() {
    Dict dict = fixed(4);
    int handle = insert(dict, "apple", "red");
    rule("find returns the handle that insert returned")
        .did("insert apple red", "find apple")
        .expect(handle)
        .got(dict.find(slice("apple")));
    rule("an entry holds its key and value")
        .did("insert apple red", "value of apple")
        .expect("red")
        .got(get(dict, "apple"));
    rule("size() is the number of keys").did("insert apple red").expect(1).got(dict.size());
  }

  @Test
  void find_equalBytesInAnotherArray_findsTheRecord() {
    Dict dict = fixed(4);
    int handle = insert(dict, "apple", "red");
    byte[] buffer = "GET apple\r\n".getBytes(StandardCharsets.UTF_8);
    rule("keys are compared by content, not by array identity or offset")
        .did("insert apple red", "find bytes 4 to 8 of \"GET apple\\r\\n\"")
        .expect(handle)
        .got(dict.find(Slice.of(buffer, 4, 5)));
  }

  @Test
  void insert_whenItsBufferIsReused_keepsTheBytesItWasGiven() {
    Dict dict = fixed(4);
    byte[] buffer = "apple=red".getBytes(StandardCharsets.UTF_8);
    dict.insert(Slice.of(buffer, 0, 5), Slice.of(buffer, 6, 3));
    Arrays.fill(buffer, (byte) '#');
    rule("insert copies the key and the value, because the caller reuses its buffer")
        .did("insert apple red, out of a buffer", "fill that buffer with #", "value of apple")
        .expect("red")
        .got(get(dict, "apple"));
  }

  @Test
  void find_aPrefixOrALongerKey_findsNothing() {
    Dict dict = fixed(1);
    insert(dict, "apple", "red");
    for (String other : new String[] {"appl", "applee", "", "apple\0", "Apple"}) {
      rule("keys are equal only if their lengths and all their bytes are equal")
          .did("insert apple red, into a table of one bucket", "find " + other)
          .expect(null)
          .got(get(dict, other));
    }
  }

  @Test
  void find_theSameTextOfOtherBytes_findsNothing() {
    // Neither is UTF-8: decoded, both are one replacement character.
    Dict dict = fixed(1);
    insert(dict, "\u00fe", "first");
    var check = rule("keys are bytes, not text").did("insert the byte FE", "find the byte FF");
    check.expect(null).got(get(dict, "\u00ff"));
    insert(dict, "\u00ff", "second");
    check.did("insert the byte FF", "find both").expect("first").got(get(dict, "\u00fe"));
    check.expect("second").got(get(dict, "\u00ff"));
  }

  @Test
  void find_twoKeysOfEqualHash_tellsThemApart() {
    String[] keys = Tables.twoKeysOfOneHash();
    Dict dict = fixed(4);
    insert(dict, keys[0], "first");
    var check =
        rule("different keys can have the same hash, so the key bytes must be compared too")
            .did(keys[0] + " and " + keys[1] + " have the same 32-bit hash")
            .did("insert " + keys[0] + " first", "find " + keys[1]);
    check.expect(null).got(get(dict, keys[1]));
    insert(dict, keys[1], "second");
    check.did("insert " + keys[1] + " second", "find both");
    check.expect("first").got(get(dict, keys[0]));
    check.expect("second").got(get(dict, keys[1]));

    remove(dict, keys[0]);
    var removal =
        rule("remove unlinks the entry with this handle, not another with the same hash")
            .did("insert two keys with the same hash", "remove the first", "find the second");
    removal.expect("second").got(get(dict, keys[1]));
    removal.holds(() -> dict.checkInvariants());
  }

  @Test
  void insert_manyKeysIntoOneBucket_findsEach() {
    Dict dict = fixed(1);
    Tables.fill(dict, 0, 100);
    for (int i = 0; i < 100; i++) {
      rule("find follows a chain of any length")
          .did("insert key:0 to key:99, into a table of one bucket", "value of key:" + i)
          .expect(String.valueOf(i))
          .got(get(dict, "key:" + i));
    }
    rule(Tables.AGREE)
        .did("insert key:0 to key:99, into a table of one bucket")
        .holds(() -> dict.checkInvariants());

    Dict pair = fixed(1);
    int apple = insert(pair, "apple", "red");
    int plum = insert(pair, "plum", "blue");
    get(pair, "apple");
    rule("a new entry goes to the front of its chain, and find does not reorder the chain")
        .did("insert apple and then plum, into a table of one bucket", "find apple")
        .expect(apple, "entries.next(plum) is apple's handle")
        .got(pair.records().get(plum, AbstractDict.CHAIN));
  }

  @Test
  @SeeHint(2)
  void insert_anyKey_goesToTheBucketThatItsLowBitsName() throws ReflectiveOperationException {
    Dict dict = fixed(8);
    Tables.fill(dict, 0, 100);
    rule("the low bits of the hash select the bucket, even for a negative hash")
        .did("insert key:0 to key:99, into a table of 8 buckets")
        .holds(() -> dict.checkInvariants());

    for (String method : new String[] {"find", "insert", "remove"}) {
      for (int moved = 0; moved <= 1; moved++) {
        rule("get the bucket array from tableOf(hashOfKey), not from buckets, because 1.2 adds a second array")
            .did("insert apple", "the test adds a second bucket array", "call " + method)
            .expect(true, method + " uses tableOf")
            .got(usesTableOf(method, moved));
      }
    }
  }

  @Test
  @SeeHint(2)
  void bucketIndex_comesFromTheLengthOfTheArrayInUse() throws IOException {
    String rule = "compute the mask from the length of the array that tableOf returns";
    var dict = new Dict(new ByteArena(), Tables.HASH, 0);
    // A presized table takes no rehash step until it has that many keys.
    dict.expect(40);
    var replaced =
        rule(rule + ", because the array can be replaced")
            .did("a bulk load replaces 4 empty buckets with 64", "insert key:0 to key:19");
    Tables.fill(dict, 0, 20);
    replaced.holds(() -> dict.checkInvariants());
    for (int i = 0; i < 20; i++) {
      replaced.expect(String.valueOf(i), "the value of key:" + i).got(get(dict, "key:" + i));
    }
    Tables.drain(dict, 0, 20);
    replaced.did("remove them").holds(() -> dict.checkInvariants());

    for (String method : new String[] {"find", "insert", "remove"}) {
      boolean isWrong = BucketReads.in(method) && catchThrowable(DictTest::growAndShrink) != null;
      FailureDrawing.clear();
      rule(rule + ", because 1.2 adds an array of another length")
          .did("look at " + method + " and the methods that it calls")
          .expect("only tableOf")
          .got(isWrong ? "a use of buckets or bucketCount()" : "only tableOf");
    }
  }

  /// Returns only if 1.2 is finished and works with this 1.1, which may then use any field.
  private static void growAndShrink() {
    Dict dict = Tables.growing();
    for (int size = 1; size <= 34; size++) {
      Tables.fill(dict, size - 1, size);
      for (int i = 0; i < size; i++) {
        assertThat(get(dict, "key:" + i)).isNotNull();
      }
    }
    Tables.drain(dict, 0, 34);
  }

  @Test
  @SeeHint(4)
  void remove_anyPlaceInAChain_keepsTheOthers() {
    for (String gone : new String[] {"a", "b", "c", "d"}) {
      Dict dict = fixed(1);
      for (String key : new String[] {"a", "b", "c", "d"}) {
        insert(dict, key, "of " + key);
      }
      remove(dict, gone);
      var check =
          rule("remove unlinks one entry and keeps the rest of its chain")
              .did("insert a, b, c, d, into a table of one bucket", "remove " + gone);
      for (String key : new String[] {"a", "b", "c", "d"}) {
        check.did("value of " + key);
        check.expect(key.equals(gone) ? null : "of " + key).got(get(dict, key));
      }
      rule(Tables.AGREE)
          .did("insert a, b, c, d, into a table of one bucket", "remove " + gone)
          .holds(() -> dict.checkInvariants());
    }
  }

  @Test
  @SeeHint(4)
  void remove_allKeys_givesEveryByteBack() {
    var arena = new ByteArena();
    Dict dict = CheckedSteps.newTable(() -> Dict.ofFixedSize(arena, Tables.HASH, 8));
    Tables.fill(dict, 0, 50);
    Tables.drain(dict, 0, 50);
    rule("remove frees the entry with entries.free(handle)")
        .did("insert key:0 to key:49", "remove them all")
        .expect(0L, "bytes of keys and values in use")
        .got(arena.usedBytes());
    rule("remove frees the entry").expect(0).got(dict.size());
  }

  @Test
  @SeeHint(4)
  void remove_thenInsert_usesTheSameRecordsAgain() {
    Dict dict = fixed(8);
    for (int round = 0; round < 20; round++) {
      Tables.fill(dict, 10 * round, 10 * round + 10);
      Tables.drain(dict, 10 * round, 10 * round + 10);
    }
    rule("the handle of a removed entry is reused")
        .did("20 times: insert 10 keys, remove them")
        .expectThat("no handle above 10", Integer.class, highest -> highest <= 10)
        .got(dict.records().highest());
  }

  @LargeTest
  @Test
  void insert_bytesOfEveryKind_comeBackAsTheyWere() {
    byte[] all = new byte[256];
    for (int i = 0; i < all.length; i++) {
      all[i] = (byte) i;
    }
    String every = text(Slice.of(all));
    String[] strings = {"", "\0", "\0\0", "\r\n", "\u00ff", every, "x".repeat(1 << 20)};
    Dict dict = fixed(2);
    for (int i = 0; i < strings.length; i++) {
      insert(dict, strings[i], strings[strings.length - 1 - i]);
    }
    for (int i = 0; i < strings.length; i++) {
      rule("keys and values are binary safe and may be empty or very large")
          .did("insert a key of " + strings[i].length() + " bytes", "its value")
          .expect(strings[strings.length - 1 - i])
          .got(get(dict, strings[i]));
    }
  }

  @Test
  @SeeHint(2)
  void insert_keysThatAreOneForStringHashCode_areSpreadOverTheBuckets() {
    // "Aa" and "BB" have the same String.hashCode, and so has every text made of them.
    Dict dict = fixed(4096);
    for (int i = 0; i < 4096; i++) {
      var key = new StringBuilder();
      for (int bit = 0; bit < 12; bit++) {
        key.append((i >> bit & 1) == 0 ? "Aa" : "BB");
      }
      insert(dict, key.toString(), "");
    }
    rule("the table uses the seeded hashOf, so an attacker cannot force collisions")
        .did("insert 4096 keys of one String.hashCode, into 4096 buckets")
        .expectThat("no chain longer than 16", Integer.class, longest -> longest <= 16)
        .got(dict.longestChain(), "the longest chain");
  }

  /// Fakes a rehash and returns whether `method` follows `tableOf`. The result does not depend on
  /// whether the part of `tableOf` that belongs to 1.2 is unwritten, wrong or correct.
  private static boolean usesTableOf(String method, int moved) throws ReflectiveOperationException {
    FailureDrawing.clear();
    Dict dict = Dict.ofFixedSize(new ByteArena(), Tables.HASH, 1);
    Slice key = slice(method.equals("insert") ? "plum" : "apple");
    int apple = dict.insert(slice("apple"), slice("red"));
    // For find, only the chosen array gets the record. A write finds a valid chain in both.
    int head = method.equals("find") ? Dict.NONE : apple;
    Method tableOf;
    try {
      StarterField.of(dict, "buckets").orElseThrow().set(new int[] {head});
      StarterField.of(dict, "oldBuckets").orElseThrow().set(new int[] {head});
      StarterField.of(dict, "moved").orElseThrow().set(moved);
      tableOf = Dict.class.getDeclaredMethod("tableOf", int.class);
    } catch (NoSuchElementException | NoSuchMethodException renamed) {
      // The solution has changed these private members, so only the tests of 1.2 can judge it.
      return true;
    }
    tableOf.setAccessible(true);
    IntSupplier newHead =
        () ->
            switch (method) {
              case "find" -> dict.find(key);
              case "insert" -> dict.insert(key, slice("blue"));
              default -> {
                dict.remove(apple);
                yield Dict.NONE;
              }
            };
    try {
      if (!(tableOf.invoke(dict, (int) Tables.HASH.hash(key)) instanceof int[] chosen)) {
        return true;
      }
      chosen[0] = apple;
      return newHead.getAsInt() == chosen[0];
    } catch (InvocationTargetException unwritten) {
      Throwable thrown = catchThrowable(newHead::getAsInt);
      // If the method itself is unwritten, the board must see its exception.
      if (thrown instanceof RuntimeException other
          && !other.toString().equals(unwritten.getCause().toString())) {
        throw other;
      }
      return thrown != null;
    }
  }
}
