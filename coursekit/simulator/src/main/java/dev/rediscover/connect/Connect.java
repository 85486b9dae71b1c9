package dev.rediscover.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rediscover.lessons.io.Unchecked;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.Charset;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// A terminal client for the course's servers, which needs neither `nc` nor `redis-cli`. It sends
/// inline commands and prints the replies as they arrive, without decoding them.
///
/// It is in this module because it must work before any exercise is solved.
@NullMarked
final class Connect {
  private static final String USAGE =
      """
      usage: ./course lab connect PORT [[--repeat N | --loop] COMMAND...]
      Without a command, it sends each line that you type, until you press Ctrl-C.
      --repeat pipelines the command N times, with 1 to N in place of __n__, and prints the
      last reply, or the first error.
      --loop sends the command again after each reply. At the first error, it prints the last
      successful reply and the error.
      """;

  private final Socket socket;
  private final InputStream replies;
  private final PrintStream out;

  private Connect(Socket socket, PrintStream out) throws IOException {
    this.socket = socket;
    this.replies = new BufferedInputStream(socket.getInputStream());
    this.out = out;
  }

  public static void main(String... arguments) {
    Charset charset = Charset.forName(System.getProperty("stdin.encoding", "UTF-8"), UTF_8);
    var typed = new BufferedReader(new InputStreamReader(System.in, charset));
    System.exit(run(List.of(arguments), typed, System.out));
  }

  /// Returns the exit status.
  static int run(List<String> arguments, BufferedReader typed, PrintStream out) {
    boolean repeats = arguments.size() > 1 && arguments.get(1).equals("--repeat");
    boolean loops = arguments.size() > 1 && arguments.get(1).equals("--loop");
    int firstWord = repeats ? 3 : loops ? 2 : 1;
    int port = number(arguments, 0);
    int count = repeats ? number(arguments, 2) : 1;
    if (port < 1
        || port > 65_535
        || count < 1
        || (firstWord > 1 && arguments.size() <= firstWord)) {
      out.print(USAGE);
      return 2;
    }
    List<String> words = arguments.subList(firstWord, arguments.size());
    String command = words.stream().map(Connect::quoted).collect(Collectors.joining(" "));
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      var client = new Connect(socket, out);
      if (words.isEmpty()) {
        out.println("Connected to port " + port + ". Type a command, or press Ctrl-C to quit.");
        client.converse(typed);
      } else if (loops) {
        client.loop(command);
      } else {
        client.ask(command, count);
      }
      return 0;
    } catch (IOException e) {
      out.println("Port " + port + ": " + e.getMessage() + ". Is the server running?");
      return 1;
    }
  }

  /// The argument as a number, or 0 if it is missing or not one.
  private static int number(List<String> arguments, int index) {
    return index < arguments.size() && arguments.get(index).matches("\\d{1,9}")
        ? Integer.parseInt(arguments.get(index))
        : 0;
  }

  private static String quoted(String word) {
    if (word.matches("[^\\s\"']+")) {
      return word;
    }
    String escaped = word.replace("\\", "\\\\").replace("\"", "\\\"");
    return '"' + escaped.replace("\r", "\\r").replace("\n", "\\n") + '"';
  }

  private void converse(BufferedReader typed) throws IOException {
    inBackground(() -> {
      for (String line = typed.readLine(); line != null; line = typed.readLine()) {
        socket.getOutputStream().write((line + "\r\n").getBytes(UTF_8));
      }
      socket.shutdownOutput();
    });
    replies.transferTo(out);
    out.println("Connection closed.");
  }

  private void ask(String command, int count) throws IOException {
    inBackground(() -> {
      var requests = new BufferedOutputStream(socket.getOutputStream());
      for (int n = 1; n <= count; n++) {
        String line = count == 1 ? command : command.replace("__n__", Integer.toString(n));
        requests.write((line + "\r\n").getBytes(UTF_8));
      }
      requests.flush();
    });
    var reply = new ByteArrayOutputStream();
    for (int n = 1; n <= count && !reply.toString(UTF_8).startsWith("-"); n++) {
      reply.reset();
      readReply(reply);
    }
    reply.writeTo(out);
  }

  private void loop(String command) throws IOException {
    byte[] previous;
    var reply = new ByteArrayOutputStream();
    do {
      previous = reply.toByteArray();
      reply.reset();
      socket.getOutputStream().write((command + "\r\n").getBytes(UTF_8));
      readReply(reply);
    } while (!reply.toString(UTF_8).startsWith("-"));
    out.write(previous);
    reply.writeTo(out);
  }

  /// Copies one RESP2 value. Any other line counts as a whole reply, as week 1's first server
  /// sends it.
  private void readReply(ByteArrayOutputStream reply) throws IOException {
    var line = new ByteArrayOutputStream();
    for (int next = 0; next != '\n'; line.write(next)) {
      next = replies.read();
      if (next < 0) {
        throw new EOFException("The connection was closed before the reply was complete");
      }
    }
    line.writeTo(reply);
    String head = line.toString(UTF_8);
    if (head.matches("[$*]\\d{1,9}\r\n")) {
      int length = Integer.parseInt(head.substring(1).strip());
      if (head.startsWith("$")) {
        reply.write(replies.readNBytes(length));
        readReply(reply);
      } else {
        for (int i = 0; i < length; i++) {
          readReply(reply);
        }
      }
    }
  }

  /// Sending has its own thread, because a server stops reading while its replies go unread.
  private static void inBackground(Unchecked.Action sender) {
    Thread.ofPlatform()
        .daemon()
        .start(() -> {
          try {
            sender.run();
          } catch (IOException _) {
            // The reading thread reports the closed connection.
          }
        });
  }
}
