package dev.rediscover.lessons.desk;

import dev.rediscover.lessons.watch.WatchTerminal;
import org.jspecify.annotations.NullMarked;

/// The released name of watch mode. It inherits `main` and its other released methods.
@NullMarked
public final class Watch extends dev.rediscover.lessons.watch.Watch implements WatchedWeek.Hands {
  Watch(Workspace workspace, String asked, WatchTerminal terminal) {
    super(workspace.internal(), asked, terminal);
  }

  public static int run(Workspace workspace, String exercise) {
    return run(workspace.internal(), exercise);
  }
}
