package dev.rediscover.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.End;
import dev.rediscover.collection.ListSearch;
import dev.rediscover.collection.ListValue;
import dev.rediscover.engine.LoggedEngine;
import dev.rediscover.persistence.KeptValue;
import dev.rediscover.persistence.RdbReader;
import dev.rediscover.persistence.RdbWriter;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.Value;
import org.junit.jupiter.api.Test;

/// A long list is written as it was, whatever becomes of its nodes meanwhile.
final class KeptListTest {
  private static final int ELEMENTS = 20_000;

  @Test
  void longList_thatChangesWhileItIsWritten_isWrittenAsItWas() {
    Keyspace home = Keyspace.standalone();
    ListValue list = new ListValue();
    for (int i = 0; i < ELEMENTS; i++) {
      list.push(End.RIGHT, Slice.of("element " + i), Made.LIMITS);
    }
    String before = LoggedEngine.value(list);
    KeptValue kept = Made.FORMATS.keep(list, home);
    assertThat(kept).as("what is kept of a list of %d elements", ELEMENTS).isNotNull();
    MemorySink written = new MemorySink();
    RdbWriter out = new RdbWriter(written);
    int step = 0;
    do {
      change(list, step++);
    } while (kept.writeSome(out));
    out.give();
    kept.close();

    list.checkInvariants(Made.LIMITS);
    Value read =
        Made.FORMATS.read(
            Made.FORMATS.typeByte(list), new RdbReader(Slice.of(written.toByteArray())), home);
    assertThat(LoggedEngine.value(read).equals(before)).as("the list is as it was").isTrue();
  }

  private static void change(ListValue list, int step) {
    Slice other = Slice.of("other " + step);
    list.set(list.size() - 1 - step, other, Made.LIMITS);
    list.push(step % 2 == 0 ? End.LEFT : End.RIGHT, other, Made.LIMITS);
    list.insert(list.size() / 2, other, Made.LIMITS);
    list.remove(list.size() / 3, 5, Made.LIMITS);
    list.remove(0, 1, Made.LIMITS);
    ListSearch.remove(
        list, Slice.of("element " + (ELEMENTS - 500 - step)), End.LEFT, 1, Made.LIMITS);
  }
}
