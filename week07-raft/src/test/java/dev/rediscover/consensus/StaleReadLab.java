package dev.rediscover.consensus;

import static org.apache.ratis.protocol.RaftClientRequest.readRequestType;
import static org.apache.ratis.protocol.RaftClientRequest.writeRequestType;

import dev.rediscover.consensus.LocalGroup.Feature;
import dev.rediscover.history.Anomaly;
import dev.rediscover.history.History;
import dev.rediscover.history.Register;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.io.Unchecked;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.RaftLog;

/// Isolates the leader, overwrites a key on the other side, and then reads from the old leader.
public final class StaleReadLab {
  private static final String GET = "GET fruit";

  private final History history = new History();
  private final LocalGroup servers;
  private final Consumer<String> trace;
  private String oldLeader = "";

  StaleReadLab(LocalGroup servers, Consumer<String> trace) {
    this.servers = servers;
    this.trace = trace;
  }

  static LocalGroup group(Path folder) {
    return new LocalGroup(folder, EnumSet.allOf(Feature.class), "a", "b", "c");
  }

  public static void main(String[] args) throws IOException {
    LabFolder.runAndExit(folder -> {
      try (LocalGroup servers = group(folder)) {
        var lab = new StaleReadLab(servers, System.out::println);
        Anomaly anomaly = lab.run();
        lab.readThroughTheLog();
        System.out.println();
        System.out.println(anomaly == null ? "Linearizable." : "NOT linearizable:\n" + anomaly);
      }
    });
  }

  /// Returns null if the clients' history is linearizable.
  Anomaly run() throws IOException {
    servers.startAll();
    try (RaftClient first = servers.client()) {
      set(1, first, "apple");
      // Ratis confirms its leadership once for each commit index, so this read uses that up.
      servers.await("the leader's log stops growing", this::isLogSettled);
      get(1, first);
      oldLeader = servers.leader();
      servers.isolate(oldLeader);
      try (RaftClient second = servers.client(servers.leader())) {
        trace.accept("The leader is cut off, and the other two elect a new one.");
        set(2, second, "grape");
      }
      CompletableFuture<String> reply = askOldLeader();
      trace.accept("client 1: " + GET + " on the old leader -> " + describe(reply));
      get(1, first);
      return history.check(new Register());
    }
  }

  /// Ratis follows each commit with an internal entry, which advances the commit index once more.
  private boolean isLogSettled() {
    RaftLog log = servers.member(servers.leader()).getRaftLog();
    long last = log.getNextIndex() - 1;
    LogEntryProto entry = Unchecked.get(() -> log.get(last));
    return entry != null && entry.hasMetadataEntry() && log.getLastCommittedIndex() == last;
  }

  private void set(int number, RaftClient client, String value) {
    History.Call call = history.ask(number, "SET", "fruit", value);
    String result = servers.write(client, "SET fruit " + value);
    call.answered(result);
    trace.accept("client " + number + ": SET fruit " + value + " -> " + result);
  }

  private void get(int number, RaftClient client) {
    History.Call call = history.ask(number, "GET", "fruit");
    String result = Objects.requireNonNullElse(servers.read(client, GET), Register.NIL);
    call.answered(result);
    trace.accept("client " + number + ": " + GET + " -> " + result);
  }

  private CompletableFuture<String> askOldLeader() throws IOException {
    History.Call call = history.ask(1, "GET", "fruit");
    CompletableFuture<String> reply = servers.ask(oldLeader, readRequestType(), GET);
    if (Poll.within(Duration.ofSeconds(5), reply::isDone) && !reply.isCompletedExceptionally()) {
      call.answered(reply.join().substring(1));
    } else {
      call.refused();
    }
    return reply;
  }

  private void readThroughTheLog() throws IOException {
    trace.accept("");
    try (RaftClient client = servers.client(servers.leader())) {
      String result = servers.call(GET, () -> LinearizableReads.throughLog(client, GET));
      trace.accept("Through the new leader's log: " + GET + " -> " + result);
    } catch (IllegalArgumentException _) {
      trace.accept("Your store does not accept GET as a log entry yet.");
      return;
    }
    CompletableFuture<String> reply = servers.ask(oldLeader, writeRequestType(), GET);
    Poll.within(Duration.ofSeconds(1), reply::isDone);
    trace.accept("Through the old leader's log: " + GET + " -> " + describe(reply));
  }

  private static String describe(CompletableFuture<String> reply) {
    return reply
        .handle((text, _) -> text == null ? "refused" : text.substring(1))
        .getNow("no reply");
  }
}
