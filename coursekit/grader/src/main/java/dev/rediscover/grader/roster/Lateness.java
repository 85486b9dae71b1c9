package dev.rediscover.grader.roster;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Refusal;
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
    settings
        .lateDays()
        .forEach((name, days) -> {
          List<Student> found = roster.find(name);
          if (found.size() > 1) {
            throw Refusal.of(
                "late: days: \"%s\" matches %s; use an ID", name, Roster.describe(found));
          }
          if (found.isEmpty()) {
            warnings.add("late: days: no submission has this name: " + name);
          } else {
            overrides.put(found.getFirst().submissionName(), days);
          }
        });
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
    SubmissionTime time = listed == null ? written : SubmissionTime.at(listed, "roster" + version);
    Double override = overrides.get(name);
    if (override != null) {
      return penalty(time, override, "set in the grading file" + version, "");
    }
    Extension extension = extensions.of(name, module).orElse(null);
    if (extension instanceof DaysLate(double days)) {
      return penalty(time, days, "set in the extensions" + version, "");
    }
    Settings policy = extension instanceof Deadline(Instant due) ? settings.withDue(due) : settings;
    double days = policy.daysLate(time.earliest());
    String basis =
        time.earliest().equals(Instant.EPOCH)
            ? time.source()
            : TIME.format(time.earliest().atZone(settings.zone())) + ", " + time.source();
    if (platform == Platform.CANVAS && !submission.sender().orElseThrow().isMarkedLate()) {
      return penalty(time, 0, basis, "");
    }
    if (platform == Platform.CANVAS && listed == null) {
      // The marker and the times in an archive are only lower bounds.
      boolean isByMarker = days == 0 && extension == null;
      double least = isByMarker ? 1 : days;
      String doubt = "Canvas marked it as late, and does not say by how much";
      return penalty(
          time,
          least,
          isByMarker ? "Canvas' LATE marker" : basis,
          mayCostMore(policy, least, Instant.MAX) ? doubt : "");
    }
    return penalty(time, days, basis, mayCostMore(policy, days, time.latest()) ? time.doubt() : "");
  }

  private static boolean mayCostMore(Settings policy, double days, Instant latest) {
    return policy.share(policy.daysLate(latest)) < policy.share(days);
  }

  private LatePenalty penalty(SubmissionTime time, double days, String basis, String doubt) {
    return new LatePenalty(time.earliest(), days, settings.share(days), basis, doubt);
  }
}
