package dev.rediscover.tools.workspace;

import dev.rediscover.lessons.board.Board;
import dev.rediscover.lessons.board.RunResult;
import dev.rediscover.lessons.board.Surroundings;
import dev.rediscover.lessons.course.Lesson;
import dev.rediscover.lessons.course.TestSelection;
import dev.rediscover.lessons.junit.BoardListener;
import dev.rediscover.lessons.junit.SelectionFilter;
import java.nio.file.Path;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/// Runs the selected tests of a toy class as a learner's, without printing a board.
public final class ToyLauncher {
  private ToyLauncher() {}

  /// The board after such a run.
  public static String board(Class<?> toy, TestSelection selection, Path module) {
    RunResult run = run(toy, selection, module);
    return new Board(run, Lesson.read(module), Surroundings.of(run)).text();
  }

  public static RunResult run(Class<?> toy, TestSelection selection, Path module) {
    var listener = new BoardListener();
    var quiet = LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build();
    var request =
        LauncherDiscoveryRequestBuilder.request()
            .selectors(DiscoverySelectors.selectClass(toy))
            .filters(new SelectionFilter(selection))
            .build();
    System.setProperty("rediscover.board", "off");
    try {
      LauncherFactory.create(quiet).execute(request, listener);
    } finally {
      System.clearProperty("rediscover.board");
    }
    return listener.result(module, true, !selection.isAll()).selectedBy(selection);
  }
}
