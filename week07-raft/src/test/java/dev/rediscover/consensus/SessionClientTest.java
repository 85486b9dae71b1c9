package dev.rediscover.consensus;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The client's sequence numbers and retries, over a scripted connection.
@Exercise(value = "8.3", points = 4)
@Step(2)
@SeeHint(3)
class SessionClientTest {
  private static final String LOST = "lost";
  private static final String REFUSED = "refused";

  private final List<SessionRequest> requests = new ArrayList<>();

  /// What becomes of the next requests. After these, the reply is `+OK`.
  private final Queue<String> outcomes = new ArrayDeque<>();

  private final RaftClient client = ScriptedConnection.client(this::answer);
  private final SessionClient session = new SessionClient(client, 3);

  private String answer(String kind, String text) throws IOException {
    SessionRequest request = SessionRequest.parse(text);
    rule("every attempt is a write with the text of a SessionRequest")
        .expectThat(
            "WRITE ONCE client sequence command",
            String.class,
            it -> it.startsWith("WRITE ") && request != null)
        .got(kind + " " + text);
    requests.add(request);
    return switch (outcomes.isEmpty() ? "+OK" : outcomes.remove()) {
      case LOST -> throw new IOException("the connection broke");
      case REFUSED -> throw new StateMachineException("the command is too long");
      case String reply -> reply;
    };
  }

  @AfterEach
  void close() throws IOException {
    client.close();
  }

  @Test
  void lostReply_isRetriedUnchanged() throws IOException {
    outcomes.addAll(List.of(LOST, LOST, "+7"));
    var check =
        rule("a retry repeats the client ID, the sequence number and the command")
            .did("write INCR hits, with 3 attempts", "two replies are lost", "the third is +7");
    check.expect("7").got(session.write("INCR hits"));
    var sent = requests.getFirst();
    var request = new SessionRequest(sent.client(), sent.sequence(), "INCR hits");
    check.expect(List.of(request, request, request)).got(requests);
  }

  @Test
  void client_givesUpAfterItsAttempts() {
    outcomes.addAll(List.of(LOST, LOST, LOST));
    rule("after maxAttempts attempts, the last IOException reaches the caller")
        .did("write INCR hits, with 3 attempts", "three replies are lost")
        .expectThrown(IOException.class)
        .by(() -> session.write("INCR hits"));
    rule("a command is sent maxAttempts times before the client gives up")
        .expect(3, "attempts")
        .got(requests.size());
  }

  @Test
  void everyCommand_hasAHigherNumber() throws IOException {
    outcomes.addAll(List.of("+1", "-not a number", LOST, LOST, LOST));
    session.write("INCR a");
    rule("an error reply reaches the caller without a retry")
        .did("write INCR b", "the reply is '-not a number'")
        .expectThrown(IllegalArgumentException.class, "not a number")
        .by(() -> session.write("INCR b"));
    rule("after maxAttempts attempts, the last IOException reaches the caller")
        .did("write INCR c", "three replies are lost")
        .expectThrown(IOException.class)
        .by(() -> session.write("INCR c"));
    session.write("INCR d");
    var check =
        rule("each command has a higher sequence number than the last, however that one ended")
            .did("INCR a succeeds", "INCR b gets an error", "INCR c gets no reply", "INCR d");
    List<SessionRequest> commands = requests.stream().distinct().toList();
    List<Long> numbers = commands.stream().map(SessionRequest::sequence).toList();
    check
        .expectThat(
            "four increasing numbers",
            List.class,
            it -> it.size() == 4 && it.equals(numbers.stream().distinct().sorted().toList()))
        .got(numbers);
    rule("all commands of a SessionClient have the same client ID")
        .expect(1L, "different IDs")
        .got(commands.stream().map(SessionRequest::client).distinct().count());
  }

  @Test
  void sessions_haveTheirOwnIds() throws IOException {
    session.write("INCR hits");
    new SessionClient(client, 3).write("INCR hits");
    rule("each SessionClient has its own client ID, even if they share a RaftClient")
        .did("two SessionClients each write INCR hits")
        .expect(2L, "different IDs")
        .got(requests.stream().map(SessionRequest::client).distinct().count());
  }

  @Test
  void refusedCommand_isNotRetried() {
    outcomes.add(REFUSED);
    rule("a StateMachineException reaches the caller without a retry")
        .did("write a command that startTransaction refuses")
        .expectThrown(StateMachineException.class)
        .by(() -> session.write("SET k long"));
  }
}
