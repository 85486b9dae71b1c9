package dev.rediscover.grader.roster;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.roster.Extensions.DaysLate;
import dev.rediscover.grader.roster.Extensions.Deadline;
import dev.rediscover.grader.roster.Extensions.Extension;
import dev.rediscover.grader.score.LatePenalty;
import dev.rediscover.grader.score.Settings;
import dev.rediscover.grader.submission.Submission;
import dev.rediscover.grader.submission.SubmissionTime;
import dev.rediscover.grader.submission.Upload.Platform;
import dev.rediscover.grader.submission.Upload.Sender;
import java.time.Instant;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Decides how many days late a submission is.
@NullMarked
public final class Lateness {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss xxx", Locale.ROOT);

  private final Settings settings;
  private final Extensions extensions;

  /// The entries under `late: days:`, by submission.
  private final Map<String, Double> overrides = new HashMap<>();

  /// The roster's submission times, by submission.
  private final Map<String, Instant> recorded = new HashMap<>();

  private final List<String> warnings = new ArrayList<>();

  /// Resolves the names in the grading file and the times in the roster.
  ///
  /// @throws IllegalArgumentException if one of them is ambiguous
  public Lateness(Settings settings, Roster roster, Extensions extensions) {
    this.settings = settings;
    this.extensions = extensions;
    warnings.addAll(roster.warnings());
    roster
        .resolve(
            "late: days:",
            settings.lateDays(),
            name -> warnings.add("late: days: no submission has this name: " + name))
        .forEach((student, days) -> overrides.put(student.submissionName(), days));
    warnings.addAll(extensions.warnings());
    if (settings.due().isEmpty() && settings.percentPerDay() > 0) {
      warnings.add(
          "the grading file has a late penalty but no due:, so submission times are not used");
    }
    for (Student student : roster.students()) {
      String time = student.get(Column.SUBMITTED);
      // Moodle writes a dash where there is no time.
      if (settings.due().isEmpty() || student.submission().isEmpty() || time.matches("-?")) {
        continue;
      }
      if (time.matches(".*\\d.*")) {
        recorded.put(student.submissionName(), parse(time, student, settings));
      } else {
        warnings.add(
            "the roster's submission time of "
                + student.describe()
                + " is not a time, so it is not used: "
                + time);
      }
    }
  }

  private static Instant parse(String time, Student student, Settings settings) {
    try {
      return SpreadsheetDate.parse(time, settings.dateOrder())
          .toInstant(settings.zone(), LocalTime.MIDNIGHT);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "the roster's submission time of " + student.describe() + ": " + e.getMessage(), e);
    }
  }

  /// What the roster, the extensions and the grading file contain that was not used.
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  /// Tells a student about their extension, if they have one.
  public Optional<String> note(Submission submission, CourseModule module) {
    if (!overrides.containsKey(submission.name())
        && extensions.of(submission.name(), module).orElse(null) instanceof Deadline(Instant due)) {
      String local = due.atZone(settings.zone()).toLocalDateTime().toString().replace('T', ' ');
      return Optional.of("The deadline was extended to " + local + ".");
    }
    return Optional.empty();
  }

  /// Computes the penalty, for only as many days as the work is known to be late. It has a doubt
  /// only if the work may be late enough to lose more points.
  ///
  /// @param written the time that a version of the submission gives
  public LatePenalty of(Submission submission, CourseModule module, SubmissionTime written) {
    String name = submission.name();
    Instant listed = recorded.get(name);
    Platform platform = submission.sender().map(Sender::platform).orElse(null);
    // The roster has one time, but Blackboard has recorded one for each earlier attempt.
    if (platform == Platform.BLACKBOARD && listed != null && written.latest().isBefore(listed)) {
      listed = null;
    }
    // A time from elsewhere does not say which version counted.
    String version = written.source().isEmpty() ? "" : ", " + written.source();
    SubmissionTime own = settings.isOneTimeZone() ? written : written.inAnyZone(settings.zone());
    SubmissionTime time = listed == null ? own : SubmissionTime.at(listed, "roster" + version);
    Double override = overrides.get(name);
    if (override != null) {
      return penalty(time, override, "set in the grading file" + version);
    }
    Extension extension = extensions.of(name, module).orElse(null);
    if (extension instanceof DaysLate(double days)) {
      return penalty(time, days, "set in the extensions" + version);
    }
    Settings policy = extension instanceof Deadline(Instant due) ? settings.withDue(due) : settings;
    double days = policy.daysLate(time.earliest());
    String basis =
        time.earliest().equals(Instant.EPOCH)
            ? time.source()
            : format(time.earliest()) + ", " + time.source();
    if (platform == Platform.CANVAS && !submission.sender().orElseThrow().isMarkedLate()) {
      return penalty(time, 0, basis);
    }
    if (platform == Platform.CANVAS && listed == null) {
      // The marker and the times in an archive are only lower bounds.
      boolean isByMarker = days == 0 && extension == null;
      String doubt = "Canvas marked it as late, and does not say by how much";
      var open = new SubmissionTime(time.earliest(), Instant.MAX, time.source(), doubt);
      return isByMarker
          ? withDoubt(open, 1, "Canvas' LATE marker", policy)
          : withDoubt(open, days, basis, policy);
    }
    return withDoubt(time, days, basis, policy);
  }

  private LatePenalty penalty(SubmissionTime time, double days, String basis) {
    double share = settings.share(days);
    return new LatePenalty(time.earliest(), days, share, basis, "", share);
  }

  /// The penalty, with the time's doubt if the end of its range would cost more.
  private LatePenalty withDoubt(SubmissionTime time, double days, String basis, Settings policy) {
    double share = policy.share(days);
    double least = policy.share(policy.daysLate(time.latest()));
    if (least >= share) {
      return penalty(time, days, basis);
    }
    String due = format(policy.due().orElseThrow());
    String doubt = time.doubt() + " (" + range(time) + ", due " + due + ")";
    return new LatePenalty(time.earliest(), days, share, basis, doubt, least);
  }

  private String range(SubmissionTime time) {
    boolean hasStart = !time.earliest().equals(Instant.EPOCH);
    if (time.latest().equals(Instant.MAX)) {
      return hasStart ? "written " + format(time.earliest()) + " or later" : "undated";
    }
    return hasStart
        ? "written between " + format(time.earliest()) + " and " + format(time.latest())
        : "written " + format(time.latest()) + " or earlier";
  }

  private String format(Instant time) {
    return TIME.format(time.atZone(settings.zone()));
  }
}
