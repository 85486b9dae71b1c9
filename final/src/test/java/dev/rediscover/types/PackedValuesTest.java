package dev.rediscover.types;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.Slice;
import dev.rediscover.engine.LoggedEngine;
import dev.rediscover.server.testing.RespValues;
import dev.rediscover.store.Keyspace;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Small hashes and sets in their key's cell, and their conversion to and from objects.
final class PackedValuesTest {
  private final LoggedEngine node = new LoggedEngine();

  private List<String> ask(String command) {
    return RespValues.of(node.ask(command.split(" ")));
  }

  private Keyspace keyspace() {
    return node.engine().databases().get(0);
  }

  private int handle(String key) {
    return keyspace().record(Slice.of(key));
  }

  private boolean isPacked(String key) {
    return keyspace().isPacked(handle(key));
  }

  @ParameterizedTest
  @CsvSource({"HSET k f v, hash, listpack", "SADD k a, set, listpack", "SADD k 7, set, intset"})
  void smallValue_isPackedAndKeepsItsType(String command, String type, String encoding) {
    ask(command);
    String contents = LoggedEngine.value(keyspace(), handle("k"));
    ask("COPY k copy");
    ask("RENAME k renamed");

    for (String key : List.of("copy", "renamed")) {
      assertThat(isPacked(key)).isTrue();
      assertThat(LoggedEngine.value(keyspace(), handle(key))).isEqualTo(contents);
      assertThat(node.ask("TYPE", key)).contains(type);
      assertThat(node.ask("OBJECT", "ENCODING", key)).contains(encoding);
      assertThat(node.ask("APPEND", key, "x")).contains("WRONGTYPE");
    }
  }

  @Test
  void packedHash_takesTheMemoryOfAStringOfItsLength() {
    ask("HSET h field value");
    ask("SET s " + "x".repeat(2 + 7 + 7));

    assertThat(keyspace().usedBytes(handle("h"))).isEqualTo(keyspace().usedBytes(handle("s")));
  }

  @Test
  void hashAroundTheSizeLimit_keepsItsFieldsAndItsTtl() {
    Random random = new Random(1);
    Map<String, String> model = new HashMap<>(Map.of("kept", "v"));
    ask("HSET h kept v");
    ask("EXPIRE h 100");
    int conversions = 0;
    for (int i = 0; i < 2000; i++) {
      boolean wasPacked = isPacked("h");
      String field = "f" + random.nextInt(10);
      if (random.nextInt(3) == 0) {
        ask("HDEL h " + field);
        model.remove(field);
      } else {
        model.put(field, "v".repeat(1 + random.nextInt(60)));
        ask("HSET h " + field + " " + model.get(field));
      }
      conversions += wasPacked == isPacked("h") ? 0 : 1;
      model.forEach((name, value) -> assertThat(ask("HGET h " + name)).containsExactly(value));
      assertThat(node.ask("HLEN", "h")).contains(":" + model.size());
      keyspace().checkInvariants();
    }
    assertThat(conversions).isGreaterThan(100);
    assertThat(node.ask("TTL", "h")).contains(":100");
  }

  @Test
  void fieldTtl_makesTheHashAnObjectUntilItIsRemoved() {
    ask("HSET h a 1 b 2");
    ask("HPEXPIRE h 10 FIELDS 2 a b");
    assertThat(isPacked("h")).isFalse();

    ask("HPERSIST h FIELDS 2 a b");
    node.advance(20);
    node.engine().beginBatch();
    node.engine().housekeeping().expireAllDue();

    assertThat(isPacked("h")).isTrue();
    assertThat(ask("HGETALL h")).containsExactly("a", "1", "b", "2");
  }

  @Test
  void sadd_thatConvertsWithoutAdding_keepsTheTable() {
    node.limits().setEntries(2);
    ask("SADD s a");
    ask("SADD s a a a");

    assertThat(node.ask("OBJECT", "ENCODING", "s")).contains("hashtable");
    keyspace().checkInvariants();
  }

  @Test
  void smove_withinOneKey_changesNothing() {
    ask("SADD s a");

    assertThat(node.ask("SMOVE", "s", "s", "a")).contains(":1");
    assertThat(ask("SMEMBERS s")).containsExactly("a");
  }
}
