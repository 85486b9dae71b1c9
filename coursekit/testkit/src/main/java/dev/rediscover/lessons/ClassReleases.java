package dev.rediscover.lessons;

import static java.lang.Integer.parseInt;

import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// For each week, the release whose checks a class must pass. They are recorded in the
/// [ClassPoints#FILE] as comments, because the tools of 1.4.0 refuse any other new kind of line.
///
/// @param byWeek the releases' numbers; the drills are week 0
@NullMarked
public record ClassReleases(List<String> byWeek) {

  private static final Pattern RECORD =
      Pattern.compile("(?m)^# Checks of (?:the drills|week (\\d)): (" + CheckHistory.VERSION + ")");
  private static final int LAST_WEEK = 8;

  /// The optional stages have the number after the last week, and are released with this one.
  private static final int WEEK_OF_OPTIONAL_STAGES = 2;

  /// The releases that a function gives for the weeks.
  public static ClassReleases of(IntFunction<String> release) {
    return new ClassReleases(IntStream.rangeClosed(0, LAST_WEEK).mapToObj(release).toList());
  }

  /// Whether the content of a class's list records the releases.
  public static boolean isRecordedIn(String list) {
    return RECORD.matcher(list).find();
  }

  /// Parses the content of a class's list. A week that it does not record may be as old as the
  /// course, and so gets the first release.
  ///
  /// @throws IllegalArgumentException if it asks for an unknown release
  public static ClassReleases parse(String list) {
    List<MatchResult> records = RECORD.matcher(list).results().toList();
    return of(week ->
            records.stream()
                .filter(line -> week == (line.group(1) == null ? 0 : parseInt(line.group(1))))
                .map(line -> line.group(2))
                .findFirst()
                .orElse(CheckHistory.COURSE.first()))
        .withRequestIn(list);
  }

  /// These releases, or the later one that a `checks` line in a class's list asks for.
  ///
  /// @throws IllegalArgumentException if that release is unknown
  public ClassReleases withRequestIn(String list) {
    List<String> wanted = named("checks", list);
    return of(week -> wanted.stream().reduce(byWeek.get(week), ClassReleases::later));
  }

  /// The releases that the lines with a keyword name.
  static List<String> named(String keyword, String list) {
    List<String> known =
        CheckHistory.COURSE.releases().stream().map(CheckHistory.Release::version).toList();
    List<String> named =
        Pattern.compile("(?m)^[\\h\uFEFF]*" + keyword + ClassPoints.NAMED + "\\h*$")
            .matcher(list)
            .results()
            .map(line -> line.group(1))
            .toList();
    for (String release : named) {
      if (!known.contains(release)) {
        throw new IllegalArgumentException(
            ClassPoints.FILE
                + ": expected one of the releases "
                + String.join(", ", known)
                + ", but found "
                + keyword
                + " "
                + release);
      }
    }
    return named;
  }

  private static String later(String one, String other) {
    return Collections.max(List.of(one, other), CheckHistory.OLDEST_FIRST);
  }

  /// Whether the class has what a release changed in an exercise, drill or stage.
  public boolean has(String release, String id) {
    int week = ProjectTrack.isStage(id) ? ProjectTrack.week(id) : ExerciseId.week(id);
    String own = byWeek.get(week > LAST_WEEK ? WEEK_OF_OPTIONAL_STAGES : week);
    return CheckHistory.OLDEST_FIRST.compare(release, own) <= 0;
  }

  /// The lines for a class's list.
  public String text() {
    var text = new StringBuilder();
    for (int week = 0; week <= LAST_WEEK; week++) {
      String name = week == 0 ? "the drills" : "week " + week;
      text.append("# Checks of " + name + ": " + byWeek.get(week) + "\n");
    }
    return text.toString();
  }
}
