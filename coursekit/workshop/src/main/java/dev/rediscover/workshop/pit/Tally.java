package dev.rediscover.workshop.pit;

import dev.rediscover.grader.course.Texts;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.function.Predicate;
import org.pitest.mutationtest.ClassMutationResults;
import org.pitest.mutationtest.DetectionStatus;
import org.pitest.mutationtest.ListenerArguments;
import org.pitest.mutationtest.MutationResult;
import org.pitest.mutationtest.MutationResultListener;
import org.pitest.mutationtest.MutationResultListenerFactory;
import org.pitest.mutationtest.engine.MutationDetails;

/// Counts what PIT's changes came to, and shows those that no test noticed.
///
/// One of them is explained if a line of the page of survivors has the class and the line of code, each
/// between backticks.
final class Tally implements MutationResultListenerFactory, MutationResultListener {
  /// The name by which PIT's options ask for it.
  static final String NAME = "COURSE";

  private final ExerciseLines lines;
  private final List<String> page;
  private final PrintStream out;
  private final List<MutationResult> results = new ArrayList<>();

  /// @param page the page of survivors
  Tally(ExerciseLines lines, Path page, PrintStream out) {
    this.lines = lines;
    this.page = Texts.read(page).lines().toList();
    this.out = out;
  }

  /// Prints the survivors that nobody has explained, the changes that only a time limit ended (on a busy
  /// machine one of them may be a survivor), and a row for the page's table.
  void print(String module) {
    show("survives", result -> survives(result) && !isExplained(result));
    show("time limit", Tally::isEndless);
    long survivors = count(Tally::survives);
    long explained = count(result -> survives(result) && isExplained(result));
    out.println("| | changes | found | of these by a time limit | explained | neither |");
    out.printf(
        Locale.ROOT,
        "| %s | %d | %d | %d | %d | %d |%n",
        module,
        results.size(),
        results.size() - survivors,
        count(Tally::isEndless),
        explained,
        survivors - explained);
  }

  private void show(String what, Predicate<MutationResult> which) {
    results.stream()
        .filter(which)
        .map(MutationResult::getDetails)
        .sorted(
            Comparator.comparing(MutationDetails::getFilename)
                .thenComparing(MutationDetails::getLineNumber))
        .forEach(change ->
            out.printf(
                Locale.ROOT,
                "%s: %s:%d, exercise %s, %s%n    %s%n",
                what,
                change.getFilename(),
                change.getLineNumber(),
                lines.exercise(change).orElse("?"),
                change.getDescription(),
                lines.text(change)));
  }

  private long count(Predicate<MutationResult> which) {
    return results.stream().filter(which).count();
  }

  private static boolean survives(MutationResult result) {
    return !result.getStatus().isDetected();
  }

  private static boolean isEndless(MutationResult result) {
    return result.getStatus() == DetectionStatus.TIMED_OUT;
  }

  private boolean isExplained(MutationResult result) {
    MutationDetails change = result.getDetails();
    String type = "`" + change.getFilename().replace(".java", "") + "`";
    String code = "`" + lines.text(change) + "`";
    return page.stream().anyMatch(line -> line.contains(type) && line.contains(code));
  }

  @Override
  public void handleMutationResult(ClassMutationResults ofClass) {
    results.addAll(ofClass.getMutations());
  }

  @Override
  public MutationResultListener getListener(Properties properties, ListenerArguments arguments) {
    return this;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String description() {
    return "counts what the tests notice";
  }

  @Override
  public void runStart() {}

  @Override
  public void runEnd() {}
}
