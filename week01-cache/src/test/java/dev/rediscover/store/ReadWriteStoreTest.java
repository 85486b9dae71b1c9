package dev.rediscover.store;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import org.junit.jupiter.api.Test;

@Exercise("1.5")
@Step(3)
@SeeHint(3)
class ReadWriteStoreTest extends StoreContract {
  @Override
  Store newStore() {
    return new ReadWriteStore(Keyspace.standalone());
  }

  @Override
  Store storeOver(Keyspace keyspace) {
    return new ReadWriteStore(keyspace);
  }

  @Test
  void get_ofOneKey_returnsOnlyItsValue() {
    checkGetOfOneKey();
  }

  @Test
  void aWriter_anyoneElseInside_waits() {
    for (Act first : Act.values()) {
      for (Act second : Act.values()) {
        if (first.touchesAKey() && !(first.onlyReads() && second.onlyReads())) {
          rule("a writer excludes all readers and all other writers")
              .did(
                  "SET n 1",
                  first + " n, paused inside the keyspace",
                  second + " n by another thread")
              .expect(second + " blocks")
              .got(second + (goesAhead(first, second) ? " proceeded" : " blocks"));
        }
      }
    }
  }

  @Test
  void aReader_anotherReaderInside_goesAhead() {
    for (Act second : Act.values()) {
      if (second.onlyReads()) {
        rule("readers do not block other readers")
            .did("SET n 1", "GET n, paused inside the keyspace", second + " by another thread")
            .expect(second + " proceeds")
            .got(second + (goesAhead(Act.GET, second) ? " proceeds" : " blocks"));
      }
    }
  }

  private static boolean goesAhead(Act first, Act second) {
    Keyspace keyspace = Keyspace.standalone();
    return goesAhead(new ReadWriteStore(keyspace), keyspace, first, second);
  }
}
