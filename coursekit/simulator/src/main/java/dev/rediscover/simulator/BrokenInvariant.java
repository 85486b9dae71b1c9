package dev.rediscover.simulator;

import dev.rediscover.lessons.CheckFailed;
import dev.rediscover.lessons.CheckFailed.Kind;
import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.Told;
import dev.rediscover.simulator.run.Broken;
import dev.rediscover.simulator.run.RunResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// A run has broken an invariant: what was done, what was expected, what came, the rule, the seed that
/// replays it, and the page that shows it.
public final class BrokenInvariant extends AssertionError implements Told {
  private static final long serialVersionUID = 1;
  private static final int STEPS_MAX = 12;

  private final long seed;
  private final String rule;
  private final String owner;
  private final int ownerHint;
  private final transient List<String> steps;
  private final transient Path page;
  private final transient List<CheckFailed.Row> rows;

  /// @param event the event that violated the invariant, or an empty string
  /// @param owner the exercise that owns the invariant, or an empty string
  /// @param hint the number of the owner's hint that applies, or 0
  BrokenInvariant(
      RunResult result, List<String> steps, String event, String owner, int hint, Path page) {
    this(result, steps, owner, hint, page, rows(result, steps, event, page));
  }

  private BrokenInvariant(
      RunResult result,
      List<String> steps,
      String owner,
      int hint,
      Path page,
      List<CheckFailed.Row> rows) {
    super(
        rows.stream()
                .map(row -> Layout.row(row.label(), row.text()))
                .collect(Collectors.joining("\n"))
            + lookAt(owner, hint),
        result.broken().thrown());
    seed = result.seed();
    rule = result.broken().rule();
    this.owner = owner;
    ownerHint = hint;
    this.steps = List.copyOf(steps);
    this.page = page;
    this.rows = rows;
  }

  private static String lookAt(String owner, int hint) {
    String place = "exercise " + owner + (hint == 0 ? "" : ", hint " + hint);
    return owner.isEmpty() ? "" : "\n" + Layout.row("look at", place);
  }

  private static List<CheckFailed.Row> rows(
      RunResult result, List<String> steps, String event, Path page) {
    Broken broken = result.broken();
    var rows = new ArrayList<CheckFailed.Row>();
    if (!steps.isEmpty()) {
      rows.add(new CheckFailed.Row(Kind.DID, told(steps)));
    }
    if (!event.isEmpty()) {
      rows.add(new CheckFailed.Row("event", event));
    }
    rows.add(new CheckFailed.Row(Kind.EXPECTED, broken.violation().expected()));
    String when = ", " + Time.text(result.time()) + " into the run of seed " + result.seed();
    rows.add(new CheckFailed.Row(Kind.GOT, broken.violation().got() + when));
    rows.add(new CheckFailed.Row(Kind.RULE, broken.rule()));
    if (page != null) {
      rows.add(new CheckFailed.Row(Kind.PICTURE, fromTheRoot(page)));
    }
    return rows;
  }

  /// The path as from the folder in which Maven was started, or all of it.
  private static String fromTheRoot(Path page) {
    for (Path at = page.getParent(); at != null; at = at.getParent()) {
      if (Files.isRegularFile(at.resolve(".mvn/jvm.config"))) {
        return at.relativize(page).toString().replace('\\', '/');
      }
    }
    return page.toString();
  }

  private static String told(List<String> steps) {
    int earlier = steps.size() - STEPS_MAX;
    return earlier <= 0
        ? String.join("\n", steps)
        : "… "
            + earlier
            + " earlier steps\n"
            + String.join("\n", steps.subList(earlier, steps.size()));
  }

  /// The seed of the run.
  public long seed() {
    return seed;
  }

  /// The rule that was broken.
  public String rule() {
    return rule;
  }

  /// The steps that are left of its schedule, a line each.
  public List<String> steps() {
    return steps;
  }

  /// The page with the picture, or null where none could be written.
  public Path page() {
    return page;
  }

  @Override
  public List<CheckFailed.Row> rows() {
    return rows;
  }

  @Override
  public String owner() {
    return owner;
  }

  @Override
  public int ownerHint() {
    return ownerHint;
  }

  @Override
  public String flags() {
    return " -Dseed=" + seed;
  }
}
