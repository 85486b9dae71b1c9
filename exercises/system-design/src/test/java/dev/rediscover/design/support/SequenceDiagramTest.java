package dev.rediscover.design.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.UUID;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

class SequenceDiagramTest {
  private final SequenceDiagram diagram = new SequenceDiagram(Counter.class, "Ann", "Redis", "Bob");

  record Counter(Jedis redis) {
    private static final String PRELUDE = "local key, amount = KEYS[1], tonumber(ARGV[1]) or 0 ";
    private static final String ADD = "return redis.call('INCRBY', key, amount)";
    private static final String TAKE = "return redis.call('DECRBY', key, amount)";

    public void transfer() {
      run(TAKE, "from");
      run(ADD, "to");
      balance();
    }

    public void balance() {
      redis.get("to");
    }

    private void run(String script, String key) {
      redis.eval(PRELUDE + script, 1, key, "5");
    }
  }

  private String text() {
    return String.join("\n", diagram.lines()) + "\n";
  }

  @Test
  void commands_appearWhenTheyAreSent_withTheirReplies() {
    try (var server = new LabServer()) {
      Jedis ann = server.connect();
      Jedis bob = server.connect();
      ann.set("unrecorded", "text");
      Race.at(
          1,
          diagram.as(
              "Ann",
              () -> {
                try (var pipeline = ann.pipelined()) {
                  pipeline.incr("n");
                  pipeline.incr("unrecorded");
                  return pipeline.mget("n", "none");
                }
              }),
          diagram.as("Bob", () -> bob.eval("return redis.call('INCR', KEYS[1])", 1, "n")));
    }
    assertThat(text())
        .isEqualTo(
            """
            Ann  Redis  Bob
             |     |<----|  script() => 1
             |---->|     |  INCR n => 2
             |---->|     |  INCR unrecorded => ERR value is not an integer or out of range
             |---->|     |  MGET n none => [2, nil]
            """);
  }

  @Test
  void arrows_nameThePublicMethodAndTheScript() {
    try (var server = new LabServer()) {
      diagram.run("Ann", new Counter(server.connect())::transfer);
    }
    assertThat(text())
        .isEqualTo(
            """
            Ann  Redis  Bob
             |---->|     |  transfer: script TAKE(5) => -5
             |---->|     |  transfer: script ADD(5) => 5
             |---->|     |  balance: GET to => 5
            """);
  }

  @Test
  void faultsAndPollingLoops_areDrawnTheSameOnEveryRun() {
    UUID token = UUID.randomUUID();
    diagram.stall("Ann");
    for (int i = 0; i < 300; i++) {
      diagram.run(
          "Bob",
          () -> {
            SequenceDiagram.message("Redis", "GET lock", token);
            SequenceDiagram.message("Redis", "ZADD waiting 1.7985E12 " + token);
          });
    }
    diagram.crash("Bob");
    diagram.note("an hour passes");
    diagram.note("Ann", "resumes");
    assertThat(text())
        .isEqualTo(
            """
            Ann  Redis  Bob
             :     |     |  Ann stalls
             :     |<----|  GET lock => <id1>
             :     |<----|  ZADD waiting <time> <id1>
             ~~~~~~~~~~~~~  (last 2 steps: 300 times)
             :     |     X  Bob crashes
             ~~~~~~~~~~~~~  an hour passes
             *     |        Ann resumes
            """);
  }

  @Test
  void longRunsAndLabels_fitAnAsciiConsole() {
    diagram.run(
        "Ann",
        () -> {
          for (int i = 0; i < 500; i++) {
            SequenceDiagram.message("Redis", "SET " + "é\t ".repeat(i), i);
          }
        });
    assertThat(diagram.lines()).hasSizeLessThan(100).allMatch(line -> line.matches("[ -~]{1,79}"));
    assertThat(text()).contains("(451 rows left out)").endsWith("=> 499\n");
  }

  @Test
  void unknownLifeline_isNamedInTheError() {
    assertThatThrownBy(() -> diagram.stall("Eve"))
        .hasMessage("No lifeline Eve among [Ann, Redis, Bob]");
  }
}
