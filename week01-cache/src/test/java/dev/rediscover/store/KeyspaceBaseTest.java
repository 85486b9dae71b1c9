package dev.rediscover.store;

import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.store.Tables.slice;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.SmallTests;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// The given methods of a keyspace. They need a finished [Dict], so only the reference runs this.
@EnabledIfSystemProperty(named = "user.dir", matches = ".*solutions.week01-cache")
@SmallTests
class KeyspaceBaseTest extends KeyspaceFixture {
  @Test
  void aDeadKey_whereTheDeadAreKept_isHiddenUntilItIsWritten() {
    put("a", "7");
    keyspace.setDeadlineMillis(keyspace.find(slice("a")), 100);
    deadlines.nowMillis = 101;
    deadlines.keepsTheDead = true;
    journal.take();
    var check = rule("a replica hides an expired key but keeps it until the primary deletes it");
    check.did("SET a 7", "its deadline is past", "GET a, on a replica").expect(false);
    check.got(keyspace.get(slice("a"), new Slice()));
    check.expect(1, "the entry is kept").got(keyspace.size());
    check.expect(List.of(), "no notifications").got(journal.take());
    put("a", "8");
    check.did("SET a 8").expect(1, "one entry of one key").got(keyspace.size());
    check.expect(List.of("expired a", "dropped a", "added a", "changed a")).got(journal.take());
    check.expect(0, "deadlines are left").got(deadlines.size());
  }

  @Test
  void lookups_ofAnExpiredKeyOnAReplica_hideItAndKeepIt() {
    abortRemovals();
    putExpired();
    deadlines.keepsTheDead = true;
    var check = rule("a replica treats an expired key as missing, but does not remove it");
    check.did("a has expired");
    check
        .did("peek a")
        .expect(false, "remove is not called")
        .got(callsRemove(() -> keyspace.peek(slice("a"))));
    check.expect(Keyspace.NONE).got(keyspace.peek(slice("a")));
    check.did("find a").expect(Keyspace.NONE).got(keyspace.find(slice("a")));
    check.did("GET a").expect(false).got(keyspace.get(slice("a"), new Slice()));
    check.expect(1, "the entry is kept").got(keyspace.size());
    check.expect(List.of(), "no notifications").got(journal.take());
  }

  @Test
  void lookups_ofAnExpiredKey_passItToRemove() {
    abortRemovals();
    putExpired();
    var check = rule("every lookup goes through peek, which passes an expired key to remove");
    check.did("a has expired").expect(true, "remove is called");
    check.did("peek a").got(callsRemove(() -> keyspace.peek(slice("a"))));
    check.did("or find a").got(callsRemove(() -> keyspace.find(slice("a"))));
    check.did("or SET a 8").got(callsRemove(() -> put("a", "8")));
  }

  /// Aborts `remove` before it changes anything.
  private void abortRemovals() {
    keyspace.plugIn(
        new KeyIndex() {
          @Override
          public void removed(int handle) {
            throw new CancellationException("remove was called");
          }
        });
  }

  private static boolean callsRemove(Runnable lookup) {
    try {
      lookup.run();
      return false;
    } catch (CancellationException _) {
      return true;
    }
  }

  @Test
  void write_overAKeyWithATtl_leavesTheTtlAndTheListenerToItsCaller() {
    keyspace.writeStringRecord(putWithDeadline(), slice("a"), slice("8"));
    var check = rule("writeStringRecord neither touches the TTL nor calls listener.changed");
    check.did("a is 7, deadline 100", "write 8 to its entry");
    check.expect("8, deadline 100").got(state());
    check.expect(List.of(), "no notifications").got(journal.take());
  }

  @Test
  void putKeepingDeadline_overAnExistingKey_changesOnlyTheValue() {
    String rule = "SET KEEPTTL replaces a value of any type and keeps the TTL";
    Runnable write = () -> keyspace.putKeepingDeadline(slice("a"), slice("8"));
    keyspace.put(slice("a"), new Fakes.Thing(10));
    writes(rule, "SET a 8 KEEPTTL", write, "8, no TTL");
    putWithDeadline();
    writes(rule, "SET a 8 KEEPTTL", write, "8, deadline 100");
    keyspace.limitStrings(2);
    fails(
        "SET a 123 KEEPTTL, with a limit of 2 bytes",
        StoreException.tooLong(),
        () -> keyspace.putKeepingDeadline(slice("a"), slice("123")));
  }

  @Test
  void remove_anEvictedKey_tellsTheListenerWhy() {
    int handle = put("a", "1");
    journal.take();
    keyspace.remove(handle, KeyspaceListener.Removal.EVICTED);
    heard("remove a with the reason EVICTED", "evicted a", "dropped a");
  }

  @Test
  void remove_aListWithATtl_leavesNothingUnderItsHandle() {
    for (KeyspaceListener.Removal why : KeyspaceListener.Removal.values()) {
      int handle = keyspace.put(slice("l"), new Fakes.Thing(10));
      keyspace.setDeadlineMillis(handle, 100);
      keyspace.remove(handle, why);
      keyspace.putKeepingDeadline(slice("a"), slice("8"));
      rule("remove clears the TTL and drops the object, so a reused handle inherits neither")
          .did("l is a list, deadline 100", "remove l as " + why, "SET a 8 KEEPTTL, a new key")
          .expect("8, no TTL")
          .got(state());
      keyspace.delete(slice("a"));
    }

    int handle = putWithDeadline();
    List<Long> seen = new ArrayList<>();
    keyspace.plugIn(
        new KeyspaceListener() {
          @Override
          public void removed(Slice key, Removal why) {
            seen.add(deadlines.deadlineMillis(handle));
          }
        });
    keyspace.delete(slice("a"));
    rule("remove notifies the listener before it clears the TTL")
        .did("a is 7, deadline 100", "DEL a")
        .expect(List.of(100L), "the deadline that the listener finds")
        .got(seen);
  }

  @Test
  void setRange_duringASnapshot_letsItSaveTheOldBytes() {
    expectSnapshotOfOldState(
        "SETRANGE calls resizeValue before it copies bytes",
        "SETRANGE a 0 8",
        () -> keyspace.setRange(slice("a"), 0, slice("8")));
  }

  @Test
  void setRange_insideAndBehind_overwritesAndFillsWithZeros() {
    Object[][] cases = {
      {"Hello World", 6L, "Redis", "Hello Redis"},
      {"Hello", 1L, "u", "Hullo"},
      {"Hello", 4L, "y Joe", "Helly Joe"},
      {"Hi", 5L, "!", "Hi\0\0\0!"},
      {"", 2L, "x", "\0\0x"},
      {null, 3L, "abc", "\0\0\0abc"},
      {"Hello", 2L, "", "Hello"},
      {"Hello", 99L, "", "Hello"},
      {"Hello", Long.MAX_VALUE, "", "Hello"},
      {null, 7L, "", null},
      {null, Long.MAX_VALUE, "", null},
    };
    for (Object[] c : cases) {
      keyspace.delete(slice("s"));
      if (c[0] != null) {
        put("s", (String) c[0]);
      }
      var check =
          rule(
              ((String) c[2]).isEmpty()
                  ? "SETRANGE with an empty value changes nothing, whatever its offset"
                  : "SETRANGE overwrites from its offset and pads a gap with zero bytes");
      check.did(c[0] == null ? "s does not exist" : "SET s " + c[0]);
      check.did("SETRANGE s " + c[1] + " \"" + c[2] + "\"");
      int length = keyspace.setRange(slice("s"), (Long) c[1], slice((String) c[2]));
      check
          .expect(c[3] == null ? 0 : ((String) c[3]).length(), "the new length in bytes")
          .got(length);
      check.did("GET s").expect(c[3]).got(valueOf("s"));
    }
  }

  @Test
  void setRange_afterAShorterValue_showsNothingOfTheOldOne() {
    put("s", "x".repeat(60));
    put("s", "y".repeat(40));
    keyspace.setRange(slice("s"), 50, slice("z"));
    rule("SETRANGE pads a gap with zero bytes")
        .did("SET s, 60 times x", "SET s, 40 times y", "SETRANGE s 50 z", "GET s")
        .expect("y".repeat(40) + "\0".repeat(10) + "z")
        .got(valueOf("s"));
  }

  private String valueOf(String key) {
    var into = new Slice();
    return keyspace.get(slice(key), into) ? Tables.text(into) : null;
  }
}
