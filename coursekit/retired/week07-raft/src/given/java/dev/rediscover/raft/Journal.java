package dev.rediscover.raft;

import dev.rediscover.raft.RaftStorage.Saved;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;

/// The bytes of what a [RaftStorage] keeps: one record after the other, each with its length and a sum. What a power
/// loss left of the last record is no record.
public final class Journal {
  private static final int HEAD = 8;
  private static final byte ALL = 'A';
  private static final byte MORE = 'M';

  private Journal() {}

  /// The record of [RaftStorage#save(long, int, long, List)].
  public static byte[] more(long term, int votedFor, long from, List<Entry> entries) {
    return record(out -> {
      out.writeByte(MORE);
      out.writeLong(term);
      out.writeInt(votedFor);
      out.writeLong(from);
      write(out, entries);
    });
  }

  /// The record of [RaftStorage#replace(Saved)]. It's the first one of a file.
  public static byte[] all(Saved saved) {
    return record(out -> {
      out.writeByte(ALL);
      out.writeLong(saved.term());
      out.writeInt(saved.votedFor());
      out.writeLong(saved.snapshot().end().term());
      out.writeLong(saved.snapshot().end().index());
      write(out, saved.snapshot().members().text());
      write(out, saved.snapshot().state());
      write(out, saved.entries());
    });
  }

  /// What a file says.
  ///
  /// @param first what holds before the first record
  public static Saved read(byte[] file, Saved first) {
    Saved saved = first;
    ByteBuffer bytes = ByteBuffer.wrap(file);
    while (bytes.remaining() >= HEAD) {
      int length = bytes.getInt();
      int sum = bytes.getInt();
      if (length < 0 || length > bytes.remaining() || sum != sum(file, bytes.position(), length)) {
        break;
      }
      try {
        var in = new DataInputStream(new ByteArrayInputStream(file, bytes.position(), length));
        saved = read(in, saved);
      } catch (IOException impossible) {
        throw new UncheckedIOException(impossible);
      }
      bytes.position(bytes.position() + length);
    }
    return saved;
  }

  private static Saved read(DataInputStream in, Saved before) throws IOException {
    boolean isAll = in.readByte() == ALL;
    long term = in.readLong();
    int votedFor = in.readInt();
    if (isAll) {
      Position end = new Position(in.readLong(), in.readLong());
      Snapshot snapshot = new Snapshot(end, Members.of(text(in)), text(in));
      return new Saved(term, votedFor, snapshot, entries(in));
    }
    int kept = (int) (in.readLong() - before.snapshot().end().index() - 1);
    var entries = new ArrayList<>(before.entries().subList(0, kept));
    entries.addAll(entries(in));
    return new Saved(term, votedFor, before.snapshot(), entries);
  }

  @FunctionalInterface
  private interface Content {
    void write(DataOutputStream out) throws IOException;
  }

  private static byte[] record(Content content) {
    try {
      var bytes = new ByteArrayOutputStream();
      var out = new DataOutputStream(bytes);
      out.writeLong(0);
      content.write(out);
      byte[] record = bytes.toByteArray();
      int length = record.length - HEAD;
      ByteBuffer.wrap(record).putInt(length).putInt(sum(record, HEAD, length));
      return record;
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  private static int sum(byte[] bytes, int from, int length) {
    CRC32 crc = new CRC32();
    crc.update(bytes, from, length);
    return (int) crc.getValue();
  }

  private static void write(DataOutputStream out, List<Entry> entries) throws IOException {
    out.writeInt(entries.size());
    for (Entry entry : entries) {
      out.writeLong(entry.term());
      out.writeByte(entry.kind().ordinal());
      write(out, entry.text());
    }
  }

  private static List<Entry> entries(DataInputStream in) throws IOException {
    var entries = new ArrayList<Entry>();
    for (int left = in.readInt(); left > 0; left--) {
      entries.add(new Entry(in.readLong(), Entry.Kind.values()[in.readByte()], text(in)));
    }
    return entries;
  }

  private static void write(DataOutputStream out, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  private static String text(DataInputStream in) throws IOException {
    return new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8);
  }
}
