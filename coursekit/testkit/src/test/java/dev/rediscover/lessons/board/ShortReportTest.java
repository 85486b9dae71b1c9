package dev.rediscover.lessons.board;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.CheckFailed;
import dev.rediscover.lessons.Layout;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ShortReportTest {
  private static final ScreenSize SCREEN = ScreenSize.DEFAULT;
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
        new ShortReport(SCREEN, "")
            .fit(List.of(new CheckFailed.Row("says", text)), room)
            .getFirst();
    assertThat(SCREEN.height(Layout.row(row))).isLessThanOrEqualTo(room);
    return row.text();
  }

  @Test
  void drawing_keepsItsHeadingAndItsFault_orGivesWayEntirely() {
    var got = new CheckFailed.Row("got", "0");
    var rows =
        List.of(got, new CheckFailed.Row("state", "size\n  a\n  b\n  c\n! d\n  e\n  f\n  g"));

    assertThat(new ShortReport(SCREEN, "").fit(rows, 6).getLast().text())
        .isEqualTo("size\n  c\n! d\n  e\n… replay shows 4 more lines");
    assertThat(new ShortReport(SCREEN, "").fit(rows, 3)).containsExactly(got);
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

    assertThat(
            new ShortReport(SCREEN, "Raft.has").fit(List.of(new CheckFailed.Row("in", frames)), 3))
        .extracting(CheckFailed.Row::text)
        .containsExactly("Log.termAt\nRaft.has (Raft.java:7)\n… replay shows 4 more lines");
  }

  @Test
  void expectedAndGot_outlastEveryOtherRow() {
    String text = ("word ".repeat(40) + "\n").repeat(9);
    List<CheckFailed.Row> rows =
        Stream.of("did", "expected", "got", "in", "state")
            .map(label -> new CheckFailed.Row(label, text))
            .toList();

    for (int room = 6; room < 40; room++) {
      List<CheckFailed.Row> shown = new ShortReport(SCREEN, "").fit(rows, room);
      assertThat(shown).extracting(CheckFailed.Row::label).contains("expected", "got");
      assertThat(SCREEN.height(shown.stream().map(Layout::row).toList())).isLessThanOrEqualTo(room);
    }
  }

  @Test
  void longLine_keepsBothEnds() {
    assertThat(fit("first " + "item ".repeat(500) + "last", 5))
        .startsWith("first item")
        .contains("… replay shows 2408 more characters …")
        .endsWith("item last");
  }
}
