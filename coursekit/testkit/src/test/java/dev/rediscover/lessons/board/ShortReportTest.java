package dev.rediscover.lessons.board;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.CheckFailed;
import dev.rediscover.lessons.Layout;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShortReportTest {
  private static final String LINCHECK =
      """
      = Invalid execution results =
      | ------------------------- |
      | Thread 1 |    Thread 2    |
      | ------------------------- |
      | get(): 2 | delete(): true |
      | ------------------------- |
      The following interleaving leads to the error:
      | ------------------------------------------------------------------------ |
      |                       Thread 1                          |    Thread 2    |
      | ------------------------------------------------------------------------ |
      | get(): 2                                                |                |
      |   store.get(ByteArray#1, ByteArray#2, null): Slice#7    |                |
      |     Slice.<init>(): Slice#3                             |                |
      |     lock.lock()                                         |                |
      |     lock.unlock()                                       |                |
      |       sync.release(1): true                             |                |
      |         switch                                          |                |
      |                                                         | delete(): true |
      |         AbstractQueuedSynchronizer.signalNext(null)     |                |
      |     value.toBytes(): ByteArray#7                        |                |
      |   result: 2                                             |                |
      | ------------------------------------------------------------------------ |
      """;

  private static String fit(String text, int room) {
    CheckFailed.Row row =
        ShortReport.fit(List.of(new CheckFailed.Row("says", text)), room, "").getFirst();
    assertThat(ShortReport.rows(Layout.row(row))).isLessThanOrEqualTo(room);
    return row.text();
  }

  @Test
  void drawing_keepsItsHeadingAndItsFault_orGivesWayEntirely() {
    var got = new CheckFailed.Row("got", "0");
    var rows =
        List.of(got, new CheckFailed.Row("state", "size\n  a\n  b\n  c\n! d\n  e\n  f\n  g"));

    assertThat(ShortReport.fit(rows, 6, "").getLast().text())
        .isEqualTo("size\n  c\n! d\n  e\n… replay shows 4 more lines");
    assertThat(ShortReport.fit(rows, 3, "")).containsExactly(got);
  }

  @Test
  void interleaving_keepsTheOuterCallsAroundTheSwitch_withinEightyColumns() {
    assertThat(fit(LINCHECK, 10))
        .isEqualTo(
            """
            = Invalid execution results =
            The following interleaving leads to the error:
            | Thread 1                                        | Thread 2       |
            | get(): 2                                        |                |
            |   store.get(ByteArray#1, ByteArray#2, null): S… |                |
            |     lock.unlock()                               |                |
            |         switch                                  |                |
            |                                                 | delete(): true |
            |     value.toBytes(): ByteArray#7                |                |
            … replay shows 13 more lines\
            """);
  }

  @Test
  void interleaving_thatFits_staysWhole() {
    assertThat(fit(LINCHECK, 40)).isEqualTo(LINCHECK);
  }

  @Test
  void otherTable_keepsItsHeadingAndItsLastRows() {
    String rows =
        IntStream.rangeClosed(1, 40)
            .mapToObj(step -> "| " + step + " |\n")
            .collect(Collectors.joining());

    assertThat(fit("| step |\n" + rows, 5).lines())
        .containsExactly("| step |", "| 1 |", "… replay shows 37 more lines", "| 39 |", "| 40 |");
  }

  @Test
  void stackTrace_keepsTheFrameOfTheLearnersMethod() {
    String frames = "Log.check\nLog.get\nLog.termAt\nRaft.has (Raft.java:7)\nRaft.on\nNode.step";

    assertThat(ShortReport.fit(List.of(new CheckFailed.Row("in", frames)), 3, "Raft.has"))
        .extracting(CheckFailed.Row::text)
        .containsExactly("Log.termAt\nRaft.has (Raft.java:7)\n… replay shows 4 more lines");
  }

  @Test
  void longLine_keepsBothEnds() {
    assertThat(fit("first " + "item ".repeat(500) + "last", 5))
        .startsWith("first item")
        .contains("… replay shows 2408 more characters …")
        .endsWith("item last");
  }
}
