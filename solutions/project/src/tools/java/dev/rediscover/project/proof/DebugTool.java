package dev.rediscover.project.proof;

import module java.base;

import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.NotJudged;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.TemporaryFiles;
import dev.rediscover.lessons.io.TerminalText;
import dev.rediscover.project.harness.ServerCommand;
import dev.rediscover.project.harness.StageFailure;
import dev.rediscover.project.harness.StageRun;
import dev.rediscover.tools.workspace.DeskError;
import dev.rediscover.tools.workspace.Place;
import org.opentest4j.TestAbortedException;

/// The part of `./course mock debug` that needs the reference server and the stages' checks.
record DebugTool(DebugFolder folder, WrongSolution wrong, Consumer<String> out) {
  /// The server of this week is complete except for Raft, so it needs no library at run time.
  static final int WEEK = 6;

  /// @param args the action, the round's folder, the wrong solution's name and the server's flags
  public static void main(String[] args) throws IOException, ReflectiveOperationException {
    TerminalText.adaptStandardStreams();
    var folder = new DebugFolder(Path.of(args[1]));
    var tool = new DebugTool(folder, WrongSolution.named(args[2]), System.out::println);
    try {
      tool.run(args[0], List.of(args).subList(3, args.length));
    } catch (DeskError e) {
      System.out.println(e.getMessage());
      System.exit(1);
    }
  }

  void run(String action, List<String> flags) throws IOException, ReflectiveOperationException {
    switch (action) {
      case "create" -> folder.create(SourceTree.afterWeek(WEEK).edited(wrong.edits()));
      case "answer" -> showChange(SourceTree.afterWeek(WEEK));
      case "serve" -> folder.serve(flags);
      default -> test(action.equals("facts"), action.equals("next"));
    }
  }

  /// The bug's own check runs first, and by default without its rule, which often states the fix.
  private void test(boolean showsRule, boolean runsStages)
      throws IOException, ReflectiveOperationException {
    var server = ServerCommand.java(ServerCommand.QUICK_JVM, folder.compile().toString());
    var checks = new ArrayList<>(Checks.all());
    checks.removeIf(check -> check.stage().compareTo(wrong.stage()) > 0);
    int own = checks.stream().map(Checks.Check::toString).toList().indexOf(wrong.caughtBy());
    try (StageRun run = Checks.newRun(server, Checks.LEARNER_LIMIT)) {
      Runtime.getRuntime().addShutdownHook(new Thread(run::close));
      require(checks.remove(own), run, showsRule);
      out.accept("The check of the bug report passes.");
      if (runsStages) {
        out.accept("Running the project's stages p1.1 to " + wrong.stage() + " ...");
        for (Checks.Check check : checks) {
          require(check, run, true);
        }
      }
    }
  }

  private void require(Checks.Check check, StageRun run, boolean showsRule)
      throws ReflectiveOperationException {
    try {
      StageFailure failure = check.run(run).orElse(null);
      if (failure != null) {
        out.accept(Layout.row("did", failure.row("did")));
        out.accept(Layout.row("saved", "the transcript and the logs, in " + save(failure)));
        if (showsRule) {
          out.accept(Layout.row("rule", check.stage() + ": " + failure.row("rule")));
        }
        out.accept(Layout.row("expected", failure.row("expected")));
        throw new DeskError(Layout.row("got", failure.row("got")));
      }
    } catch (NotJudged busy) {
      throw new DeskError("A check could not judge your copy: " + busy.getMessage());
    } catch (TestAbortedException skip) {
      out.accept(skip.getMessage().replace("Assumption failed: ", ""));
    }
  }

  /// Copies the failure's files, without the transcript's heading, which states the rule.
  private Path save(StageFailure failure) {
    Path copies = folder.path().resolve("target/failure");
    TemporaryFiles.delete(copies);
    for (Path file :
        failure.row("saved").lines().map(ServerCommand.repository()::resolve).toList()) {
      String heading = file.endsWith("transcript.txt") ? "(?ms).*?^(?=\\d+\\.\\d{4} )" : "";
      String text = Place.read(file).replaceFirst(heading, "");
      FileBytes.write(copies.resolve(file.getFileName()), text);
    }
    return copies;
  }

  private void showChange(SourceTree reference) {
    SourceTree changed = reference.edited(wrong.edits()).changedSince(reference);
    for (String name : changed.files().keySet()) {
      out.accept("The planted change in " + name + ".java (- is the correct code):");
      showExtraLines("- ", reference.files().get(name), changed.files().get(name));
      showExtraLines("+ ", changed.files().get(name), reference.files().get(name));
    }
  }

  private void showExtraLines(String sign, String text, String other) {
    var lines = new ArrayList<>(text.lines().toList());
    other.lines().forEach(lines::remove);
    lines.forEach(line -> out.accept(sign + line.strip()));
  }
}
