package dev.rediscover.types.encoding;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.Listpack;
import dev.rediscover.persistence.ChunkWriter;
import dev.rediscover.persistence.DataFile;
import dev.rediscover.persistence.RdbReader;
import dev.rediscover.resp.RespWriter;
import java.io.IOException;

/// Commands that put elements into one key, on their way to a file or a node. However many elements there are, a
/// command has a few of them only: whoever runs it need not stop for long.
///
/// ```
///   begin("SADD")  word(a) elementEnds()  word(b) elementEnds()  end()   ->   *4 SADD key a b
/// ```
///
/// Thread: any one at a time.
public final class ElementCommands {
  private static final int ELEMENTS_MAX = 64;
  private static final long BYTES_MAX = 32 << 10;

  /// Receives complete commands. The bytes are valid only during the call.
  public interface Output {
    void write(byte[] bytes, int length, int commands) throws IOException;
  }

  private final Output output;
  private int commands;
  private long unsafe;
  private final RespWriter out = new RespWriter();
  private final RespWriter key = new RespWriter();

  /// The words behind the key, whose number stands before them.
  private final RespWriter words = new RespWriter();

  private final Slice copied = new Slice();
  private int wordCount;
  private int elements;
  private String[] names;

  /// @param syncBytes how much is written before it is made safe
  public ElementCommands(DataFile file, long syncBytes) {
    output =
        (bytes, length, _) -> {
          ChunkWriter.writeAll(file, bytes, length);
          unsafe += length;
          if (unsafe >= syncBytes) {
            file.sync();
            unsafe = 0;
          }
        };
  }

  public ElementCommands(Output output) {
    this.output = output;
  }

  /// A command of two words.
  public void command(String command, Slice word) throws IOException {
    out.array(2);
    out.bulk(command);
    out.bulk(word);
    flushIfLarge();
  }

  /// The commands that follow are about this key.
  public void key(Slice bytes) {
    key.clear();
    key.bulk(bytes);
  }

  /// @param command its name, and that of a subcommand if there is one
  public void begin(String... command) {
    names = command;
  }

  public void word(Slice bytes) {
    words.bulk(bytes);
    wordCount++;
  }

  public void score(double score) {
    words.real(score);
    wordCount++;
  }

  /// Copies a count of elements and then their strings, `size` for each, from an RDB file.
  public void copyStrings(String command, RdbReader in, int size) throws IOException {
    begin(command);
    for (long left = in.length(); left > 0; left--) {
      for (int i = 0; i < size; i++) {
        word(in.string(copied));
      }
      elementEnds();
    }
  }

  /// Copies the entries of a listpack, `size` for each element.
  public void copyListpack(String command, Listpack entries, int size) throws IOException {
    begin(command);
    for (int at = entries.first(); at != Listpack.NOWHERE; at = entries.next(at)) {
      word(entries.get(at, copied));
      if (wordCount % size == 0) {
        elementEnds();
      }
    }
  }

  /// The words of an element are there: the next may be another command's.
  public void elementEnds() throws IOException {
    elements++;
    if (elements == ELEMENTS_MAX || words.size() >= BYTES_MAX) {
      end();
    }
  }

  public void end() throws IOException {
    if (wordCount > 0) {
      out.array(names.length + 1 + wordCount);
      for (String name : names) {
        out.bulk(name);
      }
      out.raw(key.array(), 0, key.size());
      out.raw(words.array(), 0, words.size());
      flushIfLarge();
    }
    words.clear();
    wordCount = 0;
    elements = 0;
  }

  /// Sets the key's deadline.
  public void expireAt(long deadlineMillis) throws IOException {
    begin("PEXPIREAT");
    word(Slice.of(Long.toString(deadlineMillis)));
    end();
  }

  private void flushIfLarge() throws IOException {
    commands++;
    if (out.size() >= BYTES_MAX) {
      flush();
    }
  }

  public void flush() throws IOException {
    output.write(out.array(), out.size(), commands);
    out.clear();
    commands = 0;
  }
}
