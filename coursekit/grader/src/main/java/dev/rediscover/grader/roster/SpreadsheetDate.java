package dev.rediscover.grader.roster;

import dev.rediscover.grader.course.Refusal;
import dev.rediscover.grader.score.Settings.DateOrder;
import java.text.Normalizer;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.TextStyle;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// A date with an optional time and offset, in one of the forms that spreadsheets write.
@NullMarked
record SpreadsheetDate(LocalDate date, Optional<LocalTime> time, Optional<ZoneOffset> offset) {
  private static final Pattern TIME =
      Pattern.compile(
          "(?<![\\d:])(?<hour>\\d{1,2})(?=:\\d| ?[ap]\\.?m\\b)"
              + "(?::(?<minute>\\d\\d)(?::(?<second>\\d\\d)(?:[.,]\\d+)?)?)?"
              + "(?: ?(?<half>[ap])\\.? ?m\\b\\.?)?"
              + "(?: ?(?<utc>z|utc|gmt)\\b)?(?: ?(?<offset>[+-]\\d\\d(?::?\\d\\d)?))?");

  /// Days since 30 December 1899, which is how a date cell without a format is saved.
  private static final Pattern SERIAL = Pattern.compile("([4-6]\\d{4})([.,]\\d+)?");

  private static final LocalDate SERIAL_ZERO = LocalDate.of(1899, 12, 30);
  private static final Pattern NUMBER = Pattern.compile("\\d+");
  private static final Pattern WORD = Pattern.compile("\\p{L}+");
  private static final Map<String, Month> MONTHS = new HashMap<>();
  private static final Set<String> FILLERS =
      new HashSet<>(List.of("t", "at", "of", "st", "nd", "rd", "th", "de", "um", "uhr", "a"));

  static {
    FILLERS.addAll(List.of("年", "月", "日"));
    for (String language : List.of("en", "en-GB", "de", "fr", "es", "it", "nl", "pt")) {
      Locale locale = Locale.forLanguageTag(language);
      for (TextStyle style : List.of(TextStyle.FULL, TextStyle.SHORT, TextStyle.SHORT_STANDALONE)) {
        for (Month month : Month.values()) {
          MONTHS.put(Names.key(month.getDisplayName(style, locale)), month);
        }
        for (DayOfWeek day : DayOfWeek.values()) {
          matches(WORD, day.getDisplayName(style, locale)).map(Names::key).forEach(FILLERS::add);
        }
      }
    }
  }

  /// Parses a cell.
  ///
  /// @throws IllegalArgumentException if it is not a date, or could be two different dates
  static SpreadsheetDate parse(String cell, DateOrder order) {
    String text = Normalizer.normalize(cell, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
    try {
      Matcher serial = SERIAL.matcher(text);
      if (serial.matches()) {
        return ofSerial(serial);
      }
      Matcher clock = TIME.matcher(text);
      if (!clock.find()) {
        return new SpreadsheetDate(date(text, cell, order), Optional.empty(), Optional.empty());
      }
      String rest = text.substring(0, clock.start()) + " " + text.substring(clock.end());
      Optional<ZoneOffset> offset =
          Optional.ofNullable(clock.group("offset"))
              .map(ZoneOffset::of)
              .or(() -> Optional.ofNullable(clock.group("utc")).map(_ -> ZoneOffset.UTC));
      return new SpreadsheetDate(date(rest, cell, order), Optional.of(time(clock)), offset);
    } catch (DateTimeException | NumberFormatException _) {
      throw Refusal.of("\"%s\" is not a date; write it as 2027-02-03 or 2027-02-03 18:00", cell);
    }
  }

  /// The instant, with `zone` and `defaultTime` for the parts that the cell did not have.
  Instant toInstant(ZoneId zone, LocalTime defaultTime) {
    return date.atTime(time.orElse(defaultTime))
        .atZone(offset.isPresent() ? offset.get() : zone)
        .toInstant();
  }

  private static SpreadsheetDate ofSerial(Matcher serial) {
    Optional<LocalTime> time =
        Optional.ofNullable(serial.group(2))
            .map(fraction -> Math.round(Double.parseDouble(fraction.replace(',', '.')) * 86_400))
            .map(seconds -> LocalTime.ofSecondOfDay(Math.min(seconds, 86_399)));
    LocalDate date = SERIAL_ZERO.plusDays(Integer.parseInt(serial.group(1)));
    return new SpreadsheetDate(date, time, Optional.empty());
  }

  private static LocalTime time(Matcher clock) {
    int hour = Integer.parseInt(clock.group("hour"));
    if (clock.group("half") != null) {
      hour = hour % 12 + (clock.group("half").equals("p") ? 12 : 0);
    }
    return LocalTime.of(
        hour,
        Integer.parseInt(Objects.requireNonNullElse(clock.group("minute"), "0")),
        Integer.parseInt(Objects.requireNonNullElse(clock.group("second"), "0")));
  }

  private static LocalDate date(String text, String cell, DateOrder order) {
    List<String> words = matches(WORD, text).map(Names::key).toList();
    if (!words.stream().allMatch(word -> MONTHS.containsKey(word) || FILLERS.contains(word))) {
      throw new DateTimeException("unknown word");
    }
    String separated = text.replaceFirst("^\\s*(\\d{4})(\\d\\d)(\\d\\d)(?!\\d)", "$1-$2-$3");
    List<Integer> numbers = matches(NUMBER, separated).map(Integer::valueOf).toList();
    // The weekday comes first, and "mar" is both a weekday and a month.
    Optional<Month> month =
        words.reversed().stream().filter(MONTHS::containsKey).map(MONTHS::get).findFirst();
    if (month.isPresent() && numbers.size() == 2) {
      int yearAt = numbers.get(0) > 31 ? 0 : 1;
      return LocalDate.of(year(numbers.get(yearAt)), month.get(), numbers.get(1 - yearAt));
    }
    if (numbers.size() != 3) {
      throw new DateTimeException("incomplete date");
    }
    int first = numbers.get(0);
    int second = numbers.get(1);
    if (first > 31) {
      return LocalDate.of(year(first), second, numbers.get(2));
    }
    int year = year(numbers.get(2));
    if (order == DateOrder.MONTH_FIRST || (order == DateOrder.UNKNOWN && second > 12)) {
      return LocalDate.of(year, first, second);
    }
    LocalDate dayFirst = LocalDate.of(year, second, first);
    boolean isDotted = text.matches(".*\\d\\. ?\\d+\\..*");
    if (order == DateOrder.UNKNOWN && !isDotted && first <= 12 && first != second) {
      throw Refusal.of(
          "\"%s\" is ambiguous: it can be %s or %s. Write it in that form, or set date-order to"
              + " day-first or month-first under late: in the grading file",
          cell, dayFirst, LocalDate.of(year, first, second));
    }
    return dayFirst;
  }

  private static int year(int year) {
    return year < 100 ? 2000 + year : year;
  }

  private static Stream<String> matches(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(MatchResult::group);
  }
}
