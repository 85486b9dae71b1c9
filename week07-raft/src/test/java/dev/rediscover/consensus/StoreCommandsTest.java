package dev.rediscover.consensus;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The state machine executes committed commands and answers queries.
@Exercise(value = "8.1", points = 4)
@Step(1)
@SeeHint(1)
class StoreCommandsTest {
  private StoreFixture store;

  @BeforeEach
  void create(@TempDir Path folder) {
    store = new StoreFixture(folder);
  }

  @Test
  void commands_changeWhatQueriesSee() {
    var check = rule("each command has the effect and the reply that the page's table gives it");
    long index = 0;
    for (String[] row :
        new String[][] {
          {"GET k", "_"},
          {"SET k green", "+OK"},
          {"GET k", "+green"},
          {"SET k -7", "+OK"},
          {"INCR k", "+-6"},
          {"GET k", "+-6"},
          {"DEL k", "+1"},
          {"DEL k", "+0"},
          {"GET k", "_"},
          {"INCR k", "+1"},
          {"SET k 4000000000", "+OK"},
          {"INCR k", "+4000000001"}
        }) {
      String reply = row[0].startsWith("GET") ? store.query(row[0]) : store.apply(++index, row[0]);
      check.did(row[0]).expect(row[1]).got(reply);
    }
  }

  @Test
  void value_isTheRestOfTheCommand() {
    long index = 0;
    for (String value : List.of("two words", " padded ", "", "one\ntwo", "caf\u00e9 \u6f22")) {
      store.apply(++index, "SET k " + value);
      rule("a value is all the UTF-8 text after the second space, and may be empty")
          .did("SET k " + value, "GET k")
          .expect("+" + value)
          .got(store.query("GET k"));
    }
  }

  @Test
  void appliedIndex_followsEveryEntry() {
    long index = 1L << 31;
    for (String command : List.of("SET k green", "DEL missing", "INCR k", "HELLO", "INCR n")) {
      index += 2;
      store.apply(index, command);
      rule("the applied term and index are those of the last entry, whatever its reply was")
          .did("entry " + index + " of term 3: " + command)
          .expect("(t:3, i:" + index + ")")
          .got(store.applied());
    }
  }

  @Test
  @SeeHint(2)
  void incrementThatFails_changesNothing() {
    long index = 0;
    for (String value : List.of("green", "", "1.5", Long.toString(Long.MAX_VALUE))) {
      store.apply(++index, "SET k " + value);
      String reply = store.apply(++index, "INCR k");
      var check =
          rule("INCR is an error, and changes nothing, unless the value and the result are longs")
              .did("SET k " + value, "INCR k");
      check.expectThat("an error", String.class, it -> it.startsWith("-")).got(reply);
      check.did("GET k").expect("+" + value).got(store.query("GET k"));
    }
  }

  @Test
  @SeeHint(2)
  void malformedEntry_getsAnErrorReply() {
    store.apply(1, "SET k 7");
    long index = 1;
    for (String command :
        List.of("", "SET", "SET k", "DEL", "DEL k k", "INCR", "INCR k 2", "SETNX k 8", "HELLO k")) {
      String reply = store.apply(++index, command);
      var check =
          rule("an unknown command or a wrong number of arguments is an error, and changes nothing")
              .did("SET k 7", "the entry '" + command + "'");
      check.expectThat("an error", String.class, it -> it.startsWith("-")).got(reply);
      check.did("GET k").expect("+7").got(store.query("GET k"));
    }
  }

  @Test
  @SeeHint(2)
  void query_neverWrites() {
    store.apply(4, "SET k 7");
    for (String query : List.of("SET k 8", "INCR k", "DEL k", "", "GET", "GET k k", "GET k ")) {
      String reply = store.query(query);
      var check =
          rule("a query is not replicated, so anything but GET with one key is an error")
              .did("entry 4: SET k 7", "the query '" + query + "'");
      check.expectThat("an error", String.class, it -> it.startsWith("-")).got(reply);
      check.did("GET k").expect("+7").got(store.query("GET k"));
      check.expect("(t:3, i:4)", "the applied index").got(store.applied());
    }
  }
}
