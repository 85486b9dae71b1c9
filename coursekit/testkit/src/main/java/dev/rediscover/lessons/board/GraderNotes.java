package dev.rediscover.lessons.board;

import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.inspection.GraderPreview;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/// The board's lines about code that runs on the learner's machine but not in the grader.
@NullMarked
public final class GraderNotes {
  private static final int SHOWN = 3;

  private GraderNotes() {}

  /// Inspects the module in the background, so that the board does not wait for it.
  public static CompletableFuture<List<String>> start(Path module) {
    return CompletableFuture.supplyAsync(
        () -> of(module), Thread.ofPlatform().daemon().name("grader-rules")::start);
  }

  static List<String> of(Path module) {
    List<String> refused;
    try {
      refused = GraderPreview.of(module, Thread.currentThread().getContextClassLoader());
    } catch (UncheckedIOException | IllegalArgumentException e) {
      // An IDE may be rewriting the class files.
      return List.of("! Your code was not checked against the grader's rules: " + e.getMessage());
    }
    var lines = new ArrayList<String>();
    if (!refused.isEmpty()) {
      lines.add("! The grader refuses this code, so remove it before you submit:");
    }
    refused.stream()
        .limit(SHOWN)
        .forEach(each -> lines.addAll(Layout.row("refused", each).lines().toList()));
    if (refused.size() > SHOWN) {
      lines.add("  and " + (refused.size() - SHOWN) + " more");
    }
    return List.copyOf(lines);
  }
}
