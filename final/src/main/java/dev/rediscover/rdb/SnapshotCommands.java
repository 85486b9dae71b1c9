package dev.rediscover.rdb;

import dev.rediscover.bytes.Slice;
import dev.rediscover.persistence.ChunkSource;
import dev.rediscover.persistence.DataFile;
import dev.rediscover.persistence.RdbException;
import dev.rediscover.persistence.RdbReader;
import dev.rediscover.persistence.RdbType;
import dev.rediscover.types.encoding.ElementCommands;
import dev.rediscover.types.encoding.ValueCodec;
import java.io.IOException;

/// A snapshot that we wrote, as the commands that make its keys: people can read those, and other programs
/// than Redis too.
///
/// ```
///   SELECT 0    SET k v    RPUSH l a b c    HSET h f v g w    PEXPIREAT h 1767225600000
/// ```
///
/// Only a part of a collection is in memory at a time, however large it is.
///
/// Thread: any one at a time.
public final class SnapshotCommands {
  private static final int HEADER_BYTES = 9;
  private static final long NO_DEADLINE = -1;

  private final RdbReader in;
  private final ElementCommands out;
  private final Slice bytes = new Slice();
  private long deadlineMillis = NO_DEADLINE;

  private SnapshotCommands(RdbReader in, ElementCommands out) {
    this.in = in;
    this.out = out;
  }

  /// Writes the commands at a file's end.
  ///
  /// @param syncBytes how much is written before it is made safe, so that the disk need not do all at once
  /// @throws IOException if one of the files fails
  public static void write(DataFile snapshot, DataFile into, long syncBytes) throws IOException {
    ElementCommands out = new ElementCommands(into, syncBytes);
    try {
      new SnapshotCommands(new RdbReader(ChunkSource.of(snapshot)), out).writeAll();
    } catch (RdbException damaged) {
      throw new IOException(
          "the snapshot for the new AOF base file: " + damaged.getMessage(), damaged);
    }
    out.flush();
  }

  private void writeAll() throws IOException {
    in.bytes(HEADER_BYTES, bytes);
    int type = in.octet();
    while (type != RdbType.EOF) {
      switch (type) {
        case RdbType.AUX -> {
          in.string(bytes);
          in.string(bytes);
        }
        case RdbType.SELECT_DB -> out.command("SELECT", Slice.of(Long.toString(in.length())));
        case RdbType.RESIZE_DB -> {
          in.length();
          in.length();
        }
        case RdbType.FUNCTION2 -> {
          out.key(Slice.of("LOAD"));
          out.begin("FUNCTION");
          out.word(in.string(bytes));
          out.end();
        }
        case RdbType.EXPIRE_MILLIS -> deadlineMillis = in.int64();
        default -> writeRecord(type);
      }
      type = in.octet();
    }
  }

  private void writeRecord(int type) throws IOException {
    out.key(in.string(bytes));
    ValueCodec<?> codec = Codecs.of(type);
    if (codec != null) {
      codec.rewrite(type, in, out);
    } else if (type == RdbType.STRING) {
      out.begin("SET");
      out.word(in.string(bytes));
    } else {
      throw new RdbException("Cannot write " + RdbType.nameOf(type) + ".");
    }
    out.end();
    if (deadlineMillis != NO_DEADLINE) {
      out.expireAt(deadlineMillis);
      deadlineMillis = NO_DEADLINE;
    }
  }
}
