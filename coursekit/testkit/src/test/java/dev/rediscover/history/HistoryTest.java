package dev.rediscover.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// Histories that one server could have given, and one for each way not to be one.
class HistoryTest {
  private final List<Operation> operations = new ArrayList<>();

  /// @param command its words with blanks between them
  private HistoryTest asked(int client, long from, long to, String command, String answer) {
    operations.add(new Operation(client, List.of(command.split(" ")), answer, from, to));
    return this;
  }

  /// Nobody knows what became of it.
  private HistoryTest lost(int client, long from, String command) {
    return asked(client, from, Operation.NEVER, command, null);
  }

  private void isExplained() {
    assertThat(History.check(operations, new Register())).isNull();
  }

  private void isWrong(String command, String answer, String... possible) {
    Anomaly anomaly = History.check(operations, new Register());
    assertThat(anomaly).as("an order was found").isNotNull();
    assertThat(String.join(" ", anomaly.wrong().command())).isEqualTo(command);
    assertThat(anomaly.wrong().answer()).isEqualTo(answer);
    assertThat(anomaly.possible()).as(anomaly.toString()).containsExactlyInAnyOrder(possible);
  }

  @Test
  void commandsAtOnce_mayHappenInAnyOrder() {
    asked(1, 1, 9, "SET k a", "OK").asked(2, 2, 8, "SET k b", "OK");
    asked(3, 3, 4, "GET k", "b").asked(3, 5, 6, "GET k", "a").asked(3, 10, 11, "GET k", "a");
    isExplained();
  }

  @Test
  void whoEndsBeforeAnotherBegins_isFirst() {
    asked(1, 1, 2, "SET k a", "OK").asked(2, 3, 4, "SET k b", "OK").asked(3, 5, 6, "GET k", "a");
    isWrong("GET k", "a", "b");
  }

  @Test
  void writeWithoutAnAnswer_mayHappenLater_orNever() {
    asked(1, 1, 2, "SET k a", "OK").lost(2, 3, "SET k b");
    asked(3, 5, 6, "GET k", "a").asked(3, 7, 8, "GET k", "a").asked(3, 9, 10, "GET k", "b");
    isExplained();
    asked(3, 11, 12, "GET k", "a");
    isWrong("GET k", "a", "b");
  }

  @Test
  void staleRead_isFound() {
    asked(1, 1, 2, "INCR k", "1").asked(1, 3, 4, "INCR k", "2").asked(2, 5, 6, "GET k", "1");
    isWrong("GET k", "1", "2");
  }

  @Test
  void lostWrite_isFound() {
    asked(1, 1, 2, "APPEND k ab", "2").asked(2, 3, 4, "APPEND k c", "1");
    isWrong("APPEND k c", "1", "3");
  }

  @Test
  void writeThatHappensTwice_isFound() {
    lost(1, 1, "INCR k").asked(1, 3, 4, "INCR k", "2").asked(2, 5, 6, "GET k", "3");
    isWrong("GET k", "3", "2");
  }

  @Test
  void valueThatNobodyWrote_isFound() {
    asked(1, 1, 4, "SET k a", "OK").asked(2, 2, 3, "GET k", "c");
    isWrong("GET k", "c", "(nil)", "a");
  }

  @Test
  void twoReadersWithOppositeOrders_areFound() {
    asked(1, 1, 20, "SET k a", "OK").asked(2, 2, 20, "SET k b", "OK");
    asked(3, 3, 4, "GET k", "a").asked(3, 5, 6, "GET k", "b").asked(4, 7, 8, "GET k", "a");
    isWrong("GET k", "a", "b");
  }

  @Test
  void twoWinnersOfOneComparison_areFound() {
    asked(1, 1, 4, "CAS k (nil) a", "1").asked(2, 2, 5, "CAS k (nil) b", "1");
    isWrong("CAS k (nil) b", "1", "0");
  }

  @Test
  void keys_areJudgedAlone() {
    asked(1, 1, 2, "SET k a", "OK").asked(1, 3, 4, "SET other b", "OK");
    asked(1, 5, 6, "GET k", "a").asked(1, 7, 8, "DEL other", "1").asked(1, 9, 10, "DEL other", "0");
    isExplained();
  }

  @Test
  void history_notesWhatHappens() {
    long[] now = {0};
    History history = new History(() -> now[0]);
    history.ask(1, "SET", "k", "a").answered("OK");
    history.ask(1, "SET", "k", "b").refused();
    history.ask(1, "SET", "k", "c");
    history.ask(2, "GET", "k").answered("a");
    history.ask(2, "GET", "k").answered("c");
    assertThat(history.check(new Register())).isNull();
    // Within one tick of the clock the order of the calls counts.
    history.ask(2, "GET", "k").answered("a");
    assertThat(history.check(new Register()).possible()).containsExactly("c");
  }

  @Test
  void table_showsTheEndOfTheShortestBeginning() {
    for (int i = 1; i <= 100; i++) {
      asked(1, i * 10_000L, i * 10_000L + 5_000, "SET grape " + i, "OK");
    }
    asked(2, 1_002_000, 1_003_000, "GET grape", "7")
        .asked(2, 1_010_000, 1_011_000, "GET grape", "100");
    String text = History.check(operations, new Register()).toString();
    assertThat(text)
        .startsWith(
            """
            grape: not linearizable: no order of these commands explains all replies.
            Client 2 received 7 for GET grape; 100 or 99 would be correct.

                    ms  client  command        answer
                 0.000  1       SET grape 7    OK      ├┤
            """)
        .endsWith(
            """
                 0.930  1       SET grape 100  ?                                                     ├──┄
                 0.932  2       GET grape      7 !                                                    ├┤
            76 earlier commands are omitted.
            """);
  }

  /// Each client asks, some other time it happens, and later still it hears of it.
  private static List<Operation> served(int count, int keys, int clients, long seed) {
    var random = new SplittableRandom(seed);
    var model = new Register();
    String[] values = new String[keys];
    long[] free = new long[clients];
    List<Operation> all = new ArrayList<>();
    for (long now = 1; all.size() < count; now += 10) {
      int client = random.nextInt(clients);
      if (free[client] < now) {
        int key = random.nextInt(keys);
        String[] commands = {"GET k", "SET k " + now, "INCR k", "DEL k"};
        String[] words = commands[random.nextInt(commands.length)].split(" ");
        words[1] += key;
        var step = model.run(values[key], Arrays.asList(words));
        values[key] = step.value();
        free[client] = now + random.nextInt(1, 100 * clients);
        boolean isLost = random.nextInt(1000) == 0;
        all.add(
            new Operation(
                client,
                List.of(words),
                isLost ? null : step.answer(),
                Math.max(now - random.nextInt(1, 100 * clients), 0),
                isLost ? Operation.NEVER : free[client]));
      }
    }
    return all;
  }

  @Test
  void aHundredThousandCommands_areJudgedInTime() {
    List<Operation> served = served(100_000, 100, 10, 7);
    assertThat(History.check(served, new Register())).isNull();
    int wrong = 90_000;
    while (!served.get(wrong).command().getFirst().equals("GET")) {
      wrong++;
    }
    Operation one = served.get(wrong);
    served.set(wrong, new Operation(one.client(), one.command(), "none", one.from(), one.to()));
    assertThat(History.check(served, new Register()).wrong()).isEqualTo(served.get(wrong));
  }
}
