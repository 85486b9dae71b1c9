package dev.rediscover.tools.cli;

import dev.rediscover.lessons.course.HandoutLayout;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.project.Executables;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Runs the real `./course` in a scratch repository, up to a command's first build step. That step
/// fails at once, because a file has taken the place of the folder `target`.
public final class DryLauncher {
  /// Commands that would act or run other programs without a build.
  private static final String NOT_RUN =
      "\\./course( (doctor|update|book|restore|language|completion|mock)\\b.*)?";

  /// A mock interview keeps a state and can end the JVM, so its needs are stated here.
  private static final String MOCK_ON_SOURCE = "\\./course mock (debug|design|interview)\\b.*";

  private final Path root;
  private final Context context;
  private final Map<String, Optional<String>> refusals = new HashMap<>();

  public DryLauncher(Path root) {
    this.root = root;
    context = Context.of(root);
    FileBytes.write(root.resolve("target"), "");
  }

  /// Why the launcher refuses a command line, if it does. `DocumentedCommandsTest` checks the
  /// syntax, so a line that lacks an argument or has a placeholder is not refused.
  public Optional<String> refusal(String line) {
    return refusals.computeIfAbsent(line.replaceFirst(" +#.*", "").strip(), this::run);
  }

  private Optional<String> run(String line) {
    if (!line.startsWith("./course")) {
      return Optional.of(HandoutLayout.NO_SERVER).filter(_ -> HandoutLayout.lacksServer(root));
    }
    if (line.matches(MOCK_ON_SOURCE) && HandoutLayout.lacksSource(root)) {
      return Optional.of("needs the last release");
    }
    if (line.matches(NOT_RUN) || line.matches(".* (NAME|MyTest)\\b.*")) {
      return Optional.empty();
    }
    String[] words = Executables.split(line).stream().skip(1).toArray(String[]::new);
    var thrown = new Exception[1];
    var silent = new PrintWriter(Writer.nullWriter());
    PrintStream out = System.out;
    System.setOut(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
    try {
      Course.parser(context, words[0])
          .setOut(silent)
          .setErr(silent)
          .setExecutionExceptionHandler((error, _, _) -> {
            thrown[0] = error;
            return 1;
          })
          .execute(words);
    } finally {
      System.setOut(out);
    }
    return Optional.ofNullable(thrown[0])
        .map(Exception::toString)
        .filter(error -> !error.contains(FileAlreadyExistsException.class.getName()));
  }
}
