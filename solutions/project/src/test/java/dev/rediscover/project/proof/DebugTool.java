package dev.rediscover.project.proof;

import dev.rediscover.lessons.TerminalText;
import dev.rediscover.lessons.source.TemporaryFiles;
import dev.rediscover.lessons.worker.JavaCommand;
import dev.rediscover.lessons.workspace.DeskError;
import dev.rediscover.project.harness.ServerCommand;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The part of `./course mock debug` that needs the reference server and the stages' checks.
public final class DebugTool {
  private DebugTool() {}

  /// @param args the action, the round's folder, the wrong solution's name and the server's flags
  public static void main(String[] args) {
    TerminalText.adaptStandardStreams();
    DeskError.tell(() -> {
      try {
        run(List.of(args), System.out::println);
      } catch (IOException | ReflectiveOperationException e) {
        throw new IllegalStateException(e);
      }
    });
  }

  static void run(List<String> args, Consumer<String> out)
      throws IOException, ReflectiveOperationException {
    String action = args.getFirst();
    var folder = new DebugFolder(ServerCommand.repository().resolve(args.get(1)));
    WrongSolution wrong = WrongSolution.named(args.get(2));
    switch (action) {
      case "create" -> folder.create(SourceTree.afterWeek(DebugFolder.WEEK).edited(wrong.edits()));
      case "answer" -> plantedChange(wrong).forEach(out);
      case "serve" -> serve(folder, args.subList(3, args.size()));
      case "check", "facts", "next" -> {
        var checks = new DebugChecks(folder, compile(folder), wrong, out);
        checks.runFailingCheck(action.equals("facts"));
        if (action.equals("next")) {
          checks.runOtherChecks();
        }
      }
      default -> throw new IllegalArgumentException("unknown action " + action);
    }
  }

  /// Each run has its own classes, so a check does not replace those of a running server.
  private static Path compile(DebugFolder folder) throws IOException {
    Path classes = Files.createTempDirectory("rediscover-debug-");
    Runtime.getRuntime().addShutdownHook(new Thread(() -> TemporaryFiles.delete(classes)));
    folder.compile(classes);
    return classes;
  }

  private static void serve(DebugFolder folder, List<String> flags)
      throws IOException, ReflectiveOperationException {
    // Of two values for a flag, the server takes the last.
    var args = new ArrayList<>(List.of("--dir", folder.path().toString()));
    args.addAll(flags);
    try (var loader = new URLClassLoader(JavaCommand.urls(List.of(compile(folder))), null)) {
      Class<?> main = loader.loadClass("dev.rediscover.project.Main");
      main.getMethod("main", String[].class).invoke(null, (Object) args.toArray(String[]::new));
    }
  }

  /// The planted change as a diff. A case changes consecutive lines of one class.
  private static List<String> plantedChange(WrongSolution wrong) throws IOException {
    SourceTree reference = SourceTree.afterWeek(DebugFolder.WEEK);
    SourceTree changed = reference.edited(wrong.edits()).changedSince(reference);
    String name = changed.files().keySet().iterator().next();
    var before = afterImports(reference.files().get(name));
    var after = afterImports(changed.files().get(name));
    while (before.getFirst().equals(after.getFirst())) {
      before.removeFirst();
      after.removeFirst();
    }
    long line = changed.files().get(name).lines().count() - after.size() + 1;
    while (!before.isEmpty() && !after.isEmpty() && before.getLast().equals(after.getLast())) {
      before.removeLast();
      after.removeLast();
    }
    String place = name + ".java:" + line;
    var lines = new ArrayList<>(List.of("The planted change, at " + place + " (- is correct):"));
    before.forEach(text -> lines.add("- " + text.strip()));
    after.forEach(text -> lines.add("+ " + text.strip()));
    lines.add("");
    return lines;
  }

  private static List<String> afterImports(String source) {
    return new ArrayList<>(
        source.lines().dropWhile(line -> line.matches("(package|import) .*|")).toList());
  }
}
