package dev.rediscover.workshop.handout;

import dev.rediscover.grader.course.Release;
import dev.rediscover.lessons.io.Unchecked;
import java.io.StringReader;
import java.util.Locale;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;

/// What a handout records about itself.
///
/// @param release the release of the course that last wrote it
/// @param week the last released week
/// @param cohort the name of the cohort, or empty
/// @param url where students fetch later weeks from, or empty for the repository that they cloned
/// @param hasAllReferences whether it has the server and the compiled references of all weeks, or
///     only those that its released weeks build on
@NullMarked
record HandoutSettings(
    Release release, int week, String cohort, String url, boolean hasAllReferences) {
  static HandoutSettings parse(String text) {
    var values = new Properties();
    Unchecked.run(() -> values.load(new StringReader(text)));
    return new HandoutSettings(
        new Release(values.getProperty("release", Release.UNRECORDED.version()).strip()),
        Integer.parseInt(values.getProperty("week", "0").strip()),
        values.getProperty("cohort", ""),
        values.getProperty("url", ""),
        !values.getProperty("references", "all").strip().equals("needed"));
  }

  /// The text of the properties file. `Properties.store` would add the current time.
  String text() {
    return String.format(
        Locale.ROOT,
        "release=%s\nweek=%d\ncohort=%s\nurl=%s\nreferences=%s\n",
        release.version(),
        week,
        cohort,
        url.replace("\\", "\\\\"),
        hasAllReferences ? "all" : "needed");
  }

  /// `week 1` or `weeks 1 to 3`.
  String weeks() {
    return week == 1 ? "week 1" : "weeks 1 to " + week;
  }
}
