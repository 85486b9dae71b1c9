package dev.rediscover.raftkv;

import dev.rediscover.project.raft.host.RaftHost;
import dev.rediscover.raftnode.SessionCommand;
import dev.rediscover.resp.ProtocolException;
import dev.rediscover.resp.RespLimits;
import dev.rediscover.resp.RespReader;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.resp.Words;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Serves one Redis client. Reads go through the log or through ReadIndex, so they are never stale.
@NullMarked
final class KeyValueConnection {
  /// Values are small, because a snapshot is a single message.
  private static final RespLimits LIMITS = new RespLimits(64 << 10, 16, 64 << 10, 1 << 20, false);

  private static final Pattern SESSION =
      Pattern.compile("\\S+ (\\d{1,18}) (\\d{1,18}) ((?i:SET|DEL) .*)");

  private final RaftHost host;
  private final ReadForwarder reads;
  private final Set<String> solved;
  private final RespReader reader = new RespReader(LIMITS);
  private final RespWriter reply = new RespWriter();

  KeyValueConnection(RaftHost host, ReadForwarder reads, Set<String> solved) {
    this.host = host;
    this.reads = reads;
    this.solved = solved;
  }

  void serve(Socket socket) {
    try (socket) {
      socket.setTcpNoDelay(true);
      try {
        answerAll(socket.getInputStream(), socket.getOutputStream());
      } catch (ProtocolException malformed) {
        reply.error(malformed);
        reply.drainTo(socket.getOutputStream());
      }
    } catch (IOException e) {
      // The client has disconnected.
    }
  }

  private void answerAll(InputStream in, OutputStream out) throws IOException {
    byte[] buffer = new byte[16 << 10];
    var words = new Words();
    for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
      reader.feed(buffer, 0, length);
      while (reader.next(words)) {
        answer(KeyValueMachine.encode(words));
        reply.drainTo(out);
      }
      reader.release();
    }
  }

  private void answer(String command) {
    String name = command.split(" ", 2)[0];
    switch (name.toUpperCase(Locale.ROOT)) {
      case "SET", "DEL" -> await(host.submit(command));
      case "GET", "DBSIZE" ->
          await(solved.contains("7.8") ? reads.read(command) : host.submit(command));
      case "SESSION" -> submitInSession(command);
      case "PING" -> reply.simple("PONG");
      case "INFO" ->
          reply.bulk("is_leader:" + (host.isLeader() ? 1 : 0) + "\r\nterm:" + host.term() + "\r\n");
      default ->
          reply.error(
              "ERR unknown command '"
                  + name
                  + "': use SET, GET, DEL, DBSIZE, SESSION, PING or INFO");
    }
  }

  private void submitInSession(String command) {
    Matcher words = SESSION.matcher(command);
    if (!solved.contains("7.7")) {
      reply.error("ERR SESSION needs your solution of exercise 7.7");
    } else if (!words.matches()) {
      reply.error("ERR use SESSION client sequence, followed by a SET or DEL command");
    } else {
      long client = Long.parseLong(words.group(1));
      long sequence = Long.parseLong(words.group(2));
      await(host.submit(new SessionCommand(client, sequence, words.group(3)).toString()));
    }
  }

  private void await(CompletableFuture<String> pending) {
    try {
      byte[] result = pending.join().getBytes(StandardCharsets.ISO_8859_1);
      reply.raw(result, 0, result.length);
    } catch (CompletionException timeout) {
      reply.error("TIMEOUT no majority has confirmed the command, but it may still take effect");
    }
  }
}
