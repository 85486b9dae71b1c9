package dev.rediscover.consensus;

import static dev.rediscover.consensus.LocalGroup.Feature.SNAPSHOTS;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.protocol.Message;

/// Loses the reply to an `INCR`, twice. The second time, the retry reaches a new leader that knows
/// the first attempt only from its snapshot.
public final class LostReplyLab {
  /// An application's way to send a command, with its retries.
  interface Writer {
    String write(String command) throws IOException;
  }

  private final LocalGroup servers;
  private final Function<RaftClient, Writer> writers;
  private final Consumer<String> trace;

  private LostReplyLab(
      LocalGroup servers, Function<RaftClient, Writer> writers, Consumer<String> trace) {
    this.servers = servers;
    this.writers = writers;
    this.trace = trace;
  }

  public static void main(String[] args) throws IOException {
    LabFolder.runAndExit(folder -> {
      boolean hasSessions = StoreProbe.hasSessions(folder);
      System.out.println(
          hasSessions
              ? "The application uses your SessionClient."
              : "Without sessions, the application retries with StoreClient.write.");
      run(
          folder,
          client -> hasSessions ? new SessionClient(client, 3)::write : retrying(client),
          System.out::println);
    });
  }

  private static Writer retrying(RaftClient client) {
    return command -> {
      try {
        return StoreClient.write(client, command);
      } catch (IOException _) {
        return StoreClient.write(client, command);
      }
    };
  }

  /// Returns the application's result and the counter's value, for each of the two increments.
  static List<String> run(Path folder, Function<RaftClient, Writer> writers, Consumer<String> trace)
      throws IOException {
    try (var servers = new LocalGroup(folder, Set.of(SNAPSHOTS), "a", "b", "c")) {
      servers.startAll();
      var lab = new LostReplyLab(servers, writers, trace);
      return List.of(lab.increment("orders", false), lab.increment("refunds", true));
    }
  }

  private String increment(String key, boolean failsOver) throws IOException {
    var lost = new CompletableFuture<String>();
    var mayRetry = new CompletableFuture<Void>();
    try (RaftClient real = servers.client();
        RaftClient lossy =
            ScriptedConnection.client((_, text) -> {
              String reply =
                  real.io().send(Message.valueOf(text)).getMessage().getContent().toStringUtf8();
              if (lost.complete(reply)) {
                mayRetry.join();
                throw new IOException("the reply is lost");
              }
              return reply;
            })) {
      String command = "INCR " + key;
      Future<String> call = LocalGroup.begin(() -> writers.apply(lossy).write(command));
      servers.await("the first attempt is committed", () -> lost.isDone() || call.isDone());
      if (!call.isDone()) {
        trace.accept("");
        trace.accept(command + " commits, but its reply " + lost.join() + " is lost.");
        if (failsOver) {
          failOver();
        }
      }
      mayRetry.complete(null);
      String result = servers.finish(command, call);
      String value = servers.read(real, "GET " + key);
      String verdict = "1".equals(value) ? "counted once" : "WRONG, for one INCR";
      trace.accept(
          "The retry returns " + result + ". GET " + key + " -> " + value + ": " + verdict);
      return "returns " + result + ", " + key + " = " + value;
    } finally {
      mayRetry.complete(null);
    }
  }

  private void failOver() throws IOException {
    servers.awaitReplication();
    String leader = servers.leader();
    servers.kill(leader);
    for (String name : servers.names) {
      if (!name.equals(leader)) {
        servers.stop(name);
        servers.start(name);
      }
    }
    servers.leader();
    trace.accept("The leader is killed, and the others restart from snapshots.");
  }
}
