package dev.rediscover.tools.mock;

import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.lessons.page.LessonPage;
import dev.rediscover.tools.workspace.DeskError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// Starts debugging rounds, and runs the commands of the current one.
///
/// @param tool runs the project's `DebugTool` on the terminal, and returns whether it succeeded
@NullMarked
record DebugRounds(Path root, MockRecord record, Predicate<List<String>> tool) {
  /// Whether the mock has asked nothing else since it started a debugging round.
  boolean isRunning() {
    return record.last() != null && record.last().question().startsWith(DebugRound.TITLE);
  }

  /// Starts one of the least played cases whose level or name is given.
  List<String> start(List<String> words, Random random, long second) {
    var rounds = new ArrayList<>(DebugCase.read(root).stream().map(this::nextAttempt).toList());
    rounds.removeIf(round -> !List.of(round.bug().id(), round.bug().level()).containsAll(words));
    if (rounds.isEmpty()) {
      throw new DeskError("No case matches " + words + ". Try easy, medium or hard.");
    } else if (!Files.exists(root.resolve(DebugRound.FOLDERS))) {
      Unchecked.run(() -> Files.createDirectories(root.resolve(DebugRound.FOLDERS)));
      return List.of(
          "A debugging round shows you the project track's reference solution to week 6.",
          "Nothing has started. If that is fine with you, run the same command again.");
    }
    Collections.shuffle(rounds, random);
    DebugRound round = Collections.min(rounds, Comparator.comparingInt(DebugRound::attempt));
    runTool("create", round, List.of());
    Path folder = root.resolve(round.folder());
    // An assistant that is started in the folder does not see the repository's instructions.
    var rules = LessonPage.read(root.resolve("AGENTS.md")).section("Rules for a debugging round");
    FileBytes.write(folder.resolve("AGENTS.md"), rules.text());
    FileBytes.write(folder.resolve("README.txt"), String.join("\n", round.opening()) + "\n");
    record.asked(round.title(), DebugRound.CHECKLIST.size(), second);
    return round.opening();
  }

  /// The history forgets a round without a score, and the candidate may delete a folder.
  private DebugRound nextAttempt(DebugCase bug) {
    var round = new DebugRound(bug, 1);
    List<String> history = record.lines().stream().map(MockRecord.Line::question).toList();
    while (history.contains(round.title()) || Files.exists(root.resolve(round.folder()))) {
      round = new DebugRound(bug, round.attempt() + 1);
    }
    return round;
  }

  /// Runs `check`, `serve`, `facts`, `next` or `answer`.
  List<String> step(String action, List<String> serverFlags, long second) {
    String none = "No debugging round is running. Run: " + CourseCommand.of("mock", "debug");
    String title = isRunning() ? record.last().question() : "";
    DebugRound round =
        DebugCase.read(root).stream()
            .filter(bug -> title.startsWith(DebugRound.TITLE + bug.id() + ","))
            .map(bug -> new DebugRound(bug, Integer.parseInt(title.replaceAll("\\D", ""))))
            .findFirst()
            .orElseThrow(() -> new DeskError(none));
    long seconds = Math.max(0, second - record.last().second());
    runTool(action, round, serverFlags);
    if (action.equals("next")) {
      String review = "To compare and score your fix: " + CourseCommand.of("mock", "answer");
      return List.of("Solved. " + MockText.took(seconds, Round.MINUTES), review);
    }
    return action.equals("answer") ? round.review(seconds) : List.of();
  }

  private void runTool(String action, DebugRound round, List<String> flags) {
    var arguments = new ArrayList<>(List.of(action, round.folder(), round.bug().mistake()));
    arguments.addAll(flags);
    if (!tool.test(arguments)) {
      boolean isCheck = action.matches("check|facts|next");
      throw new DeskError(isCheck ? "Not solved yet." : "The command did not complete.");
    }
  }
}
