package dev.rediscover.lessons.mock;

import dev.rediscover.lessons.CourseCommand;
import dev.rediscover.lessons.FileBytes;
import dev.rediscover.lessons.page.LessonPage;
import dev.rediscover.lessons.workspace.DeskError;
import dev.rediscover.lessons.workspace.Place;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// The debugging rounds, each with a numbered folder in `kept/debug`.
///
/// The mock's history forgets a round without a score, so `rounds.txt` lists each round's folder
/// and case. That file exists once the candidate has seen the warning.
@NullMarked
final class DebugRounds {
  private static final String FOLDER = "kept/debug/";

  private final Path root;
  private final Path log;
  private final MockRecord record;
  private final LongSupplier clock;
  private final Predicate<List<String>> tool;

  /// @param tool runs the project's `DebugTool` on the terminal, and returns whether it succeeded
  DebugRounds(Path root, MockRecord record, LongSupplier clock, Predicate<List<String>> tool) {
    this.root = root;
    this.record = record;
    this.clock = clock;
    this.tool = tool;
    log = root.resolve(FOLDER + "rounds.txt");
  }

  /// Whether the mock has asked nothing else since it started a debugging round.
  boolean isRunning() {
    MockRecord.Line last = record.last();
    return last != null && last.question().startsWith(DebugScreens.TITLE);
  }

  /// Runs `mock debug` with the words that follow it.
  List<String> run(List<String> words, List<String> serverFlags, Random random) {
    if (words.equals(List.of("check")) || words.equals(List.of("serve"))) {
      require(words.getFirst(), latest(), serverFlags);
      return List.of();
    }
    var cases = new ArrayList<>(cases());
    cases.removeIf(bug -> !List.of(bug.id(), bug.level()).containsAll(words));
    if (cases.isEmpty()) {
      throw new DeskError(
          "No case matches \"" + String.join(" ", words) + "\". Try easy, medium or hard.");
    } else if (!Files.exists(log)) {
      FileBytes.write(log, "");
      return DebugScreens.WARNING;
    }
    List<String> played = rounds().stream().map(DebugScreens::bug).map(DebugCase::id).toList();
    Collections.shuffle(cases, random);
    cases.sort(Comparator.comparingInt(bug -> Collections.frequency(played, bug.id())));
    return start(cases.getFirst(), played.size() + 1);
  }

  private List<String> start(DebugCase bug, int firstNumber) {
    int number = firstNumber;
    while (Files.exists(root.resolve(FOLDER + number))) {
      number++;
    }
    var round = new DebugScreens(bug, FOLDER + number);
    require("create", round, List.of());
    // An assistant that is started in the folder does not see the repository's instructions.
    LessonPage rules =
        LessonPage.read(root.resolve("AGENTS.md")).section("Rules for a debugging round");
    FileBytes.write(root.resolve(round.folder()).resolve("AGENTS.md"), rules.text());
    FileBytes.write(root.resolve(round.folder()).resolve("README.md"), round.readme());
    FileBytes.write(log, Place.read(log) + round.folder() + " " + bug.id() + "\n");
    record.asked(round.title(), DebugScreens.CHECKLIST.size(), clock.getAsLong());
    return round.opening();
  }

  /// Runs `mock facts`, `mock next` or `mock answer`, this many seconds into the round.
  List<String> step(String word, long seconds) {
    DebugScreens round = latest();
    require(word, round, List.of());
    return switch (word) {
      case "next" ->
          List.of(
              "Solved. " + MockText.took(seconds, Round.MINUTES),
              "To compare your fix and score the round: " + CourseCommand.of("mock", "answer"));
      case "answer" -> round.review(seconds);
      default -> List.of();
    };
  }

  private void require(String action, DebugScreens round, List<String> flags) {
    var arguments = new ArrayList<>(List.of(action, round.folder(), round.bug().mistake()));
    arguments.addAll(flags);
    if (!tool.test(arguments)) {
      throw new DeskError(
          action.matches("check|facts|next")
              ? "Not solved yet. Your copy is in " + round.folder() + "."
              : "The command did not complete.");
    }
  }

  private List<DebugCase> cases() {
    if (!Files.exists(root.resolve(DebugCase.FILE))) {
      throw new DeskError(
          "This repository has no source of the project's reference solution,\n"
              + "so the debugging round is not available.");
    }
    return DebugCase.read(root);
  }

  private List<DebugScreens> rounds() {
    List<DebugCase> cases = cases();
    return (Files.exists(log) ? Place.read(log) : "")
        .lines()
        .flatMap(line ->
            cases.stream()
                .filter(bug -> line.endsWith(" " + bug.id()))
                .map(bug -> new DebugScreens(bug, line.substring(0, line.indexOf(' ')))))
        .toList();
  }

  private DebugScreens latest() {
    List<DebugScreens> rounds = rounds();
    if (rounds.isEmpty() || !Files.isDirectory(root.resolve(rounds.getLast().folder()))) {
      throw new DeskError(
          "No debugging round has a folder to work in. Run: " + CourseCommand.of("mock", "debug"));
    }
    return rounds.getLast();
  }
}
