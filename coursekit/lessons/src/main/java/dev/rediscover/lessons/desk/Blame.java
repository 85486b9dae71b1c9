package dev.rediscover.lessons.desk;

import org.jspecify.annotations.NullMarked;

/// The released name of `./course blame`.
@NullMarked
public final class Blame {
  private Blame() {}

  public static void main(String[] arguments) {
    dev.rediscover.lessons.blame.Blame.main(arguments);
  }

  public static int run(Workspace workspace) {
    return dev.rediscover.lessons.blame.Blame.run(workspace.internal());
  }
}
