package dev.rediscover.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.StreamId;
import dev.rediscover.collection.StreamTrim;
import dev.rediscover.collection.StreamValue;
import dev.rediscover.engine.LoggedEngine;
import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.persistence.KeptValue;
import dev.rediscover.persistence.RdbReader;
import dev.rediscover.persistence.RdbWriter;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.Value;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Streams with their groups in payloads and snapshots.
@Timeout(60)
final class StreamPayloadTest {
  private static final String COMMANDS =
      """
      XADD s 1-1 f v g w
      XADD s 2-18446744073709551615 f 1
      XADD s 9223372036854775809-5 other -77 f text
      XADD s 9223372036854775809-6 f v
      XDEL s 2-18446744073709551615
      XGROUP CREATE s early 0
      XGROUP CREATE s late $ ENTRIESREAD 4
      XREADGROUP GROUP early one COUNT 2 STREAMS s >
      XREADGROUP GROUP early two STREAMS s >
      XREADGROUP GROUP early one STREAMS s 0
      XACK s early 1-1
      XGROUP CREATECONSUMER s late idle
      """;

  /// Everything that Redis knows of a stream: the times of deliveries, too.
  private static String all(Wire wire) {
    return wire.ask("XINFO", "STREAM", "s", "FULL", "COUNT", "0")
        .replaceAll("radix-tree-nodes\r\n:\\d+", "");
  }

  private static void carry(Wire from, Wire to) {
    for (String command : COMMANDS.strip().split("\n")) {
      assertThat(from.ask(command.split(" "))).as(command).doesNotStartWith("-");
    }
    String reply = from.ask("DUMP", "s");
    String payload = reply.substring(reply.indexOf('\n') + 1, reply.length() - 2);
    assertThat(to.ask("RESTORE", "s", "0", payload)).isEqualTo("+OK\r\n");
    assertThat(asInRedis70(all(to))).isEqualTo(asInRedis70(all(from)));
  }

  /// Drops the array lengths, and the consumers' `active-time`, which Redis 7.0 lacks.
  private static String asInRedis70(String info) {
    return info.replaceAll("\\*\\d+\r\n|\\$11\r\nactive-time\r\n:-?\\d+\r\n", "");
  }

  @Test
  void aStream_goesToARealRedisAndBack_withAllThatIsKnownOfIt() {
    try (RunningServer ours = RunningServer.started();
        RealRedis redis = RealRedis.started();
        Wire our = ours.connect();
        Wire their = Wire.to(redis.port())) {
      carry(our, their);
      our.ask("DEL", "s");
      their.ask("DEL", "s");
      carry(their, our);
    }
  }

  /// One entry, pending at the consumer `c` of the group `g`: as Valkey 9.1 dumps it, and as Redis 8.8 does.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "150110000000000000000100000000000000011d1d0000000a000101000101018166020001020100010001817602"
            + "0401ff010101010100000101016701010101000000000000000100000000000000013039a8a6a201000001"
            + "0101633039a8a6a20100003039a8a6a20100000100000000000000010000000000000001",
        "1b0110000000000000000100000000000000011d1d0000000a000101000101018166020001020100010001817602"
            + "0401ff010101010100000101016701010101000000000000000100000000000000011c40a8a6a201000001"
            + "0101631c40a8a6a20100001c40a8a6a2010000010000000000000001000000000000000100406440640000"
            + "00"
      })
  void streamsOfLaterVersions_areRead(String payload) {
    RdbReader in = new RdbReader(Slice.of(HexFormat.of().parseHex(payload)));
    Value stream = Made.FORMATS.read(in.octet(), in, Keyspace.standalone());
    assertThat(in.isAtEnd()).isTrue();
    assertThat(LoggedEngine.value(stream))
        .isEqualTo("STREAM [1-1 f = v, 1-1 0-0 1, g 1-1 1, c[1-1]][]");
  }

  @Test
  void aLongStream_thatChangesWhileItIsWritten_isWrittenAsItWas() {
    StreamValue stream = new StreamValue();
    for (int i = 1; i <= 5_000; i++) {
      stream.add(new StreamId(i, 0), pair("value " + i), Made.LIMITS);
    }
    String before = LoggedEngine.value(stream);
    MemorySink written = new MemorySink();
    RdbWriter out = new RdbWriter(written);
    KeptValue kept = Made.FORMATS.keep(stream, Keyspace.standalone());
    assertThat(kept).as("what is kept of a long stream").isNotNull();
    int step = 0;
    do {
      step++;
      stream.add(stream.last().next(), pair("new"), Made.LIMITS);
      stream.delete(new StreamId(5_000 - step, 0));
      stream.trim(new StreamTrim(stream.length() - 20, null, false, 0));
    } while (kept.writeSome(out));
    assertThat(kept.bytes()).isPositive();
    out.give();
    kept.close();

    stream.checkInvariants();
    RdbReader in = new RdbReader(Slice.of(written.toByteArray()));
    Value read = Made.FORMATS.read(Made.FORMATS.typeByte(stream), in, Keyspace.standalone());
    assertThat(LoggedEngine.value(read)).isEqualTo(before);
  }

  private static Slice[] pair(String value) {
    return new Slice[] {Slice.of("field"), Slice.of(value)};
  }
}
