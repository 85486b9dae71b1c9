package dev.rediscover.grader.roster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.grader.score.Settings.DateOrder;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpreadsheetDateTest {
  private static Instant parse(String cell, DateOrder order) {
    return SpreadsheetDate.parse(cell, order).toInstant(ZoneOffset.UTC, LocalTime.of(18, 0));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2027-03-16",
        "2027/3/16",
        "20270316",
        "2027-03-16T18:00:00Z",
        "2027-03-16 19:00+01:00",
        "2027-03-16T13:00:00.000-0500",
        "16.03.2027",
        "16.3.27 18:00",
        "16. 3. 2027",
        "16/03/2027",
        "3/16/27 6:00 PM",
        "3/16/2027 6pm",
        "16-Mar-27",
        "March 16th, 2027",
        "16. März 2027",
        "Tuesday, 16 March 2027, 6:00\u202FPM",
        "mardi 16 mars 2027",
        "mar, 16 de marzo de 2027",
        "2027年3月16日",
        "46462",
        "46462,75"
      })
  void localFormats_giveTheSameInstant(String cell) {
    assertThat(parse(cell, DateOrder.UNKNOWN)).isEqualTo("2027-03-16T18:00:00Z");
  }

  @Test
  void ambiguousDate_needsTheDateOrder() {
    assertThatThrownBy(() -> parse("3/2/2027", DateOrder.UNKNOWN))
        .hasMessageContainingAll("\"3/2/2027\"", "2027-02-03 or 2027-03-02", "date-order");
    assertThat(parse("3/2/2027", DateOrder.DAY_FIRST)).isEqualTo("2027-02-03T18:00:00Z");
    assertThat(parse("3/2/2027", DateOrder.MONTH_FIRST)).isEqualTo("2027-03-02T18:00:00Z");
    assertThat(parse("2/2/2027", DateOrder.UNKNOWN)).isEqualTo("2027-02-02T18:00:00Z");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"next Friday", "16-Mar", "2027-02-30", "2027-03-16 18:00 PST", "2027-03-16 25:00"})
  void otherText_isRejectedByName(String cell) {
    assertThatThrownBy(() -> parse(cell, DateOrder.UNKNOWN))
        .hasMessageStartingWith("\"" + cell + "\" is not a date");
  }
}
