package dev.rediscover.workshop.handout;

import static dev.rediscover.workshop.handout.SolvedClone.source;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.board.Progress;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Work on week 8 in a solved clone of release 1.8.0, whose 8.1 to 8.8 were other exercises.
final class FormerWeek8 {
  static final String MODULE = "week07-raft";

  /// Exercises that have stayed the same, then a replaced one, and two whose code carries over.
  static final String TESTED = "8.0 8.21 8.31 8.3 8.5 8.8";

  private static final List<String> REPLACED =
      List.of(
          "client/GroupClient",
          "client/LeaderSearch",
          "consensus/CopyAge",
          "consensus/CopyMachine",
          "consensus/Guarantee",
          "consensus/ReadWay",
          "net/NodeCopy");

  private FormerWeek8() {}

  /// The solved files of the replaced exercises.
  static Stream<String> replaced() {
    return REPLACED.stream().map(name -> source(MODULE, name));
  }

  /// Edits a deleted and a moved given file, and adds a helper and its test. Returns the texts of
  /// all files that the update has to retire, by their paths.
  static Map<String, String> addWork(SolvedClone clone) {
    String deleted = source(MODULE, "net/AgreedNode").replace("/main/", "/given/");
    String moved = source(MODULE, "consensus/CallIds").replace("/main/", "/given/");
    String helper = source(MODULE, "consensus/Own");
    String test = source(MODULE, "consensus/OwnTest").replace("/main/", "/test/");
    clone.addMember(deleted, "int mine;");
    // That release refuses the update if Git can carry the edit along without a conflict.
    clone.edit(moved, text -> "// Mine\n" + text);
    clone.write(helper, "package dev.rediscover.consensus;\n\nclass Own {\n  Place place;\n}\n");
    clone.write(test, "package dev.rediscover.consensus;\n\nclass OwnTest {\n  Own own;\n}\n");
    return Stream.concat(replaced(), Stream.of(deleted, moved, helper, test))
        .collect(Collectors.toMap(path -> path, clone::read));
  }

  /// The passes of [#TESTED] keep their points, but only the unchanged exercises are done.
  static void assertPassesKept(Progress progress, int points) {
    assertThat(List.of("8.0", "8.21", "8.31")).allMatch(progress::isDone);
    assertThat(List.of("8.1", "8.3", "8.5", "8.8", "8.8.1")).noneMatch(progress::isDone);
    assertThat(progress.retired()).containsKeys("8.3", "8.5", "8.8");
    assertThat(progress.points()).isEqualTo(points);
  }
}
