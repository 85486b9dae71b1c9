package dev.rediscover.rdb;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.CollectionValue;
import dev.rediscover.collection.Listpack;
import dev.rediscover.collection.StreamId;
import dev.rediscover.collection.StreamValue;
import dev.rediscover.persistence.Crc64;
import dev.rediscover.persistence.RdbType;
import dev.rediscover.persistence.RdbWriter;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.Value;
import dev.rediscover.types.encoding.UnsignedLength;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/// Payloads of all types that we read, without their footers.
final class Payloads {
  private final Random random;
  private final Made made;

  Payloads(long seed) {
    random = new Random(seed);
    made = new Made(seed);
  }

  /// A payload of a type, from few elements on.
  byte[] of(int type) {
    int size = 1 + random.nextInt(8);
    List<byte[]> texts = texts(size);
    return switch (type) {
      case 1, 2 -> elements(type, texts, _ -> {});
      case 3 -> elements(type, texts, this::oldScore);
      case 4 -> elements(type, texts, out -> out.string(made.text()));
      case 5 -> elements(type, texts, out -> out.real(random.nextGaussian()));
      case 9 -> blob(type, OldForms.zipmap(pairs(texts)));
      case 10 -> blob(type, OldForms.ziplist(texts));
      case 12 -> blob(type, OldForms.ziplist(scored(texts)));
      case 13 -> blob(type, OldForms.ziplist(pairs(texts)));
      case 14 ->
          written(
              type,
              out -> {
                out.length(2);
                out.string(Slice.of(OldForms.ziplist(texts)));
                out.string(Slice.of(OldForms.ziplist(texts(3))));
              });
      case 15 -> {
        StreamValue stream = (StreamValue) made.value(Keyspace.standalone(), 4);
        yield written(type, out -> oldStream(stream, out));
      }
      case 20 ->
          written(
              type,
              out -> {
                Listpack pack = new Listpack();
                texts.forEach(text -> pack.append(Slice.of(text)));
                out.string(pack.whole(new Slice()));
              });
      default -> ours(type);
    };
  }

  /// With the version of Redis 7.0, as its RESTORE takes it.
  static String withFooter(byte[] payload) {
    StringBuilder all = new StringBuilder(Made.latin1(payload)).append("\n\u0000");
    byte[] bytes = Made.bytes(all.toString());
    long sum = Crc64.update(0, bytes, 0, bytes.length);
    for (int i = 0; i < 8; i++) {
      all.append((char) (sum >>> 8 * i & 0xff));
    }
    return all.toString();
  }

  /// A payload of a type that we write ourselves: 0, 11, or 16 to 19.
  private byte[] ours(int type) {
    Keyspace keyspace = Keyspace.standalone();
    if (type == RdbType.STRING) {
      return written(type, out -> out.string(made.text()));
    }
    int kind =
        switch (type) {
          case 19 -> 4;
          case 18 -> 0;
          case 11 -> 1;
          case 16 -> 2;
          case 17 -> 3;
          default -> throw new IllegalArgumentException("type " + type);
        };
    while (true) {
      Value value = made.value(keyspace, kind);
      if (isShort(value) && Made.FORMATS.typeByte(value) == type) {
        return written(type, out -> Made.FORMATS.write(value, out));
      }
      value.release(Integer.MAX_VALUE);
    }
  }

  private static boolean isShort(Value value) {
    return value instanceof StreamValue stream
        ? stream.length() < 20
        : ((CollectionValue) value).size() < 20;
  }

  /// Redis 6 told less beside the entries.
  private static void oldStream(StreamValue stream, RdbWriter out) {
    out.length(stream.blocks());
    for (int i = 0; i < stream.blocks(); i++) {
      StreamId base = stream.block(i).base();
      out.string(
          Slice.of(
              ByteBuffer.allocate(16).putLong(base.millis()).putLong(base.sequence()).array()));
      out.string(stream.block(i).pack().whole(new Slice()));
    }
    out.length(stream.length());
    UnsignedLength.write(stream.last().millis(), out);
    UnsignedLength.write(stream.last().sequence(), out);
    out.length(0);
  }

  private void oldScore(RdbWriter out) {
    if (random.nextInt(4) == 0) {
      out.octet(254 + random.nextInt(2));
      return;
    }
    byte[] text = Double.toString(random.nextGaussian()).getBytes(StandardCharsets.US_ASCII);
    out.octet(text.length);
    out.bytes(Slice.of(text));
  }

  private List<byte[]> texts(int count) {
    List<byte[]> texts = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      texts.add(
          random.nextBoolean()
              ? (i + "" + random.nextInt(9999)).getBytes(StandardCharsets.UTF_8)
              : made.text().toBytes());
    }
    return texts;
  }

  private List<byte[]> pairs(List<byte[]> fields) {
    List<byte[]> pairs = new ArrayList<>();
    for (byte[] field : fields) {
      pairs.add(field);
      pairs.add(random.nextBoolean() ? made.number().toBytes() : made.text().toBytes());
    }
    return pairs;
  }

  private List<byte[]> scored(List<byte[]> members) {
    List<byte[]> pairs = new ArrayList<>();
    for (int i = 0; i < members.size(); i++) {
      pairs.add(members.get(i));
      pairs.add((random.nextBoolean() ? i + "" : i + ".5").getBytes(StandardCharsets.US_ASCII));
    }
    return pairs;
  }

  /// A count and the texts, each followed by what `afterEach` writes.
  private byte[] elements(int type, List<byte[]> texts, Consumer<RdbWriter> afterEach) {
    return written(
        type,
        out -> {
          out.length(texts.size());
          for (byte[] text : texts) {
            out.string(Slice.of(text));
            afterEach.accept(out);
          }
        });
  }

  private byte[] blob(int type, byte[] bytes) {
    return written(type, out -> out.string(Slice.of(bytes)));
  }

  private byte[] written(int type, Consumer<RdbWriter> writing) {
    MemorySink all = new MemorySink();
    RdbWriter out = new RdbWriter(all, random.nextBoolean(), false);
    out.octet(type);
    writing.accept(out);
    out.give();
    return all.toByteArray();
  }
}
