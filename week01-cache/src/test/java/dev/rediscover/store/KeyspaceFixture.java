package dev.rediscover.store;

import static dev.rediscover.lessons.Check.lookAt;
import static dev.rediscover.lessons.Check.rule;
import static dev.rediscover.store.Tables.slice;

import dev.rediscover.bytes.Slice;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.BeforeEach;

/// A keyspace whose hooks record their notifications, and checks of its key `a`.
abstract class KeyspaceFixture {
  private static final String ON_DELETE =
      "the hooks are notified exactly once: delete uses peek, and leaves all notifications to "
          + "the keyspace's remove(handle, Removal.DELETED)";
  private static final String IN_STEP =
      "the hooks are notified exactly once: each find reports touched, peek and exists do not, "
          + "and each successful write ends with listener.changed(key)";

  final Keyspace keyspace = new Keyspace(Tables.growing());
  final Fakes.Deadlines deadlines = new Fakes.Deadlines();
  Fakes.Journal journal;

  @BeforeEach
  void plugIn() {
    keyspace.plugIn(deadlines);
    journal = new Fakes.Journal(keyspace);
  }

  int put(String key, String value) {
    int handle = keyspace.put(slice(key), slice(value));
    if (handle != keyspace.record(slice(key))) {
      lookAt("Keyspace.put must return the handle that write returns, but it returned " + handle);
    }
    return handle;
  }

  void heard(String did, String... lines) {
    rule(did.startsWith("DEL") ? ON_DELETE : IN_STEP)
        .did(did)
        .expect(Arrays.asList(lines))
        .got(journal.take());
  }

  /// Stores "7" under `a` with the deadline 100, and empties the journal.
  int putWithDeadline() {
    deadlines.nowMillis = 0;
    int handle = put("a", "7");
    keyspace.setDeadlineMillis(handle, 100);
    journal.take();
    return handle;
  }

  void putExpired() {
    putWithDeadline();
    deadlines.nowMillis = 101;
  }

  /// Describes the value and the deadline of `a`, without counting an access.
  String state() {
    int handle = keyspace.peek(slice("a"));
    if (handle == Keyspace.NONE) {
      return "missing";
    }
    String value =
        keyspace.type(handle) == ValueType.STRING
            ? Tables.text(keyspace.string(handle, new Slice()))
            : "a list";
    long deadline = deadlines.deadlineMillis(handle);
    return value + (deadline == Expiry.NO_DEADLINE ? ", no TTL" : ", deadline " + deadline);
  }

  /// Checks that a write leaves `a` in the `expected` state, and only then calls `changed`, once.
  void writes(String rule, String command, Runnable write, String expected) {
    String before = "a is " + state();
    List<String> seen = new ArrayList<>();
    keyspace.plugIn(
        new KeyspaceListener() {
          @Override
          public void changed(Slice key) {
            seen.add(state());
          }
        });
    var check = rule(rule).did(before, command).expect(expected);
    write.run();
    check.got(state());
    rule("the listener is notified last and once, after the value and the TTL have been updated")
        .did(before, command)
        .expect(List.of(expected), "what the listener finds")
        .got(seen);
    keyspace.plugIn((KeyspaceListener) journal);
  }

  /// Checks that a command throws `error`, leaves `a` unchanged and reports at most an access.
  void fails(String command, StoreException error, Callable<?> work) {
    String before = state();
    journal.take();
    var check = rule("a failed command throws, changes nothing and does not notify the listener");
    check.did("a is " + before, command);
    check.expectThrown(StoreException.class, error.getMessage()).by(work);
    check.expect(before, "a is unchanged").got(state());
    check
        .expect(List.of(), "no notifications")
        .got(journal.take().stream().filter(line -> !line.startsWith("touched")).toList());
  }

  void expectSnapshotOfOldState(String rule, String command, Runnable write) {
    putWithDeadline();
    var saved = new ArrayList<String>();
    keyspace.plugIn(
        new RecordGuard() {
          @Override
          public void changing(int handle) {
            saved.add(state());
          }
        });
    write.run();
    rule(rule)
        .did("a is 7, deadline 100", command)
        .expect("7, deadline 100", "the key when the write begins")
        .got(saved.isEmpty() ? "nothing" : saved.getFirst());
  }
}
