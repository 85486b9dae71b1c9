package dev.rediscover.lessons.desk;

import org.jspecify.annotations.NullMarked;

/// The released name of its superclass.
@NullMarked
public final class SelectedTests extends dev.rediscover.lessons.runner.SelectedTests {
  public SelectedTests(Workspace workspace) {
    super(workspace.internal());
  }
}
