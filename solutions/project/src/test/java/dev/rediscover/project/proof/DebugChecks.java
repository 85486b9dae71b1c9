package dev.rediscover.project.proof;

import dev.rediscover.lessons.FileBytes;
import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.NotJudged;
import dev.rediscover.lessons.SourcePaths;
import dev.rediscover.lessons.source.TemporaryFiles;
import dev.rediscover.lessons.workspace.DeskError;
import dev.rediscover.lessons.workspace.Place;
import dev.rediscover.project.harness.ServerCommand;
import dev.rediscover.project.harness.StageFailure;
import dev.rediscover.project.harness.StageRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.opentest4j.TestAbortedException;

/// Runs the stages' checks against the candidate's copy. A failure is a [DeskError].
///
/// @param classes the copy's compiled classes
record DebugChecks(DebugFolder folder, Path classes, WrongSolution wrong, Consumer<String> out) {
  /// Runs the check that the planted bug fails. Its name and rule would often give away the fix.
  void runFailingCheck(boolean showsRule) throws IOException, ReflectiveOperationException {
    run(Checks.all().stream().filter(this::isFailingCheck).toList(), showsRule);
    out.accept("The check of the bug report passes.");
  }

  /// Runs the other checks of that stage and of the earlier ones.
  void runOtherChecks() throws IOException, ReflectiveOperationException {
    out.accept("Running the project's stages p1.1 to " + wrong.stage() + " ...");
    var checks = new ArrayList<>(Checks.all());
    checks.removeIf(check -> isFailingCheck(check) || check.stage().compareTo(wrong.stage()) > 0);
    run(checks, true);
  }

  private boolean isFailingCheck(Checks.Check check) {
    return check.toString().equals(wrong.caughtBy());
  }

  private void run(List<Checks.Check> checks, boolean showsRule)
      throws ReflectiveOperationException {
    var server = ServerCommand.java(ServerCommand.QUICK_JVM, classes.toString());
    try (StageRun run = Checks.newRun(server, Checks.LEARNER_LIMIT)) {
      Runtime.getRuntime().addShutdownHook(new Thread(run::close));
      for (Checks.Check check : checks) {
        try {
          Optional<StageFailure> failure = check.attempt(run);
          if (failure.isPresent()) {
            throw new DeskError(screen(check, failure.get(), showsRule));
          }
        } catch (NotJudged busy) {
          throw new DeskError("A check could not judge your copy: " + busy.getMessage());
        } catch (TestAbortedException skip) {
          out.accept("Skipped a check of " + check.stage() + ". " + skip.getMessage());
        }
      }
    }
  }

  private String screen(Checks.Check check, StageFailure failure, boolean showsRule) {
    var rows = new ArrayList<>(List.of(Layout.row("did", failure.row("did"))));
    rows.add(Layout.row("saved", save(failure)));
    if (showsRule) {
      rows.add(Layout.row("check", check.toString()));
      rows.add(Layout.row("rule", failure.row("rule")));
    }
    rows.add(Layout.row("expected", failure.row("expected")));
    rows.add(Layout.row("got", failure.row("got")));
    return String.join("\n", rows);
  }

  /// Copies the servers' logs and the whole transcript, without the heading that states the rule.
  private String save(StageFailure failure) {
    Path root = ServerCommand.repository();
    Path copies = folder.path().resolve("target/failure");
    TemporaryFiles.delete(copies);
    for (Path file : failure.row("saved").lines().map(root::resolve).toList()) {
      String heading = file.endsWith("transcript.txt") ? "(?ms).*?^(?=\\d+\\.\\d{4} )" : "";
      FileBytes.write(
          copies.resolve(file.getFileName()), Place.read(file).replaceFirst(heading, ""));
    }
    return "the whole transcript and the logs: " + SourcePaths.pathIn(root, copies);
  }
}
