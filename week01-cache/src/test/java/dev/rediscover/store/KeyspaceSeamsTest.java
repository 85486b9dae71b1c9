package dev.rediscover.store;

import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.store.Tables.slice;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.Check;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// What a keyspace tells those who plug in: deadlines, eviction, a listener.
@Exercise("1.4")
@Step(4)
@SmallTests
@SeeHint(3)
class KeyspaceSeamsTest extends KeyspaceFixture {
  @Test
  @Step(2)
  @SeeHint(4)
  void put_aNewKeyAndAnOldOne_tellsOfTheInsertOrTheUse_andOfTheChange() {
    put("a", "1");
    heard("SET a 1, a new key", "added a", "changed a");
    put("a", "2");
    heard("SET a 2, an old key", "touched a", "changed a");
    keyspace.set(slice("a"), slice("3"), SetCondition.IF_ABSENT);
    heard("SET a 3 NX, which sets nothing");
    keyspace.putKeepingDeadline(slice("a"), slice("4"));
    heard("SET a 4 KEEPTTL", "touched a", "changed a");
    int written = keyspace.putKeepingDeadline(slice("b"), slice("5"));
    heard("SET b 5 KEEPTTL, a new key", "added b", "changed b");
    rule("a write returns the handle of its entry")
        .did("SET b 5 KEEPTTL, a new key")
        .expect(keyspace.peek(slice("b")), "the handle under which b is found")
        .got(written);

    keyspace.set(slice("a"), slice("6"), SetCondition.IF_PRESENT);
    heard("SET a 6 XX, an old key", "touched a", "changed a");
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void put_aNewAndAnExistingKey_notifiesTheHooksAndReturnsTheHandle() {
    var check = rule("put returns the handle of the key's entry");
    int created = put("a", "1");
    heard("SET a 1, a new key", "added a", "changed a");
    check.did("SET a 1").expect(keyspace.peek(slice("a"))).got(created);
    check.did("SET a 2").expect(created).got(put("a", "2"));
    heard("SET a 2, an existing key", "touched a", "changed a");
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void get_andExists_tellOfAUseOrNot() {
    put("a", "1");
    journal.take();
    keyspace.get(slice("a"), new Slice());
    heard("GET a", "touched a");
    keyspace.exists(slice("a"));
    heard("EXISTS a, which is not an access");
    keyspace.get(slice("b"), new Slice());
    heard("GET b, a missing key");
  }

  @Test
  @Step(2)
  @SeeHint(4)
  void delete_tellsTheListener_andEvictionWhileTheRecordIsThere() {
    put("a", "1");
    journal.take();
    keyspace.delete(slice("b"));
    heard("DEL b, a missing key");
    keyspace.delete(slice("a"));
    heard("DEL a", "deleted a", "dropped a");
  }

  @Test
  void appendIncrAndSetRange_tellOfOneUseAndOneChange() {
    keyspace.incrBy(slice("n"), 1);
    heard("INCR n, a new key", "added n", "changed n");
    keyspace.incrBy(slice("n"), 1);
    heard("INCR n, an old key", "touched n", "changed n");
    keyspace.append(slice("n"), slice("x"));
    heard("APPEND n x", "touched n", "changed n");
    keyspace.setRange(slice("n"), 9, slice("y"));
    heard("SETRANGE n 9 y", "touched n", "changed n");

    keyspace.append(slice("n"), slice(""));
    heard("APPEND n \"\"", "touched n", "changed n");
    keyspace.setRange(slice("n"), 1, slice(""));
    heard("SETRANGE n 1 \"\"", "touched n");
  }

  @Test
  void aCommandThatFails_createsNothing_andTellsOfNoChange() {
    keyspace.limitStrings(100);
    put("a", "not a number");
    journal.take();
    var check = rule("a failed command changes nothing").did("SET a \"not a number\"");
    check.did("INCR a").expectThrown(StoreException.class).by(() -> keyspace.incrBy(slice("a"), 1));
    check
        .did("SETRANGE b 1000 x")
        .expectThrown(StoreException.class)
        .by(() -> keyspace.setRange(slice("b"), 1000, slice("x")));
    put("d", "1");
    keyspace.setDeadlineMillis(keyspace.find(slice("d")), 100);
    keyspace.put(slice("l"), new Fakes.Thing(10));
    journal.take();
    for (String key : new String[] {"d", "l"}) {
      check
          .did("SET " + key + ", 1000 bytes")
          .expectThrown(StoreException.class)
          .by(() -> put(key, "x".repeat(1000)));
    }
    check.did("d has the deadline 100").expect(100L, "the deadline is unchanged");
    check.got(deadlines.deadlineMillis(keyspace.find(slice("d"))));
    check.did("l holds a list").expect(ValueType.LIST, "the list is unchanged");
    check.got(keyspace.type(keyspace.find(slice("l"))));
    List<String> changes =
        journal.take().stream().filter(line -> !line.startsWith("touched")).toList();
    check.expect(List.of(), "no notifications").got(changes);
    check.expect(3, "keys").got(keyspace.size());

    check
        .did("INCRBY d " + Long.MAX_VALUE)
        .expectThrown(StoreException.class)
        .by(() -> keyspace.incrBy(slice("d"), Long.MAX_VALUE));
    check
        .did("APPEND d, 1000 bytes")
        .expectThrown(StoreException.class)
        .by(() -> keyspace.append(slice("d"), slice("x".repeat(1000))));
    check
        .did("SET d, 1000 bytes, KEEPTTL")
        .expectThrown(StoreException.class)
        .by(() -> keyspace.putKeepingDeadline(slice("d"), slice("x".repeat(1000))));
    check
        .expect(List.of(), "no notifications")
        .got(journal.take().stream().filter(line -> !line.startsWith("touched")).toList());
  }

  @Test
  void put_overADeadline_takesItAway() {
    for (String command : new String[] {"SET", "SET KEEPTTL", "INCR", "APPEND", "SETRANGE"}) {
      put("a", "1");
      keyspace.setDeadlineMillis(keyspace.find(slice("a")), 100);
      switch (command) {
        case "SET" -> put("a", "2");
        case "SET KEEPTTL" -> keyspace.putKeepingDeadline(slice("a"), slice("2"));
        case "INCR" -> keyspace.incrBy(slice("a"), 1);
        case "APPEND" ->
            keyspace.append(slice("a"), slice("a value that must move elsewhere".repeat(9)));
        default -> keyspace.setRange(slice("a"), 500, slice("x"));
      }
      rule("SET clears the TTL; SET KEEPTTL, INCR, APPEND and SETRANGE keep it")
          .did("SET a 1", "its deadline is 100", command + " a", "its deadline")
          .expect(command.equals("SET") ? Expiry.NO_DEADLINE : 100L)
          .got(deadlines.deadlineMillis(keyspace.find(slice("a"))));
    }
    List<Long> heard = new ArrayList<>();
    keyspace.plugIn(
        new KeyspaceListener() {
          @Override
          public void changed(Slice key) {
            heard.add(deadlines.deadlineMillis(keyspace.peek(key)));
          }
        });
    keyspace.setDeadlineMillis(keyspace.find(slice("a")), 100);
    put("a", "3");
    rule("the listener is notified last, after the TTL has been cleared")
        .did("the deadline of a is set to 100", "SET a 3", "the deadline, asked by the listener")
        .expect(List.of(100L, Expiry.NO_DEADLINE))
        .got(heard);
  }

  @Test
  void anyCommand_onADeadKey_findsNothingAndRemovesIt() {
    for (String command :
        new String[] {"GET", "EXISTS", "DEL", "SET NX", "INCR", "APPEND", "SETRANGE"}) {
      put("a", "7");
      keyspace.setDeadlineMillis(keyspace.find(slice("a")), 100);
      deadlines.nowMillis = 101;
      journal.take();
      Object answer =
          switch (command) {
            case "GET" -> keyspace.get(slice("a"), new Slice());
            case "EXISTS" -> keyspace.exists(slice("a"));
            case "DEL" -> keyspace.delete(slice("a"));
            case "SET NX" -> keyspace.set(slice("a"), slice("1"), SetCondition.IF_ABSENT);
            case "INCR" -> keyspace.incrBy(slice("a"), 1);
            case "APPEND" -> keyspace.append(slice("a"), slice("1"));
            default -> keyspace.setRange(slice("a"), 0, slice("1"));
          };
      var check =
          rule("every command treats an expired key as missing and removes it")
              .did("SET a 7", "its deadline is past", command + " a");
      check
          .expect(
              switch (command) {
                case "GET", "EXISTS", "DEL" -> false;
                case "SET NX" -> true;
                case "INCR" -> 1L;
                default -> 1;
              })
          .got(answer);
      List<String> told = journal.take();
      check.expect(List.of("expired a", "dropped a"), "the first notifications");
      check.got(told.subList(0, Math.min(2, told.size())));
      check.expect(0, "deadlines are left").got(deadlines.size());
      deadlines.nowMillis = 0;
      keyspace.delete(slice("a"));
    }
  }

  @Test
  @Step(3)
  @SeeHint(2)
  void aHandleThatIsUsedAgain_inheritsNothing() {
    int old = put("a", "1");
    keyspace.setDeadlineMillis(old, 100);
    keyspace.delete(slice("a"));
    keyspace.incrBy(slice("b"), 2);
    int handle = keyspace.find(slice("b"));
    rule("remove clears the TTL, so a reused handle does not inherit it")
        .did("SET a 1", "its deadline is 100", "DEL a", "INCRBY b 2: the same handle again")
        .expect(Expiry.NO_DEADLINE)
        .got(deadlines.deadlineMillis(handle));
    int thing = keyspace.put(slice("c"), new Fakes.Thing(10));
    keyspace.remove(thing, KeyspaceListener.Removal.EVICTED);
    put("d", "3");
    rule("remove drops the object, so a reused handle does not inherit it")
        .did("c holds a list", "c is evicted", "SET d 3: the same handle again", "TYPE d")
        .expect(ValueType.STRING)
        .got(keyspace.type(keyspace.find(slice("d"))));
  }

  @Test
  @Step(2)
  @SeeHint(4)
  void renameAndCopy_takeTheDeadlineAlong() {
    put("a", "1");
    put("b", "2");
    keyspace.setDeadlineMillis(keyspace.find(slice("a")), 100);
    keyspace.setDeadlineMillis(keyspace.find(slice("b")), 200);
    keyspace.copy(keyspace.find(slice("a")), keyspace, slice("c"));
    keyspace.rename(slice("a"), slice("b"));
    var check = rule("COPY and RENAME carry over the TTL").did("a with deadline 100, b with 200");
    check.did("COPY a c").expect(100L, "the deadline of c");
    check.got(deadlines.deadlineMillis(keyspace.find(slice("c"))));
    check.did("RENAME a b").expect(100L, "the deadline of b");
    check.got(deadlines.deadlineMillis(keyspace.find(slice("b"))));
    put("d", "4");
    keyspace.rename(slice("d"), slice("b"));
    check.did("SET d 4", "RENAME d b").expect(Expiry.NO_DEADLINE, "the deadline of b");
    check.got(deadlines.deadlineMillis(keyspace.find(slice("b"))));
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void clear_tellsOnceAndLeavesNothing() {
    put("a", "1");
    put("b", "2");
    keyspace.setDeadlineMillis(keyspace.find(slice("a")), 100);
    journal.take();
    keyspace.clear();
    var check = rule("clearing a keyspace also clears its TTLs and eviction state");
    check
        .did("SET a 1, with a deadline", "SET b 2", "clear")
        .expect("cleared", "the first notifications");
    check.got(journal.take().getFirst());
    check.expect(0, "keys").got(keyspace.size());
    check.expect(0, "deadlines").got(deadlines.size());
    check.expect(0, "entries that eviction knows").got(journal.watched.size());
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void eviction_pluggedInLate_isToldOfEveryKey() {
    var full = new Keyspace(Tables.growing());
    full.put(slice("a"), slice("1"));
    full.put(slice("b"), slice("2"));
    var late = new Fakes.Journal(full);
    rule("an eviction policy installed later is notified of all existing keys")
        .did("SET a 1", "SET b 2", "plug in eviction")
        .expect(List.of("added a", "added b"))
        .got(late.take());
  }

  @Test
  @Step(2)
  @SeeHint(4)
  void scanAndRandom_neverShowADeadKey() {
    Check check = rule("no command returns an expired key");
    for (int i = 0; i < 100; i++) {
      int handle = put("key:" + i, "");
      if (i % 2 == 0) {
        keyspace.setDeadlineMillis(handle, 100);
      }
    }
    deadlines.nowMillis = 101;
    Set<Integer> shown = new HashSet<>();
    long cursor = 0;
    do {
      cursor = keyspace.scan(cursor, shown::add);
    } while (cursor != 0);
    check
        .did("SET key:0 to key:99", "the even keys expire", "scan")
        .expect(50, "keys are returned");
    check.got(shown.size());
    var random = new Random(1);
    for (int i = 0; i < 200; i++) {
      int handle = keyspace.random(random);
      check.did("RANDOMKEY").expect(true, "a live key").got(shown.contains(handle));
    }
    deadlines.nowMillis = 0;
    for (int i = 1; i < 100; i += 2) {
      keyspace.setDeadlineMillis(keyspace.find(slice("key:" + i)), 100);
    }
    deadlines.nowMillis = 101;
    check
        .did("the other keys expire", "RANDOMKEY")
        .expect(Keyspace.NONE)
        .got(keyspace.random(random));
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void get_anExpiredKey_findsNothingAndRemovesIt() {
    keyspace.setDeadlineMillis(put("a", "7"), 100);
    deadlines.nowMillis = 101;
    journal.take();
    var check = rule("GET looks its key up with find, which treats an expired key as missing");
    check.did("SET a 7", "its deadline is past", "GET a").expect(false);
    check.got(keyspace.get(slice("a"), new Slice()));
    check.expect(List.of("expired a", "dropped a"), "the notifications").got(journal.take());
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void put_overAKeyWithATtl_clearsItBeforeNotifying() {
    putWithDeadline();
    writes("SET clears the TTL", "SET a 8", () -> put("a", "8"), "8, no TTL");
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void put_duringASnapshot_letsItSaveTheOldTtl() {
    expectSnapshotOfOldState(
        "put calls write before it clears the TTL", "SET a 8", () -> put("a", "8"));
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void getAndPut_onAList_getFailsAndPutReplacesIt() {
    keyspace.put(slice("a"), new Fakes.Thing(1_000_000));
    fails("GET a", StoreException.wrongType(), () -> keyspace.get(slice("a"), new Slice()));
    writes("SET replaces a value of any type", "SET a 8", () -> put("a", "8"), "8, no TTL");
    rule("dropObject releases the memory of a replaced object")
        .did("a is a list of 1,000,000 bytes", "SET a 8")
        .expectThat("fewer than 1,000,000 used bytes", Long.class, used -> used < 1_000_000)
        .got(keyspace.usedBytes());
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void put_tooLongOverAnExistingKey_changesNothing() {
    keyspace.limitStrings(2);
    putWithDeadline();
    fails("SET a 123, with a limit of 2 bytes", StoreException.tooLong(), () -> put("a", "123"));
    keyspace.put(slice("a"), new Fakes.Thing(10));
    fails("SET a 123, with a limit of 2 bytes", StoreException.tooLong(), () -> put("a", "123"));
  }

  @Test
  @Step(2)
  @SeeHint(4)
  void set_withACondition_clearsTheTtlOnlyIfItSets() {
    for (SetCondition condition : SetCondition.values()) {
      putWithDeadline();
      keyspace.set(slice("a"), slice("8"), condition);
      rule("a conditional SET clears the TTL only if it sets the key")
          .did("a is 7, deadline 100", "SET a 8, " + condition)
          .expect(condition == SetCondition.IF_ABSENT ? "7, deadline 100" : "8, no TTL")
          .got(state());
    }
  }

  @Test
  @Step(2)
  @SeeHint(4)
  void setAndDelete_ofAnExpiredKey_treatItAsMissing() {
    String rule = "every command treats an expired key as missing";
    putExpired();
    rule(rule).did("a has expired", "DEL a").expect(false).got(keyspace.delete(slice("a")));
    heard("DEL a, which has expired", "expired a", "dropped a");
    for (SetCondition condition : SetCondition.values()) {
      putExpired();
      rule(rule)
          .did("a has expired", "SET a 8, " + condition)
          .expect(condition != SetCondition.IF_PRESENT, "whether it is set")
          .got(keyspace.set(slice("a"), slice("8"), condition));
    }
    putExpired();
    keyspace.putKeepingDeadline(slice("a"), slice("8"));
    rule(rule).did("a has expired", "SET a 8 KEEPTTL").expect("8, no TTL").got(state());
  }

  @Test
  @Step(3)
  @SeeHint(2)
  void incrBy_ofAnyKey_reportsOneChangeAndAtMostOneAccess() {
    keyspace.incrBy(slice("a"), 0);
    heard("INCRBY a 0, a new key", "added a", "changed a");
    for (int delta = 0; delta <= 1; delta++) {
      keyspace.incrBy(slice("a"), delta);
      heard("INCRBY a " + delta + ", an existing key", "touched a", "changed a");
    }
    putExpired();
    keyspace.incrBy(slice("a"), 1);
    heard("INCRBY a 1, which has expired", "expired a", "dropped a", "added a", "changed a");
  }

  @Test
  @Step(3)
  @SeeHint(2)
  void incrBy_ofAKeyWithATtl_keepsIt() {
    putWithDeadline();
    writes(
        "INCRBY keeps the TTL",
        "INCRBY a 1",
        () -> keyspace.incrBy(slice("a"), 1),
        "8, deadline 100");
  }

  @Test
  @Step(3)
  @SeeHint(2)
  void incrBy_thatFails_changesAndReportsNothing() {
    Callable<Long> increment = () -> keyspace.incrBy(slice("a"), 1);
    put("a", Long.toString(Long.MAX_VALUE));
    fails("INCRBY a 1", StoreException.overflow(), increment);
    put("a", "x");
    fails("INCRBY a 1", StoreException.notAnInteger(), increment);
    keyspace.put(slice("a"), new Fakes.Thing(10));
    fails("INCRBY a 1", StoreException.wrongType(), increment);
    put("a", "99");
    keyspace.limitStrings(2);
    fails("INCRBY a 1, with a limit of 2 bytes", StoreException.tooLong(), increment);
  }

  @Test
  void appendAndSetRange_ofAnyKey_notifyOnceAfterTheWrite() {
    keyspace.append(slice("b"), slice("x"));
    heard("APPEND b x, a new key", "added b", "changed b");
    keyspace.setRange(slice("c"), 2, slice("x"));
    heard("SETRANGE c 2 x, a new key", "added c", "changed c");
    putWithDeadline();
    String rule = "APPEND and SETRANGE modify the value and keep the TTL";
    writes(rule, "APPEND a x", () -> keyspace.append(slice("a"), slice("x")), "7x, deadline 100");
    writes(
        rule,
        "SETRANGE a 0 y",
        () -> keyspace.setRange(slice("a"), 0, slice("y")),
        "yx, deadline 100");
  }

  /// Overwrites an empty string, a number and a list, each with and without a TTL.
  private void overwrites(String option, boolean keepsTtl, Consumer<Slice> write) {
    for (String old : List.of("", "7", "a list")) {
      for (String value : List.of("", "7", "8")) {
        for (boolean ttl : List.of(false, true)) {
          int handle =
              old.equals("a list") ? keyspace.put(slice("a"), new Fakes.Thing(10)) : put("a", old);
          if (ttl) {
            keyspace.setDeadlineMillis(handle, 100);
          }
          journal.take();
          String command = "SET a \"" + value + "\"" + option;
          writes(
              "SET is a write even if the value is empty or unchanged",
              command,
              () -> write.accept(slice(value)),
              value + (ttl && keepsTtl ? ", deadline 100" : ", no TTL"));
          rule("SET counts one access")
              .did(command)
              .expect(List.of("touched a"))
              .got(journal.take());
        }
      }
    }
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void put_anEmptyOrUnchangedValue_isStillAWrite() {
    overwrites("", false, value -> keyspace.put(slice("a"), value));
  }

  @Test
  @Step(2)
  @SeeHint(4)
  void setWithOptions_anEmptyOrUnchangedValue_isStillAWrite() {
    overwrites(" KEEPTTL", true, value -> keyspace.putKeepingDeadline(slice("a"), value));
    overwrites(" XX", false, value -> keyspace.set(slice("a"), value, SetCondition.IF_PRESENT));
    overwrites("", false, value -> keyspace.set(slice("a"), value, SetCondition.ALWAYS));
  }

  @Test
  @Step(2)
  @SeeHint(4)
  void setAndDelete_inEveryState_dependOnlyOnWhetherTheKeyIsLive() {
    deadlines.keepsTheDead = true;
    keyspace.limitStrings(2);
    for (String state : List.of("missing", "empty", "a list", "expired")) {
      switch (state) {
        case "empty" -> put("a", "");
        case "a list" -> keyspace.put(slice("a"), new Fakes.Thing(10));
        case "expired" -> putExpired();
        default -> {}
      }
      journal.take();
      boolean live = state.equals("empty") || state.equals("a list");
      SetCondition unmet = live ? SetCondition.IF_ABSENT : SetCondition.IF_PRESENT;
      rule("a SET whose condition fails returns false without checking the type or the length")
          .did("a is " + state, "SET a 123, " + unmet + ", with a limit of 2 bytes")
          .expect(false)
          .got(keyspace.set(slice("a"), slice("123"), unmet));
      var check =
          rule("DEL removes a live key of any type, but not a key that peek reports as missing");
      check.did("a is " + state, "DEL a").expect(live).got(keyspace.delete(slice("a")));
      check.expect(live ? List.of("deleted a", "dropped a") : List.of()).got(journal.take());
    }
  }

  @Test
  @Step(3)
  @SeeHint(2)
  void incrBy_zeroAndExtremeDeltas_followTheSameRules() {
    for (long delta : new long[] {0, -1, -7, Long.MIN_VALUE, Long.MAX_VALUE}) {
      String command = "INCRBY a " + delta;
      String rule = "INCRBY stores any sum that fits in a long and keeps the TTL";
      Runnable write = () -> keyspace.incrBy(slice("a"), delta);
      writes(rule, command, write, delta + ", no TTL");
      for (long old : new long[] {0, delta > 0 ? -7 : 7}) {
        keyspace.setDeadlineMillis(put("a", Long.toString(old)), 100);
        writes(rule, command, write, (old + delta) + ", deadline 100");
      }
      put("a", "");
      fails(command, StoreException.notAnInteger(), () -> keyspace.incrBy(slice("a"), delta));
      keyspace.put(slice("a"), new Fakes.Thing(10));
      fails(command, StoreException.wrongType(), () -> keyspace.incrBy(slice("a"), delta));
      keyspace.delete(slice("a"));
    }
    keyspace.limitStrings(2);
    fails(
        "INCRBY a 100, with a limit of 2 bytes",
        StoreException.tooLong(),
        () -> keyspace.incrBy(slice("a"), 100));
  }

  @Test
  void appendAndSetRange_thatWriteAllOrNoNewBytes_areStillWritesInPlace() {
    keyspace.limitStrings(2);
    String[][] cases = {
      {null, "APPEND a", "", ""},
      {null, "APPEND a", "xy", "xy"},
      {"", "APPEND a", "", ""},
      {"", "APPEND a", "xy", "xy"},
      {"xy", "APPEND a", "", "xy"},
      {null, "SETRANGE a 0", "xy", "xy"},
      {"", "SETRANGE a 0", "xy", "xy"},
      {"xy", "SETRANGE a 0", "x", "xy"},
      {"xy", "SETRANGE a 0", "xy", "xy"},
    };
    for (String[] c : cases) {
      keyspace.delete(slice("a"));
      if (c[0] != null) {
        keyspace.setDeadlineMillis(put("a", c[0]), 100);
      }
      String command = c[1] + " \"" + c[2] + "\", with a limit of 2 bytes";
      var check =
          rule("every write by APPEND or SETRANGE calls resizeValue")
              .did("a is " + state(), command);
      writes(
          "APPEND and SETRANGE modify the value and keep the TTL",
          command,
          c[1].startsWith("APPEND")
              ? () -> keyspace.append(slice("a"), slice(c[2]))
              : () -> keyspace.setRange(slice("a"), 0, slice(c[2])),
          c[3] + (c[0] == null ? ", no TTL" : ", deadline 100"));
      // A solution may create a missing key with its final value, which modifies nothing in place.
      if (c[0] != null) {
        check
            .expect(true, "modified in place")
            .got(keyspace.isChangedInPart(keyspace.peek(slice("a"))));
      }
    }
  }
}
