package dev.rediscover.persistence;

import static dev.rediscover.persistence.ManifestBase.LINE_BYTES_MAX;
import static dev.rediscover.persistence.ManifestBase.WRONG_FORM;

import dev.rediscover.bytes.Numbers;
import dev.rediscover.bytes.Slice;
import dev.rediscover.resp.ProtocolException;
import dev.rediscover.resp.RespLimits;
import dev.rediscover.resp.RespReader;
import dev.rediscover.resp.Words;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reads and validates a manifest file.
@NullMarked
final class ManifestParser {
  /// The constructor of a manifest.
  interface Factory<M> {
    M create(@Nullable LogPart base, List<LogPart> history, List<LogPart> increments);
  }

  private ManifestParser() {}

  static String text(Directory directory, String name) throws IOException {
    try (DataFile file = directory.open(name)) {
      byte[] bytes = new byte[(int) Math.min(file.size(), 1 << 20)];
      int length = 0;
      int read = file.read(0, bytes, 0, bytes.length);
      while (read > 0) {
        length += read;
        read = file.read(length, bytes, length, bytes.length - length);
      }
      return new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
    }
  }

  /// Parses the text of a manifest, whose file `name` appears in errors.
  static <M> M parse(String name, String text, Factory<M> factory) throws IOException {
    if (text.isEmpty()) {
      throw new IOException(name + ": Found an empty AOF manifest");
    }
    if (!text.endsWith("\n")) {
      throw new IOException(name + ": the last line has no end");
    }
    LogPart base = null;
    List<LogPart> history = new ArrayList<>();
    List<LogPart> increments = new ArrayList<>();
    int number = 0;
    for (String line : text.split("\n", 0)) {
      number++;
      if (line.startsWith("#")) {
        continue;
      }
      String where = name + ", line " + number + ": ";
      LogPart part = part(line, where);
      switch (part.kind()) {
        case BASE -> {
          if (base != null) {
            throw new IOException(where + "Found duplicate base file information");
          }
          base = part;
        }
        case HISTORY -> history.addFirst(part);
        case INCREMENT -> {
          if (!increments.isEmpty() && increments.getLast().number() >= part.number()) {
            throw new IOException(where + "Found a non-monotonic sequence number");
          }
          increments.add(part);
        }
      }
    }
    return factory.create(base, history, increments);
  }

  /// The errors match those of Redis, so that operators can search for them.
  private static LogPart part(String line, String where) throws IOException {
    if (line.length() > LINE_BYTES_MAX) {
      throw new IOException(where + "The AOF manifest file contains too long line");
    }
    Words words = new Words();
    boolean split = split(line.strip() + "\n", words);
    if (!split || words.count() < 6 || words.count() % 2 != 0) {
      throw new IOException(where + WRONG_FORM);
    }
    String name = "";
    long number = 0;
    Slice type = new Slice();
    for (int i = 0; i < words.count(); i += 2) {
      Slice value = words.word(i + 1);
      if (words.word(i).equalsIgnoreCase("FILE")) {
        name = new String(value.toBytes(), StandardCharsets.ISO_8859_1);
      } else if (words.word(i).equalsIgnoreCase("SEQ")) {
        number = Numbers.parseLong(value).orElse(0);
      } else if (words.word(i).equalsIgnoreCase("TYPE")) {
        type = value;
      }
    }
    if (name.isEmpty() || number < 1 || type.isEmpty()) {
      throw new IOException(where + WRONG_FORM);
    }
    if (name.contains("/") || name.contains("\\") || name.equals("..") || name.equals(".")) {
      throw new IOException(where + "File can't be a path, just a filename");
    }
    LogPart.Kind kind = LogPart.Kind.of((char) type.at(0));
    if (kind == null) {
      throw new IOException(where + "Unknown AOF file type");
    }
    return new LogPart(name, number, kind);
  }

  /// Splits a line like an inline command, which may have quoted words.
  private static boolean split(String line, Words words) {
    byte[] bytes = line.getBytes(StandardCharsets.ISO_8859_1);
    RespReader reader = new RespReader(RespLimits.DEFAULT);
    reader.feed(bytes, 0, bytes.length);
    try {
      return bytes[0] != '*' && reader.next(words);
    } catch (ProtocolException e) {
      return false;
    }
  }
}
