package dev.rediscover.acceptance.checkpoints;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.acceptance.checkpoints.Transcript.Command;
import dev.rediscover.acceptance.checkpoints.Transcript.Step;
import dev.rediscover.acceptance.support.CommandResult;
import dev.rediscover.acceptance.support.RunningCommand;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;

/// Follows one week's core path as a learner: writes the methods that the screen names, runs the
/// test that it names, and then the commands of the page. The screens must agree with the pages.
final class WeekWalk {
  static final int LAST_WEEK = 8;

  private static final Pattern STEP_HEADING = Pattern.compile("(?m)^### Step \\d+:");
  private static final String TEST = "./course test ";

  private final LearnerClone clone;
  private final Editor editor;
  private final int week;
  private final List<String> corePath;
  private final Findings findings = new Findings();
  private String maven = "";
  private Screen screen = new Screen("");

  WeekWalk(LearnerClone clone, Editor editor, int week) throws IOException {
    this.clone = clone;
    this.editor = editor;
    this.week = week;
    corePath = clone.corePath(week);
    assertThat(corePath).startsWith(week + ".0");
  }

  /// Solves the earlier weeks first, unless a walk has done so.
  void walk() throws IOException {
    var earlier = new HashSet<String>();
    for (int each = 1; each < week; each++) {
      earlier.addAll(clone.corePath(each));
    }
    editor.solve(earlier, (_, source) -> source);
    if (findings.check("the core path", this::followCorePath)) {
      // START-HERE.md gives week 1's command without the week.
      findings.check(maven, () -> requireEndOfWeek(test(maven.replace(" -Dweek=1", ""), 0)));
      var checkpoint = new Checkpoint(clone, week);
      findings.check("the wrap-up", this::followWrapUp);
      findings.check("the checkpoint on the reference", checkpoint::followOnTheReference);
      findings.check("the checkpoint with a bug", () -> checkpoint.followWithABug(editor));
    }
    findings.requireNone();
  }

  private void followCorePath() throws IOException {
    followIntroduction();
    for (String id : corePath) {
      if (id.equals(corePath.getLast())) {
        findings.check(
            maven + " before " + id,
            () -> assertThat(test(maven, 1).test()).isEqualTo(screen.test()));
      }
      var terminals = new Terminals(clone);
      try {
        followExercise(id, terminals);
      } finally {
        findings.check("the programs of " + id, terminals::close);
      }
    }
  }

  /// The introduction's test command gives the first screen, and its Maven command runs later.
  private void followIntroduction() throws IOException {
    for (Step step : Transcript.read(clone.page(week, "README.md"))) {
      switch (step) {
        case Command(String line, _) when line.startsWith(TEST) -> screen = test(line, 1);
        case Command(String line, _) when line.startsWith("mvn ") -> maven = line;
        default -> Terminals.follow(clone, List.of(step));
      }
    }
    assertThat(maven).as("the introduction's Maven command").isNotEmpty();
  }

  private void followExercise(String id, Terminals terminals) throws IOException {
    String page = clone.page(week, id + "-*.md");
    long count = STEP_HEADING.matcher(page).results().count();
    List<Step> rest = Transcript.read(page);
    int opening = 0;
    for (int number = 1; number <= Math.max(1, count); number++) {
      if (Pattern.compile("(?m)^### Step " + number + ":.* \\(given\\)$").matcher(page).find()) {
        continue;
      }
      String step = count == 0 ? id : id + "." + number;
      assertThat(screen.next()).as(screen.text()).isEqualTo(step);
      assertThat(screen.read()).isEqualTo(clone.path(week, id + "-*.md"));
      int test = rest.indexOf(new Command(screen.test(), ""));
      assertThat(test).as("the place of %s on the page", screen.test()).isNotNegative();
      perform("before " + step, rest.subList(0, test), terminals, false);
      rest = rest.subList(test + 1, rest.size());
      if (number == 1) {
        opening = terminals.output().length();
      }

      editor.write(id, screen.edit());
      if (number >= count && id.equals(corePath.getLast())) {
        findings.check("watch mode after " + id, this::finishInWatchMode);
      }
      screen = test(screen.test(), 0);
    }
    findings.check("the screen after " + id, () -> requireEndOfExercise(id, page));
    perform("after " + id, rest, terminals, true);
    // A lab that opens the page runs before the learner has written anything.
    String labs = terminals.output().substring(opening);
    findings.check(
        "the labs of " + id,
        () -> assertThat(labs).doesNotContainPattern("(?m)^Reference:.* " + id));
    if (page.contains("./course serve --")) {
      findings.check("the banner of " + id, () -> requireOwnCode(id, terminals.output()));
    }
  }

  private void finishInWatchMode() throws IOException {
    try (RunningCommand watch =
        clone.type("./course watch " + screen.next()).interactive().start()) {
      watch.awaitOutput("Compare with the reference|Save a file");
      watch.type("q");
      String output = watch.awaitExit().successfulOutput();
      Terminals.requireNoCrash(output);
      assertThat(output).doesNotContain("Next is");
      requireEndOfWeek(new Screen(output));
    }
  }

  private void followWrapUp() throws IOException {
    try (var terminals = new Terminals(clone)) {
      perform("the wrap-up", Transcript.read(clone.page(week, "wrap-up.md")), terminals, true);
      requireOwnCode(week + ".", terminals.output());
    }
  }

  /// After a failure, this skips to the next program, because its clients would only time out.
  private void perform(String where, List<Step> steps, Terminals terminals, boolean isSolved)
      throws IOException {
    boolean hasPassed = true;
    for (Step step : steps) {
      if (hasPassed
          || (step instanceof Command(String line, _) && !line.startsWith(Transcript.CONNECT))) {
        hasPassed = findings.check(where + ": " + step, () -> perform(step, terminals, isSolved));
      }
    }
  }

  private void perform(Step step, Terminals terminals, boolean isSolved) throws IOException {
    if (step instanceof Command(String line, _) && line.startsWith(TEST)) {
      assertThat(test(line, 0).read()).as("the next page").isEqualTo(screen.read());
    } else if (isSolved) {
      assertThat(terminals.perform(step)).doesNotContainPattern(Terminals.UNSOLVED);
    } else {
      terminals.perform(step);
    }
  }

  private Screen test(String command, int status) {
    CommandResult result = clone.type(command).run();
    assertThat(result.status())
        .as("the status of %s:\n%s", command, result.output())
        .isEqualTo(status);
    Terminals.requireNoCrash(result.output());
    return new Screen(result.output());
  }

  /// Every core page of weeks 1 to 3 must have a session, and the screen points to any that exists.
  private void requireEndOfExercise(String id, String page) throws IOException {
    int session = page.indexOf("\n## On your server");
    if (week <= 3 || session >= 0) {
      assertThat(screen.pages())
          .as(screen.text())
          .startsWith(clone.path(week, id + "-*.md") + "#on-your-server");
      assertThat(Transcript.read(page.substring(session))).as("the session").isNotEmpty();
    } else if (page.contains("\n## See it run")) {
      assertThat(screen.pages())
          .as(screen.text())
          .startsWith(clone.path(week, id + "-*.md") + "#see-it-run");
    }
    if (id.equals(corePath.getLast())) {
      requireEndOfWeek(screen);
    }
  }

  private void requireEndOfWeek(Screen last) throws IOException {
    String wrapUp = clone.path(week, "wrap-up.md");
    if (week == LAST_WEEK) {
      assertThat(last.pages()).as(last.text()).endsWith(wrapUp);
      assertThat(clone.root().resolve(last.read())).hasFileName("final-projects.md").exists();
    } else {
      assertThat(last.pages()).as(last.text()).endsWith(wrapUp, clone.path(week + 1, "README.md"));
      assertThat(last.next()).isEqualTo(clone.corePath(week + 1).getFirst());
    }
  }

  /// The banner's column `Your code` is 17 characters wide, and follows one of 21.
  private static void requireOwnCode(String id, String output) {
    assertThat(output)
        .containsPattern("(?m)^.{20} (\\S{3} ){0,3}" + Pattern.quote(id))
        .doesNotContain("so the reference runs");
  }
}
