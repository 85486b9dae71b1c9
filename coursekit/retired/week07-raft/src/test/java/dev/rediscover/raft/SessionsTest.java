package dev.rediscover.raft;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.simulator.Simulation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// A command that is asked for twice runs once.
@Exercise(value = "7.7", points = 3)
@SmallTests
class SessionsTest {
  private final Sessions sessions = new Sessions();
  private final List<String> ran = new ArrayList<>();

  private String run(long client, long number) {
    return sessions.run(
        client,
        number,
        () -> {
          ran.add(client + "." + number);
          return "answer " + ran.size();
        });
  }

  @Test
  void command_thatComesTwice_runsOnce() {
    String first = run(1, 1);
    rule("a retry gets the cached response and is not executed again")
        .did("client 1 sends sequence number 1 twice")
        .expect("answer 1, ran [1.1]")
        .got(run(1, 1) + ", ran " + ran);
    run(2, 1);
    rule("each client has its own sequence numbers")
        .did("client 2 sends sequence number 1", "client 1 sends sequence number 2")
        .expect("answer 3, ran [1.1, 2.1, 1.2]")
        .got(run(1, 2) + ", ran " + ran);
    rule("a new command returns the state machine's response").expect("answer 1").got(first);
  }

  @Test
  void command_ofLongAgo_doesNotRun() {
    run(1, 1);
    run(1, 3);
    rule("a command below the client's latest sequence number is skipped and returns null")
        .did("client 1 sends sequence numbers 1 and 3", "sequence number 2 arrives late")
        .expect("null, ran [1.1, 1.3]")
        .got(run(1, 2) + ", ran " + ran);
  }

  /// A group of one node, so that it leads at once.
  private static ReplicatedMachine alone(RaftStorage storage, List<String> told)
      throws IOException {
    var effects =
        new ServiceEffects() {
          @Override
          public void send(int to, RaftMessage message) {}

          @Override
          public void wake(long at) {}

          @Override
          public void reply(long request, String answer) {
            told.add(answer);
          }

          @Override
          public void redirect(long request, int leader) {
            told.add("ask " + leader);
          }
        };
    var machine =
        new ReplicatedMachine(
            0,
            Members.first(1),
            OneNode.PLAIN,
            1,
            storage,
            new Lists(),
            effects,
            new SplittableRandom(1));
    machine.start(0);
    machine.tick(2 * OneNode.PATIENCE);
    return machine;
  }

  @Test
  void snapshot_knowsWhatWasAnswered() throws IOException {
    var storage = new MemoryStorage();
    var told = new ArrayList<String>();
    ReplicatedMachine machine = alone(storage, told);
    machine.run(200, 1, 7, 1, "append k a");
    machine.run(200, 2, 7, 2, "append k b");
    machine.run(200, 3, 7, 3, "append k c");
    ReplicatedMachine again = alone(storage, told);
    again.run(200, 4, 7, 3, "append k c");
    rule("a snapshot includes the session table")
        .did(
            "client 7 appends a, b and c",
            "the log is compacted; crash, restart",
            "client 7 retries its last command")
        .expect(List.of("a", "a,b", "a,b,c", "a,b,c"))
        .got(told);
  }

  @Test
  void staleCommand_leavesTheSessionAlone() {
    long client = (1L << 32) + 1_000;
    long number = OneNode.LARGE;
    run(client, number);
    run(1_000, number);
    run(client, 7);
    rule("a client's session is changed neither by a stale command nor by another client")
        .did(
            "client 2^32 + 1000 sends sequence number 2^31 + 5",
            "client 1000 sends the same number",
            "the first client's number 7 arrives late",
            "the first client retries 2^31 + 5")
        .expect("answer 1, 2 commands executed")
        .got(run(client, number) + ", " + ran.size() + " commands executed");
  }

  @Test
  void snapshot_holdsTheServiceToo() throws IOException {
    var storage = new MemoryStorage();
    var told = new ArrayList<String>();
    alone(storage, told).run(200, 1, 7, 1, "append k \u00e9");
    alone(storage, told).run(200, 2, 7, 2, "append k b");
    rule("a snapshot holds the service's state after the sessions, whose length is in characters")
        .did("client 7 appends \u00e9", "the log is compacted; crash, restart", "it appends b")
        .expect(List.of("\u00e9", "\u00e9,b"))
        .got(told);
  }

  @Test
  void unknownClient_mayStartAtAnyNumber() {
    run(1, 0);
    run(2, 17);
    rule("the first command of an unknown client is executed, whatever its sequence number")
        .did("client 1 starts with sequence number 0, client 2 with 17")
        .expect(List.of("1.0", "2.17"))
        .got(ran);
  }

  @LargeTest
  @Test
  void whateverClientsAskAgain_runsOnce() {
    run(1, 1);
    Simulation.of(() -> new RaftScenario(RaftScenario.Level.WRITES)).seeds(1, 200).run();
  }
}
