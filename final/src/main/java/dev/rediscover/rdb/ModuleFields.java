package dev.rediscover.rdb;

import dev.rediscover.bytes.Slice;
import dev.rediscover.persistence.RdbReader;
import dev.rediscover.persistence.RdbWriter;
import dev.rediscover.plugin.DataType;
import dev.rediscover.plugin.ValueInput;
import dev.rediscover.plugin.ValueOutput;
import dev.rediscover.resp.RespError;
import dev.rediscover.store.Keyspace;
import dev.rediscover.types.encoding.UnsignedLength;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// The encoded form of a plugin's value, in Redis' format for module values (RDB type 7):
///
/// ```
///   | type id | opcode | field | opcode | field | … | 0 |
/// ```
///
/// The format describes itself, so it can be read and written without the plugin. The fields are
/// collected before any is written, so a plugin that fails cannot leave half a record in a file.
///
/// Thread: any one at a time.
@NullMarked
public final class ModuleFields implements ValueOutput {
  private static final int END = 0;
  private static final int SIGNED = 1;
  private static final int UNSIGNED = 2;
  private static final int FLOAT = 3;
  private static final int DOUBLE = 4;
  private static final int STRING = 5;

  /// What a field takes in the list, besides the bytes of a string.
  private static final int FIELD_BYTES = 32;

  private final ModuleTypeId id;

  /// Each is a `Long`, a `Double` or a `byte[]`.
  private final List<Object> fields = new ArrayList<>();

  ModuleFields(ModuleTypeId id) {
    this.id = id;
  }

  /// Reads the fields that follow a type id.
  static ModuleFields read(ModuleTypeId id, RdbReader in) {
    ModuleFields value = new ModuleFields(id);
    Slice string = new Slice();
    readEach(in, value.fields::add, () -> value.fields.add(in.string(string).toBytes()));
    return value;
  }

  /// Skips a value, and returns the memory that its fields need apart from their strings.
  ///
  /// @param skipString is called at the start of each string, and must consume it
  public static long skip(RdbReader in, Runnable skipString) {
    UnsignedLength.read(in);
    return FIELD_BYTES * readEach(in, _ -> {}, skipString);
  }

  private static long readEach(RdbReader in, Consumer<Number> number, Runnable readString) {
    long count = 0;
    for (long opcode = in.length(); opcode != END; opcode = in.length()) {
      switch ((int) Math.min(opcode, Integer.MAX_VALUE)) {
        case SIGNED, UNSIGNED -> number.accept(UnsignedLength.read(in));
        case FLOAT -> number.accept((double) Float.intBitsToFloat(in.int32()));
        case DOUBLE -> number.accept(in.real());
        case STRING -> readString.run();
        default -> throw in.damaged("the unknown opcode " + opcode + " in a plugin's value");
      }
      count++;
    }
    return count;
  }

  @Override
  public void writeLong(long number) {
    fields.add(number);
  }

  @Override
  public void writeDouble(double number) {
    fields.add(number);
  }

  @Override
  public void writeBytes(byte[] bytes) {
    if (bytes.length > Keyspace.STRING_BYTES_MAX) {
      throw new IllegalArgumentException("a field of " + bytes.length + " bytes exceeds 512 MiB");
    }
    fields.add(bytes.clone());
  }

  void write(RdbWriter out) {
    id.write(out);
    for (Object field : fields) {
      switch (field) {
        case Long number -> {
          out.length(UNSIGNED);
          UnsignedLength.write(number, out);
        }
        case Double number -> {
          out.length(DOUBLE);
          out.real(number);
        }
        default -> {
          out.length(STRING);
          out.string(Slice.of((byte[]) field));
        }
      }
    }
    out.length(END);
  }

  /// Returns the payload that DUMP would produce.
  Slice payload() {
    Consumer<RdbWriter> type = out -> out.octet(ModuleValue.RDB_TYPE);
    return Slice.of(DumpPayload.ofContent(ModuleValue.RDB_TYPE, type.andThen(this::write)));
  }

  /// Passes each field as a string, for a digest.
  void forEach(Consumer<Slice> visitor) {
    for (Object field : fields) {
      visitor.accept(field instanceof byte[] bytes ? Slice.of(bytes) : Slice.of(field.toString()));
    }
  }

  /// Lets the plugin build a value from the fields, whose arrays it may keep.
  ///
  /// @throws RespError if the plugin fails or does not read all fields
  Object decode(DataType<Object> type) {
    Iterator<Object> rest = fields.iterator();
    Object value = type.load(new Input(rest), id.encodingVersion());
    if (rest.hasNext()) {
      throw new RespError("ERR type '" + id.name() + "' did not read all fields of a value");
    }
    return value;
  }

  private record Input(Iterator<Object> rest) implements ValueInput {
    @Override
    public long readLong() {
      return next(Long.class, "an integer");
    }

    @Override
    public double readDouble() {
      return next(Double.class, "a floating-point number");
    }

    @Override
    public byte[] readBytes() {
      return next(byte[].class, "a byte string");
    }

    private <T> T next(Class<T> kind, String description) {
      Object field = rest.hasNext() ? rest.next() : null;
      if (field == null || !kind.isInstance(field)) {
        throw new IllegalStateException("the next field is not " + description);
      }
      return kind.cast(field);
    }
  }
}
