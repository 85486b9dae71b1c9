package dev.rediscover.rdb;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.StreamValue;
import dev.rediscover.persistence.Crc64;
import dev.rediscover.persistence.RdbException;
import dev.rediscover.persistence.RdbReader;
import dev.rediscover.persistence.RdbType;
import dev.rediscover.persistence.RdbWriter;
import dev.rediscover.persistence.ValueFormat;
import dev.rediscover.resp.RespError;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.Value;
import dev.rediscover.types.stream.StreamParts;
import java.io.ByteArrayOutputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// A value by itself, as DUMP gives it and RESTORE takes it:
///
/// ```
///   | type | value | version | checksum of all before |
///     1 byte         2 bytes          8 bytes
/// ```
///
/// Thread: engine.
public final class DumpPayload {
  /// The RDB version of Redis 7.4, the first with field TTLs.
  static final int FIELD_TTL_VERSION = 12;

  private static final int HASH_WITH_TTLS = 24;

  private static final int FOOTER_BYTES = 10;
  private static final int SUM_BYTES = 8;

  private static final VarHandle SHORT =
      MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private final ValueFormat format;
  private ByteArrayOutputStream all;
  private boolean believes;
  private long accepted;

  // Created on first use, because their buffers are large.
  private RdbWriter packing;
  private RdbWriter plain;

  /// @param format of values that are not byte strings
  public DumpPayload(ValueFormat format) {
    this.format = format;
  }

  private byte[] keep(byte[] chunk, int length) {
    all.write(chunk, 0, length);
    return chunk;
  }

  /// The payload of a record's value.
  ///
  /// @param packs whether strings are packed where that saves something
  public byte[] of(Keyspace keyspace, int handle, boolean packs) {
    if (plain == null) {
      packing = new RdbWriter(this::keep, true, true);
      plain = new RdbWriter(this::keep, false, true);
    }
    RdbWriter out = packs ? packing : plain;
    out.restart();
    all = new ByteArrayOutputStream();
    Value object = keyspace.object(handle);
    int type = object == null ? RdbType.STRING : format.typeByte(object);
    out.octet(type);
    writeValue(keyspace, handle, out);
    finish(type, out);
    byte[] payload = all.toByteArray();
    all = null;
    return payload;
  }

  /// The length of a record's value in a payload or an RDB file. It keeps no copy of the value.
  public long valueLength(Keyspace keyspace, int handle, boolean packs) {
    RdbWriter out = new RdbWriter((chunk, _) -> chunk, packs, false);
    writeValue(keyspace, handle, out);
    return out.written();
  }

  private void writeValue(Keyspace keyspace, int handle, RdbWriter out) {
    Value object = keyspace.object(handle);
    if (object == null) {
      out.string(keyspace.string(handle, new Slice()));
    } else {
      format.write(object, out);
    }
  }

  /// Whether a payload holds a string.
  public static boolean isString(Slice payload) {
    return !payload.isEmpty() && payload.at(0) == RdbType.STRING;
  }

  /// Writes the footer, with the lowest version that we write and that knows this type.
  static void finish(int type, RdbWriter out) {
    int version = type == HASH_WITH_TTLS ? FIELD_TTL_VERSION : RdbType.VERSION;
    out.octet(version);
    out.octet(version >>> Byte.SIZE);
    out.finish();
  }

  /// The RDB version in a payload's footer, or 0 if the payload is too short to have one.
  public static int version(Slice payload) {
    int footer = payload.offset() + payload.length() - FOOTER_BYTES;
    return footer < payload.offset()
        ? 0
        : Short.toUnsignedInt((short) SHORT.get(payload.array(), footer));
  }

  /// The code of libraries: what FUNCTION DUMP gives.
  public static byte[] ofLibraries(List<Slice> codes) {
    return ofContent(RdbType.FUNCTION2, out -> writeLibraries(codes, out));
  }

  /// The payload of an empty stream with the consumer groups of this one.
  public byte[] ofGroups(StreamValue stream) {
    int type = format.typeByte(stream);
    return ofContent(
        type,
        out -> {
          out.octet(type);
          StreamParts.writeGroups(stream, out);
        });
  }

  static byte[] ofContent(int type, Consumer<RdbWriter> content) {
    return collect(content.andThen(out -> finish(type, out)));
  }

  /// Returns the bytes that `content` writes. It must finish the writer.
  public static byte[] collect(Consumer<RdbWriter> content) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    content.accept(
        new RdbWriter((chunk, length) -> {
          bytes.write(chunk, 0, length);
          return chunk;
        }));
    return bytes.toByteArray();
  }

  /// Writes the code of libraries as snapshots have it, too.
  public static void writeLibraries(List<Slice> codes, RdbWriter out) {
    for (Slice code : codes) {
      out.octet(RdbType.FUNCTION2);
      out.string(code);
    }
  }

  /// What FUNCTION RESTORE gets.
  ///
  /// @param payload one that [#isSound(Slice)]
  /// @throws RespError if it's something else than libraries
  public static List<Slice> libraries(Slice payload) {
    RdbReader in = reader(payload);
    int length = payload.length() - FOOTER_BYTES;
    List<Slice> codes = new ArrayList<>();
    try {
      while (in.position() < length) {
        if (in.octet() != RdbType.FUNCTION2) {
          throw new RespError("ERR given type is not a function");
        }
        codes.add(in.string(new Slice()).copy());
      }
    } catch (RdbException damaged) {
      throw new RespError("ERR failed loading the given functions payload");
    }
    return codes;
  }

  /// Whether payloads are believed whatever their checksums say, from now on: for tests of damaged ones.
  public void believe(boolean yes) {
    believes = yes;
  }

  /// Whether a payload is to be read.
  boolean isAccepted(Slice payload) {
    boolean yes = believes ? payload.length() >= FOOTER_BYTES : isSound(payload);
    accepted += yes ? 1 : 0;
    return yes;
  }

  /// How many payloads RESTORE has read, and thereby validated, since [#resetStatistics()].
  public long accepted() {
    return accepted;
  }

  public void resetStatistics() {
    accepted = 0;
  }

  /// Whether a payload has a version that we know, and the checksum of its bytes.
  public static boolean isSound(Slice payload) {
    int length = payload.length();
    if (length < FOOTER_BYTES) {
      return false;
    }
    byte[] array = payload.array();
    int footer = payload.offset() + length - FOOTER_BYTES;
    long sum = Crc64.update(0, array, payload.offset(), length - SUM_BYTES);
    return RdbType.isKnown(version(payload)) && sum == (long) LONG.get(array, footer + Short.BYTES);
  }

  /// What a payload holds, to be read: its type, then the value.
  static RdbReader reader(Slice payload) {
    return new RdbReader(
        Slice.of(payload.array(), payload.offset(), payload.length() - FOOTER_BYTES));
  }
}
