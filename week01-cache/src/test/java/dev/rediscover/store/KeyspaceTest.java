package dev.rediscover.store;

import static dev.rediscover.lessons.Check.lookAt;
import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.store.SetCondition.ALWAYS;
import static dev.rediscover.store.SetCondition.IF_ABSENT;
import static dev.rediscover.store.SetCondition.IF_PRESENT;
import static dev.rediscover.store.Tables.slice;
import static dev.rediscover.store.Tables.text;

import com.sun.management.ThreadMXBean;
import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;

/// What SET, GET, DEL and their relatives do to strings.
@Exercise(value = "1.4", points = 4)
@Step(4)
@SmallTests
@SeeHint(3)
class KeyspaceTest {
  private static final String NOT_AN_INTEGER = "ERR value is not an integer or out of range";
  private static final String OVERFLOW = "ERR increment or decrement would overflow";
  private static final String TOO_LONG =
      "ERR string exceeds maximum allowed size (proto-max-bulk-len)";
  private static final String WRONG_TYPE =
      "WRONGTYPE Operation against a key holding the wrong kind of value";

  private final Keyspace keyspace = new Keyspace(Tables.growing());

  /// GET: the value, or null if there is no such key.
  private String get(String key) {
    var into = new Slice();
    byte[] unset = into.array();
    if (!keyspace.get(slice(key), into)) {
      return null;
    }
    int handle = keyspace.record(slice(key));
    if (into.array() == unset && handle != Dict.NONE && keyspace.dict().valueLength(handle) > 0) {
      rule("assigning a parameter (into = ...) changes nothing for the caller, so pass the "
              + "caller's slice on: string(handle, into)")
          .did("GET " + key + ", for which Keyspace.get returned true")
          .expect("into points at the value")
          .got("into is still empty");
    }
    return text(into);
  }

  private void put(String key, String value) {
    keyspace.put(slice(key), slice(value));
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void get_whatWasPut_findsIt() {
    rule("a missing key has no value").did("GET a").expect(null).got(get("a"));
    put("a", "1");
    put("b", "");
    rule("GET returns the value that SET stored").did("SET a 1", "GET a").expect("1").got(get("a"));
    rule("the empty string is a value").did("SET b \"\"", "GET b").expect("").got(get("b"));
    rule("size() is the number of keys")
        .did("SET a 1", "SET b \"\"")
        .expect(2)
        .got(keyspace.size());
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void put_overAnOldValue_replacesAllOfIt() {
    for (String value :
        new String[] {"a longer value than the first", "x", "", "y".repeat(100_000)}) {
      put("a", "first");
      put("a", value);
      rule("SET replaces the whole value, whatever its length")
          .did("SET a first", "SET a, " + value.length() + " bytes", "GET a")
          .expect(value)
          .got(get("a"));
    }
    rule("overwriting a key does not add an entry").expect(1).got(keyspace.size());
  }

  @Test
  @Step(2)
  @SeeHint(4)
  void delete_aKey_isTrueOnce() {
    put("a", "1");
    put("b", "2");
    var check = rule("DEL removes the key and returns whether it existed");
    check.did("SET a 1", "SET b 2", "DEL a").expect(true).got(keyspace.delete(slice("a")));
    check.did("GET a").expect(null).got(get("a"));
    check.did("EXISTS a").expect(false).got(keyspace.exists(slice("a")));
    check.did("DEL a").expect(false).got(keyspace.delete(slice("a")));
    check.did("GET b").expect("2").got(get("b"));
  }

  @Test
  @Step(2)
  @SeeHint(4)
  void set_withACondition_asksForTheKeyFirst() {
    check(null, IF_PRESENT, false, null);
    check(null, IF_ABSENT, true, "new");
    check("old", IF_ABSENT, false, "old");
    check("old", IF_PRESENT, true, "new");
    check(null, ALWAYS, true, "new");
    check("old", ALWAYS, true, "new");
  }

  private void check(String before, SetCondition condition, boolean isSet, String after) {
    keyspace.delete(slice("k"));
    if (before != null) {
      put("k", before);
    }
    var check =
        rule(
            "set calls put and returns true for ALWAYS, for IF_ABSENT (NX) on a missing "
                + "key and for IF_PRESENT (XX) on an existing key; otherwise it only returns "
                + "false");
    check.did(before == null ? "k does not exist" : "SET k old", "SET k new, " + condition);
    check.expect(isSet, "whether it is set").got(keyspace.set(slice("k"), slice("new"), condition));
    check.did("GET k").expect(after).got(get("k"));
  }

  @Test
  @Step(3)
  @SeeHint(2)
  void incrBy_aNumber_addsToIt() {
    long[][] sums = {
      {0, 5, 5},
      {5, -7, -2},
      {10, 0, 10},
      {99, 1, 100},
      {Long.MAX_VALUE - 1, 1, Long.MAX_VALUE},
      {Long.MIN_VALUE + 1, -1, Long.MIN_VALUE},
      {Long.MIN_VALUE, Long.MAX_VALUE, -1},
      {-1, Long.MIN_VALUE + 1, Long.MIN_VALUE}
    };
    for (long[] sum : sums) {
      put("n", Long.toString(sum[0]));
      var check = rule("INCRBY returns the sum and stores it as a decimal string");
      check.did("SET n " + sum[0], "INCRBY n " + sum[1]);
      check.expect(sum[2]).got(keyspace.incrBy(slice("n"), sum[1]));
      check.did("GET n").expect(Long.toString(sum[2])).got(get("n"));
    }
    var check = rule("INCRBY treats a missing key as 0").did("m does not exist", "INCRBY m -3");
    check.expect(-3L).got(keyspace.incrBy(slice("m"), -3));
    check.did("GET m").expect("-3").got(get("m"));
  }

  @Test
  @Step(3)
  @SeeHint(2)
  void incrBy_whatIsNoNumber_failsAndChangesNothing() {
    lookAt("Keyspace.incrBy: if Numbers.parseLong is empty, throw StoreException.notAnInteger()");
    String[] texts = {
      "",
      "abc",
      " 10",
      "10 ",
      "+5",
      "1.0",
      "1e3",
      "0x10",
      "-",
      "-0",
      "007",
      "9223372036854775808",
      "-9223372036854775809",
      "18446744073709551616",
      "1\n"
    };
    for (String text : texts) {
      put("n", text);
      var check = rule("INCRBY accepts only canonical decimal integers");
      check.did("SET n " + text, "INCRBY n 1");
      check
          .expectThrown(StoreException.class, NOT_AN_INTEGER)
          .by(() -> keyspace.incrBy(slice("n"), 1));
      check.did("GET n").expect(text, "a failed command changes nothing").got(get("n"));
    }
  }

  @Test
  @Step(3)
  @SeeHint(2)
  void incrBy_beyond64Bits_failsAndChangesNothing() {
    lookAt(
        "Keyspace.incrBy: before the write, turn the ArithmeticException of "
            + "Math.addExact into StoreException.overflow()");
    long[][] tooMuch = {
      {Long.MAX_VALUE, 1},
      {Long.MIN_VALUE, -1},
      {1, Long.MAX_VALUE},
      {-2, Long.MIN_VALUE},
      {Long.MAX_VALUE, Long.MAX_VALUE},
      {Long.MIN_VALUE, Long.MIN_VALUE}
    };
    for (long[] sum : tooMuch) {
      put("n", Long.toString(sum[0]));
      var check = rule("INCRBY rejects a 64-bit overflow and leaves the value unchanged");
      check.did("SET n " + sum[0], "INCRBY n " + sum[1]);
      check
          .expectThrown(StoreException.class, OVERFLOW)
          .by(() -> keyspace.incrBy(slice("n"), sum[1]));
      check.did("GET n").expect(Long.toString(sum[0])).got(get("n"));
    }
  }

  @Test
  void append_toAString_addsBehindIt() {
    lookAt(
        "Keyspace.append: insert an empty value if the key is missing, resize it, "
            + "fetch its slice again, copy the suffix to value.offset() plus the old "
            + "length, and return the new length");
    var check = rule("APPEND writes after the last byte and creates a missing key");
    check
        .did("a does not exist", "APPEND a \"\"")
        .expect(0)
        .got(keyspace.append(slice("a"), slice("")));
    check.did("EXISTS a").expect(true, "APPEND created it").got(keyspace.exists(slice("a")));
    check.did("APPEND a ab").expect(2).got(keyspace.append(slice("a"), slice("ab")));
    check.did("APPEND a \\0c").expect(4).got(keyspace.append(slice("a"), slice("\0c")));
    check.did("APPEND a \"\"").expect(4).got(keyspace.append(slice("a"), slice("")));
    check.did("GET a").expect("ab\0c").got(get("a"));
  }

  @Test
  void append_manyTimes_keepsEveryByte() {
    var expected = new StringBuilder();
    for (int i = 0; i < 3000; i++) {
      String piece = i + ",";
      expected.append(piece);
      keyspace.append(slice("log"), slice(piece));
      put("other:" + i, piece);
    }
    var check =
        rule(
            "a growing string keeps its bytes when resizeValue moves it, so fetch its slice after the resize");
    check.did("3000 times: APPEND log, SET another key", "GET log");
    check.expect(expected.length(), "bytes").got(get("log").length());
    check.expect(expected.toString()).got(get("log"));
  }

  @LargeTest
  @Test
  void append_manyTimes_copiesEachByteAFewTimes() {
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    Slice piece = slice("x".repeat(100));
    keyspace.append(slice("log"), piece);
    long before = threads.getCurrentThreadAllocatedBytes();
    for (int i = 1; i < 5000; i++) {
      keyspace.append(slice("log"), piece);
    }
    rule("APPEND extends the value in place with resizeValue and does not copy it each time")
        .did("5000 times: APPEND log, 100 bytes, which is half a megabyte in the end")
        .expectThat("less than 8 MiB allocated", Long.class, bytes -> bytes < 8 << 20)
        .measured(threads.getCurrentThreadAllocatedBytes() - before, "bytes allocated");
  }

  @Test
  void appendAndSetRange_ofAnyLength_markTheStringAsChangedInPart() {
    var check =
        rule(
            "APPEND and SETRANGE call resizeValue, which marks the string as modified in "
                + "place");
    put("s", "Hello");
    check.did("SET s Hello").expect(false, "modified in place").got(isChangedInPart("s"));
    keyspace.setRange(slice("s"), 1, slice("u"));
    check.did("SETRANGE s 1 u").expect(true, "modified in place").got(isChangedInPart("s"));
    put("s", "Hello");
    check.did("SET s Hello").expect(false, "modified in place").got(isChangedInPart("s"));
    keyspace.append(slice("s"), slice("!"));
    check.did("APPEND s !").expect(true, "modified in place").got(isChangedInPart("s"));
    put("s", "Hello");
    keyspace.append(slice("s"), slice(""));
    check.did("SET s Hello", "APPEND s \"\"").expect(true, "also if no byte was added");
    check.got(isChangedInPart("s"));
    put("s", "Hello");
    keyspace.setRange(slice("s"), 10_000, slice("!"));
    check.did("SET s Hello", "SETRANGE s 10000 !").expect(true, "also in a larger cell");
    check.got(isChangedInPart("s"));
  }

  private boolean isChangedInPart(String key) {
    return keyspace.isChangedInPart(keyspace.find(slice(key)));
  }

  @LargeTest
  @Test
  void appendAndSetRange_beyondTheLimit_failAndChangeNothing() {
    keyspace.limitStrings(1000);
    put("s", "x".repeat(990));
    var check = rule("the length is checked before anything is allocated or changed");
    check.did("the limit is 1000 bytes", "SET s, 990 bytes", "APPEND s, 11 bytes");
    check
        .expectThrown(StoreException.class, TOO_LONG)
        .by(() -> keyspace.append(slice("s"), slice("y".repeat(11))));
    long[] offsets = {1000, 1L << 31, 1L << 32, Long.MAX_VALUE};
    for (long offset : offsets) {
      check.did("SETRANGE s " + offset + " y");
      check
          .expectThrown(StoreException.class, TOO_LONG)
          .by(() -> keyspace.setRange(slice("s"), offset, slice("y")));
      check.did("SETRANGE t " + offset + " y");
      check
          .expectThrown(StoreException.class, TOO_LONG)
          .by(() -> keyspace.setRange(slice("t"), offset, slice("y")));
    }
    check.did("SET s, 1001 bytes");
    check
        .expectThrown(StoreException.class, TOO_LONG)
        .by(() -> keyspace.put(slice("s"), slice("y".repeat(1001))));
    check.did("GET s").expect("x".repeat(990)).got(get("s"));
    check.did("APPEND t, 1001 bytes");
    check
        .expectThrown(StoreException.class, TOO_LONG)
        .by(() -> keyspace.append(slice("t"), slice("y".repeat(1001))));
    check.did("GET t").expect(null).got(get("t"));
    check.did("APPEND s, 10 bytes").expect(1000);
    check.got(keyspace.append(slice("s"), slice("y".repeat(10))));
    check.did("SETRANGE s 999 z").expect(1000).got(keyspace.setRange(slice("s"), 999, slice("z")));
  }

  @Test
  void stringCommands_onAnotherType_failAndChangeNothing() {
    var thing = new Fakes.Thing(100);
    keyspace.put(slice("l"), thing);
    var check = rule("a string command on another type fails with WRONGTYPE and changes nothing");
    check.did("l holds a list");
    check
        .did("GET l")
        .expectThrown(StoreException.class, WRONG_TYPE)
        .by(() -> keyspace.get(slice("l"), new Slice()));
    check
        .did("INCRBY l 1")
        .expectThrown(StoreException.class, WRONG_TYPE)
        .by(() -> keyspace.incrBy(slice("l"), 1));
    check
        .did("APPEND l x")
        .expectThrown(StoreException.class, WRONG_TYPE)
        .by(() -> keyspace.append(slice("l"), slice("x")));
    check
        .did("APPEND l \"\"")
        .expectThrown(StoreException.class, WRONG_TYPE)
        .by(() -> keyspace.append(slice("l"), slice("")));
    check
        .did("SETRANGE l 0 x")
        .expectThrown(StoreException.class, WRONG_TYPE)
        .by(() -> keyspace.setRange(slice("l"), 0, slice("x")));
    check
        .did("SETRANGE l 0 \"\"")
        .expectThrown(StoreException.class, WRONG_TYPE)
        .by(() -> keyspace.setRange(slice("l"), 0, slice("")));
    check.expect(thing, "the list is unchanged").got(keyspace.object(keyspace.find(slice("l"))));
    check.did("SET l \"now a string\"", "GET l").expect("now a string", "SET replaces any type");
    put("l", "now a string");
    check.got(get("l"));
  }

  @Test
  void anyChange_givenBytesOfTheStoreItself_writesThem() {
    String[] values = {"0123456789", "x".repeat(57) + "end", "y".repeat(20_000) + "end"};
    for (String value : values) {
      var check =
          rule("a slice filled by GET is a valid argument for the next write")
              .did("SET a, " + value.length() + " bytes", "GET a");
      check.did("SET b with those bytes").expect(value);
      put("a", value);
      keyspace.put(slice("b"), stored("a"));
      check.got(get("b"));

      check.did("SET a with those bytes").expect(value);
      keyspace.put(slice("a"), stored("a"));
      check.got(get("a"));

      check.did("APPEND a with those bytes").expect(value + value);
      keyspace.append(slice("a"), stored("a"));
      check.got(get("a"));

      put("a", value);
      check.did("SET a", "SETRANGE a 3 with its own bytes").expect(value.substring(0, 3) + value);
      keyspace.setRange(slice("a"), 3, stored("a"));
      check.got(get("a"));
    }
  }

  private Slice stored(String key) {
    var into = new Slice();
    keyspace.get(slice(key), into);
    return into;
  }

  @Test
  @Step(2)
  @SeeHint(4)
  void rename_ontoAnotherKey_movesTheValue() {
    put("a", "1");
    put("b", "a longer value, to be replaced");
    var check = rule("RENAME moves the value and overwrites the destination");
    check.did("SET a 1", "SET b …", "RENAME a b").expect(true);
    check.got(keyspace.rename(slice("a"), slice("b")));
    check.did("GET a").expect(null).got(get("a"));
    check.did("GET b").expect("1").got(get("b"));
    check.did("RENAME b b").expect(true).got(keyspace.rename(slice("b"), slice("b")));
    check.did("GET b").expect("1").got(get("b"));
    check.did("RENAME none b").expect(false).got(keyspace.rename(slice("none"), slice("b")));
    check.did("GET b").expect("1").got(get("b"));
  }

  @Test
  void copy_toAnotherKeyOrKeyspace_sharesNothing() {
    put("a", "1");
    var other = new Keyspace(Tables.growing());
    int handle = keyspace.find(slice("a"));
    keyspace.copy(handle, keyspace, slice("b"));
    keyspace.copy(handle, other, slice("a"));
    keyspace.append(slice("a"), slice("x"));
    var check = rule("COPY creates an independent value").did("SET a 1", "COPY a b", "APPEND a x");
    check.did("GET a").expect("1x").got(get("a"));
    check.did("GET b").expect("1").got(get("b"));
    var into = new Slice();
    other.get(slice("a"), into);
    check.did("GET a of the other keyspace").expect("1").got(text(into));
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void put_aNewKeyBeyondTheLimit_failsAndCreatesNothing() {
    keyspace.limitStrings(10);
    var check = rule("write checks the length for a new key too");
    check.did("the limit is 10 bytes", "SET a, 11 bytes");
    check
        .expectThrown(StoreException.class, TOO_LONG)
        .by(() -> keyspace.put(slice("a"), slice("x".repeat(11))));
    check.did("GET a").expect(null).got(get("a"));
    put("a", "x".repeat(10));
    check.did("SET a, 10 bytes", "GET a").expect("x".repeat(10)).got(get("a"));
  }
}
