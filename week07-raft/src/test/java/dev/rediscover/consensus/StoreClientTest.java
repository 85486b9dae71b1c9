package dev.rediscover.consensus;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.StarterField;
import dev.rediscover.lessons.Step;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.retry.RetryPolicy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The client's requests and its handling of replies, over a scripted connection.
@Exercise(value = "8.1", points = 4)
@Step(3)
@SeeHint(5)
class StoreClientTest {
  private static final RaftGroup GROUP = ScriptedConnection.GROUP;

  private final List<String> requests = new ArrayList<>();
  private final RaftClient client = ScriptedConnection.client(this::answer);

  /// The reply to the next request, or null to lose it.
  private String reply = "+OK";

  private String answer(String kind, String text) throws IOException {
    requests.add(kind + " " + text);
    if (reply == null) {
      reply = "+2";
      throw new IOException("the connection broke");
    }
    return reply;
  }

  @AfterEach
  void close() throws IOException {
    client.close();
  }

  @Test
  void client_givesUpAfterItsAttempts() throws IOException {
    for (int attempts : new int[] {1, 4}) {
      try (RaftClient built = StoreClient.build(GROUP, attempts)) {
        rule("the client belongs to the group").expect(GROUP.getGroupId()).got(built.getGroupId());
        var policy = (RetryPolicy) StarterField.of(built, "retryPolicy").orElseThrow().get();
        var check =
            rule("a request has at most maxAttempts attempts, with a pause of 100 ms between them")
                .did("build with maxAttempts = " + attempts);
        for (int attempt = 1; attempt <= attempts; attempt++) {
          check
              .did("attempt " + attempt + " fails")
              .expect(attempt < attempts ? "retry after 100 ms" : "give up")
              .got(decision(policy, attempt));
        }
      }
    }
  }

  private static String decision(RetryPolicy policy, int attempt) {
    RetryPolicy.Action action = policy.handleAttemptFailure(() -> attempt);
    return action.shouldRetry()
        ? "retry after " + action.getSleepTime().toLong(TimeUnit.MILLISECONDS) + " ms"
        : "give up";
  }

  @Test
  void onlyWrites_goThroughTheLog() throws IOException {
    var check =
        rule("write sends one write request, and read one linearizable read, through client.io()")
            .did("write SET k green", "read GET k");
    StoreClient.write(client, "SET k green");
    StoreClient.read(client, "GET k");
    check.expect(List.of("WRITE SET k green", "READ GET k")).got(requests);
  }

  @Test
  @SeeHint(6)
  void replies_areDecoded() throws IOException {
    for (String result : new String[] {"OK", "", "_", "-7", "+ a ", "caf\u00e9", null}) {
      reply = result == null ? "_" : "+" + result;
      var check =
          rule("the result is the text after the leading +, or null for the reply _")
              .did("the state machine replies '" + reply + "'");
      check.expect(result, "from read").got(StoreClient.read(client, "GET k"));
      if (result != null) {
        check.expect(result, "from write").got(StoreClient.write(client, "INCR k"));
      }
    }
  }

  private List<Callable<String>> writeAndRead() {
    return List.of(
        () -> StoreClient.write(client, "INCR k"), () -> StoreClient.read(client, "GET k"));
  }

  @Test
  @SeeHint(6)
  void errorReply_isAnIllegalArgument() {
    reply = "-invalid command";
    for (Callable<String> call : writeAndRead()) {
      rule("write and read throw an error reply, without its leading -")
          .did("Ratis reports success, and the state machine's reply is '" + reply + "'")
          .expectThrown(IllegalArgumentException.class, "invalid command")
          .by(call);
    }
  }

  @Test
  @SeeHint(6)
  void lostReply_isNotSentAgain() {
    for (Callable<String> call : writeAndRead()) {
      reply = null;
      rule("once RaftClient gives up, its IOException reaches the caller, without a new request")
          .did("the server executes a request", "the reply is lost, and RaftClient gives up")
          .expectThrown(IOException.class)
          .by(call);
    }
  }
}
