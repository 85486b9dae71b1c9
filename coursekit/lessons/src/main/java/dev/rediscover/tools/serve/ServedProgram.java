package dev.rediscover.tools.serve;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The programs that `./course serve` runs on the learner's code.
@NullMarked
public enum ServedProgram {
  SERVER("dev.rediscover.launcher.Main", "Exercise 1.1 is its hash table."),
  OWN_RAFT("dev.rediscover.raftkv.KeyValueNode", "Exercise 7.1 is its leader election.");

  private final String mainClass;
  private final String whereToStart;

  ServedProgram(String mainClass, String whereToStart) {
    this.mainClass = mainClass;
    this.whereToStart = whereToStart;
  }

  public String mainClass() {
    return mainClass;
  }

  String whereToStart() {
    return whereToStart;
  }

  /// The rows of this program's table.
  public List<ServerPart> parts() {
    return ServerPart.all().stream()
        .filter(part -> part.condition().endsWith(OwnRaftOptions.FLAG) == (this == OWN_RAFT))
        .toList();
  }

  /// Week 7's cluster runs the reference of the other weeks, so that a failure is due to Raft.
  public boolean runsCodeOf(Path week) {
    return this == SERVER || week.endsWith("week07-raft");
  }
}
