package dev.rediscover.grader.score;

import dev.rediscover.grader.course.Refusal;
import dev.rediscover.grader.judge.Limits;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;

/// What solutions are worth, from the instructor's file: `coursekit/grader/grading.yaml` shows all of it.
///
/// @param points what an exercise is worth, by its id, where it isn't what the course says
/// @param weights how often a module's points count in the total, by its short name
/// @param partialPercent how much of an exercise's points its tests earn one by one
/// @param due when submissions must be there; nothing if there is no such time
/// @param lateDays how many days late a submission is, by its name, where the files' times don't say it
/// @param freeDays how many late days cost nothing
/// @param percentPerDay what each further day costs
/// @param classroom the name of the classroom, for Classroom 50
/// @param assignment the name of the assignment there
/// @param limits what a submission may take
/// @param zone the time zone of `due`, which also applies to times in rosters and file names
/// @param dateOrder how to read a date such as 3/2/2027 in a CSV file
/// @param isOneTimeZone whether the local times in every student's zip are in `zone`
/// @param accepted the grades that the instructor has checked, by the student's name
public record Settings(
    Map<String, Double> points,
    Map<String, Double> weights,
    double partialPercent,
    Optional<Instant> due,
    Map<String, Double> lateDays,
    double freeDays,
    double percentPerDay,
    String classroom,
    String assignment,
    Limits limits,
    ZoneId zone,
    DateOrder dateOrder,
    boolean isOneTimeZone,
    Map<String, Double> accepted) {
  /// Whether the day or the month comes first in a numeric date.
  public enum DateOrder {
    UNKNOWN,
    DAY_FIRST,
    MONTH_FIRST
  }

  private static final Set<String> KEYS =
      Set.of(
          "points",
          "weights",
          "partial",
          "due",
          "late",
          "classroom",
          "assignment",
          "limits",
          "accept");

  /// What holds without a file.
  public static final Settings USUAL = of(Map.of());

  /// Reads a file.
  ///
  /// @throws IllegalArgumentException if it says what nobody understands
  public static Settings read(Path file) {
    try {
      Object root =
          new Yaml(new Plain(file)).load(InstructorFile.read(file, "save the file as UTF-8"));
      return of(map(root, "the file"));
    } catch (YAMLException e) {
      throw new IllegalArgumentException(file + " isn't YAML: " + e.getMessage(), e);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
    }
  }

  /// Leaves times and names as they are written. YAML takes a time without a zone for UTC, the
  /// exercise 2.10 for 2.1, and the ID 012345 for an octal number.
  private static final class Plain extends SafeConstructor {
    private final Path file;

    Plain(Path file) {
      super(new LoaderOptions());
      this.file = file;
      // The library's warning names neither the line nor the value that counts.
      getLoadingConfig().setWarnOnDuplicateKeys(false);
      yamlConstructors.put(Tag.TIMESTAMP, new ConstructYamlStr());
    }

    @Override
    protected void processDuplicateKeys(MappingNode node, boolean forceStringKeys) {
      var seen = new TreeSet<String>();
      for (NodeTuple entry : node.getValue()) {
        if (entry.getKeyNode() instanceof ScalarNode key && !key.getTag().equals(Tag.MERGE)) {
          key.setTag(Tag.STR);
          if (key.getValue().matches("assignment|classroom")
              && Set.of(Tag.INT, Tag.FLOAT).contains(entry.getValueNode().getTag())) {
            entry.getValueNode().setTag(Tag.STR);
          }
        }
        if (entry.getKeyNode() instanceof ScalarNode key && !seen.add(key.getValue())) {
          System.err.printf(
              Locale.ROOT,
              "warning: %s, line %d: %s is repeated, so its earlier value is ignored%n",
              file.normalize(),
              key.getStartMark().getLine() + 1,
              key.getValue());
        }
      }
      super.processDuplicateKeys(node, forceStringKeys);
    }
  }

  private static Settings of(Map<String, Object> root) {
    only(root, KEYS, "");
    Map<String, Object> late = map(root.getOrDefault("late", Map.of()), "late");
    only(
        late,
        Set.of("free-days", "percent-per-day", "days", "date-order", "one-time-zone"),
        "late.");
    Optional<ZonedDateTime> due = Optional.ofNullable(root.get("due")).map(Settings::time);
    Map<String, Object> limits = map(root.getOrDefault("limits", Map.of()), "limits");
    Limits usual = Limits.USUAL;
    only(
        limits,
        Set.of(
            "test-seconds",
            "total-seconds",
            "memory-mb",
            "threads",
            "output-mb",
            "disk-mb",
            "runs"),
        "limits.");
    double partial = number(root, "partial", 0);
    if (partial > 100) {
      throw Refusal.of("partial is a percentage, at most 100; it is %s", root.get("partial"));
    }
    return new Settings(
        numbers(root, "points"),
        numbers(root, "weights"),
        partial,
        due.map(ZonedDateTime::toInstant),
        numbers(late, "days"),
        number(late, "free-days", 0),
        number(late, "percent-per-day", 0),
        Objects.toString(root.get("classroom"), "rediscover"),
        Objects.toString(root.get("assignment"), ""),
        new Limits(
            number(limits, "test-seconds", usual.testSeconds()),
            number(limits, "total-seconds", usual.totalSeconds()),
            (int) number(limits, "memory-mb", usual.memoryMb()),
            (int) number(limits, "threads", usual.threads()),
            (int) number(limits, "output-mb", usual.outputMb()),
            (int) number(limits, "disk-mb", usual.diskMb()),
            (int) Math.max(1, number(limits, "runs", usual.runs()))),
        due.map(ZonedDateTime::getZone).orElse(ZoneOffset.UTC),
        dateOrder(String.valueOf(late.getOrDefault("date-order", ""))),
        flag(late, "one-time-zone"),
        numbers(root, "accept"));
  }

  private static boolean flag(Map<String, Object> from, String key) {
    if (from.getOrDefault(key, false) instanceof Boolean value) {
      return value;
    }
    throw Refusal.of("%s must be true or false; it is %s", key, from.get(key));
  }

  private static DateOrder dateOrder(String value) {
    return switch (value) {
      case "" -> DateOrder.UNKNOWN;
      case "day-first" -> DateOrder.DAY_FIRST;
      case "month-first" -> DateOrder.MONTH_FIRST;
      default ->
          throw new IllegalArgumentException(
              "date-order must be day-first or month-first; it is " + value);
    };
  }

  /// These settings with another deadline.
  public Settings withDue(Instant deadline) {
    return with(weights, Optional.of(deadline));
  }

  /// These settings with another weight for one module.
  public Settings withWeight(String module, double weight) {
    var changed = new TreeMap<>(weights);
    changed.put(module, weight);
    return with(changed, due);
  }

  private Settings with(Map<String, Double> newWeights, Optional<Instant> newDue) {
    return new Settings(
        points,
        newWeights,
        partialPercent,
        newDue,
        lateDays,
        freeDays,
        percentPerDay,
        classroom,
        assignment,
        limits,
        zone,
        dateOrder,
        isOneTimeZone,
        accepted);
  }

  private static void only(Map<String, ?> map, Set<String> keys, String where) {
    for (String key : map.keySet()) {
      if (!keys.contains(key)) {
        throw new IllegalArgumentException(
            "there is no " + where + key + "; there are " + String.join(", ", new TreeSet<>(keys)));
      }
    }
  }

  private static Map<String, Object> map(Object value, String where) {
    if (value == null) {
      return Map.of();
    }
    if (!(value instanceof Map<?, ?> map)) {
      throw new IllegalArgumentException(where + " must be a list of `name: value`");
    }
    Map<String, Object> named = new TreeMap<>();
    map.forEach((key, each) -> named.put(String.valueOf(key), each));
    return named;
  }

  /// Refuses a file that names an exercise or a week that isn't there: a slip of the pen must not cost points.
  ///
  /// @param exercises those of the whole course
  /// @param weeks the short names of its modules
  /// @throws IllegalArgumentException that says what there is
  public void check(Set<String> exercises, Set<String> weeks) {
    only(points, exercises, "exercise ");
    only(weights, weeks, "week ");
  }

  private static Map<String, Double> numbers(Map<String, Object> from, String key) {
    Map<String, Object> values = map(from.getOrDefault(key, Map.of()), key);
    Map<String, Double> numbers = new TreeMap<>();
    values.keySet().forEach(name -> numbers.put(name, number(values, name, 0)));
    return numbers;
  }

  private static double number(Map<String, Object> from, String key, double otherwise) {
    Object value = from.getOrDefault(key, otherwise);
    if (value instanceof Number number && number.doubleValue() >= 0) {
      return number.doubleValue();
    }
    boolean isQuoted = value instanceof String text && text.matches("[0-9.]+");
    String shown = isQuoted ? "the text \"" + value + "\"" : "" + value;
    throw new IllegalArgumentException(key + " must be a number, 0 or more; it is " + shown);
  }

  private static ZonedDateTime time(Object value) {
    try {
      String text = String.valueOf(value).replaceFirst(" +", "T").replace(" ", "");
      return ZonedDateTime.parse(text);
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          "due must be a time with its zone, such as 2027-02-01T23:59:00+01:00; it is " + value, e);
    }
  }

  /// How many days late a submission is: begun days count.
  public double daysLate(Instant handedIn) {
    double days = Duration.between(due.orElse(handedIn), handedIn).toSeconds() / 86_400.0;
    return Math.max(0, Math.ceil(days));
  }

  /// What is left of the points after so many late days: from 0 to 1.
  public double share(double daysLate) {
    return Math.max(0, 1 - Math.max(0, daysLate - freeDays) * percentPerDay / 100);
  }
}
