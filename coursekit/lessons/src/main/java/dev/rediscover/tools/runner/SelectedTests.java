package dev.rediscover.tools.runner;

import dev.rediscover.lessons.build.TestBytecode;
import dev.rediscover.lessons.build.TestClasses;
import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.lessons.course.TestSelection;
import dev.rediscover.tools.workspace.Workspace;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The tests that a workspace selects, and the options that they read. They must be compiled.
@NullMarked
public final class SelectedTests {
  private final Workspace workspace;
  private final List<TestBytecode> tests;

  public SelectedTests(Workspace workspace) {
    this.workspace = workspace;
    var classes = new TestClasses(workspace.testClasses());
    String pattern = workspace.property("test");
    List<String> names =
        pattern.isEmpty() ? classes.names() : TestPicker.pick(workspace.testClasses(), pattern);
    tests = names.stream().map(classes::code).filter(test -> isSelected(test.id())).toList();
  }

  private boolean isSelected(String id) {
    String last = workspace.property("stage");
    boolean isUpToLast =
        last.isEmpty()
            || id.equals(last)
            || (ProjectTrack.isStage(id) && !EarlierStages.of(last, List.of(id)).isEmpty());
    var selection = TestSelection.parse(workspace.property("week"), workspace.property("exercise"));
    return isUpToLast && id.compareTo(workspace.property("from")) >= 0 && selection.includes(id);
  }

  public boolean isEmpty() {
    return tests.isEmpty();
  }

  /// Whether a stage starts a server, so that its data and timing differ from run to run.
  public boolean startsServer() {
    return tests.stream()
        .map(TestBytecode::id)
        .anyMatch(id -> ProjectTrack.isStage(id) && !ProjectTrack.isSimulated(id));
  }

  public boolean readsTimeout() {
    return startsServer() || workspace.server().isRaftExternal();
  }

  public boolean readsSeed() {
    return startsServer() || tests.stream().anyMatch(test -> test.simulates() || test.has("seed"));
  }

  public boolean readsSeeds() {
    return tests.stream().anyMatch(test -> test.has("seeds"));
  }
}
