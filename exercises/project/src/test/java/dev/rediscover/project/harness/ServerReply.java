package dev.rediscover.project.harness;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rediscover.lessons.Show;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A RESP2 value.
///
/// @param type the first byte: `+`, `-`, `:`, `$` or `*`
/// @param text the content of a value that is not an array; null for a null bulk string
/// @param items the elements of an array; null for a null array
public record ServerReply(char type, String text, List<ServerReply> items) {
  /// Longer bytes are shortened on the failure screen.
  static final int SHOWN_BYTES = 100;

  private static final int MAX_LINE = 64 * 1024;
  private static final int MAX_LENGTH = 64 * 1024 * 1024;

  public static ServerReply ofBulk(String text) {
    return new ServerReply('$', text, null);
  }

  /// An array of bulk strings, which is also the form of a command.
  public static ServerReply ofBulks(List<String> values) {
    return new ServerReply('*', null, values.stream().map(ServerReply::ofBulk).toList());
  }

  public static String command(String... argv) {
    return ofBulks(List.of(argv)).encode();
  }

  public boolean isError() {
    return type == '-';
  }

  public long number() {
    return Long.parseLong(text);
  }

  /// The elements of a command, with its name in upper case. Empty if this is not a command.
  public List<String> argv() {
    if (items == null || items.isEmpty() || items.stream().anyMatch(item -> item.text == null)) {
      return List.of();
    }
    var argv = new ArrayList<>(items.stream().map(ServerReply::text).toList());
    argv.set(0, argv.getFirst().toUpperCase(Locale.ROOT));
    return List.copyOf(argv);
  }

  /// The value of a `name:value` line, as in the reply to INFO.
  Optional<String> field(String name) {
    return Stream.ofNullable(text)
        .flatMap(String::lines)
        .filter(line -> line.startsWith(name + ":"))
        .map(line -> line.substring(name.length() + 1))
        .findFirst();
  }

  public String encode() {
    if (items != null) {
      return items.stream()
          .map(ServerReply::encode)
          .collect(Collectors.joining("", "*" + items.size() + "\r\n", ""));
    } else if (text == null) {
      return type + "-1\r\n";
    }
    return (type == '$' ? "$" + text.length() + "\r\n" : "" + type) + text + "\r\n";
  }

  @Override
  public String toString() {
    return isError() ? Show.show(encode()) : show(encode());
  }

  /// Quotes and escapes bytes, and shortens them to fit on a line or two.
  public static String show(String bytes) {
    return bytes.length() <= SHOWN_BYTES
        ? Show.show(bytes)
        : Show.show(bytes.substring(0, 40)) + "… (" + bytes.length() + " bytes)";
  }

  static ServerReply read(InputStream in) throws IOException {
    return read(in, 0);
  }

  private static ServerReply read(InputStream in, int depth) throws IOException {
    int type = in.read();
    if (type < 0) {
      throw new EOFException();
    } else if ("+-:$*".indexOf(type) < 0 || depth > 8) {
      throw new ProtocolException("a value must start with one of + - : $ *");
    }
    String line = readLine(in);
    if (type == '+' || type == '-') {
      return new ServerReply((char) type, line, null);
    }
    long number = number(line);
    if (type == ':') {
      return new ServerReply(':', line, null);
    } else if (number == -1) {
      return new ServerReply((char) type, null, null);
    } else if (number < 0 || number > MAX_LENGTH) {
      throw new ProtocolException("the length " + number + " is out of range");
    } else if (type == '$') {
      String text = readBytes(in, (int) number);
      if (!readBytes(in, 2).equals("\r\n")) {
        throw new ProtocolException("\\r\\n must follow the " + number + " bytes of a bulk string");
      }
      return ofBulk(text);
    }
    var items = new ArrayList<ServerReply>();
    while (items.size() < number) {
      items.add(read(in, depth + 1));
    }
    return new ServerReply('*', null, items);
  }

  static long number(String text) throws ProtocolException {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw new ProtocolException(show(text) + " is not a number");
    }
  }

  static String readLine(InputStream in) throws IOException {
    var line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException();
      } else if (line.length() > MAX_LINE) {
        throw new ProtocolException("a line has no end");
      }
      line.append((char) next);
    }
    if (line.isEmpty() || line.charAt(line.length() - 1) != '\r') {
      throw new ProtocolException("a line must end with \\r\\n");
    }
    return line.substring(0, line.length() - 1);
  }

  static String readBytes(InputStream in, int count) throws IOException {
    byte[] bytes = in.readNBytes(count);
    if (bytes.length < count) {
      throw new EOFException();
    }
    return new String(bytes, ISO_8859_1);
  }
}
