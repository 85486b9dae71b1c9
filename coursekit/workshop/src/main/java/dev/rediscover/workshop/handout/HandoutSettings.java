package dev.rediscover.workshop.handout;

import dev.rediscover.grader.course.CourseModule;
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
@NullMarked
record HandoutSettings(
    Release release, int week, String cohort, String url, References references) {
  /// The week whose exercises run inside the finished server.
  private static final int SERVER_WEEK = 8;

  static HandoutSettings parse(String text) {
    var values = new Properties();
    Unchecked.run(() -> values.load(new StringReader(text)));
    return new HandoutSettings(
        new Release(values.getProperty("release", Release.UNRECORDED.version()).strip()),
        Integer.parseInt(values.getProperty("week", "0").strip()),
        values.getProperty("cohort", ""),
        values.getProperty("url", ""),
        References.parse(values.getProperty("references", "all").strip()));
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
        references.word());
  }

  boolean hasServer() {
    return references != References.NEEDED || week >= SERVER_WEEK;
  }

  boolean hasSource() {
    return references == References.SOURCE;
  }

  /// Whether it has a module's reference. By default, that arrives with the next module.
  boolean hasReference(CourseModule module) {
    return references != References.NEEDED || module.lastWeek() < week;
  }

  /// `week 1` or `weeks 1 to 3`.
  String weeks() {
    return week == 1 ? "week 1" : "weeks 1 to " + week;
  }
}
