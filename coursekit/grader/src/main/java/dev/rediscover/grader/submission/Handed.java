package dev.rediscover.grader.submission;

import dev.rediscover.grader.course.StarterTree;
import dev.rediscover.lessons.source.Marked;
import dev.rediscover.tools.source.Graft;
import dev.rediscover.tools.source.SourceMembers;
import dev.rediscover.tools.source.SourceMembers.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The sources to compile for a submission: the person's, where the lesson lets people write, and ours
/// everywhere else.
///
/// Tests compare and print by the given classes. A submission that could change `Slice.equals` would be
/// right whatever it answers. So of a given file only the members count that its author added.
///
/// @param texts the sources by path under `src/main/java`
/// @param notes what was left out, for the report
record Handed(Map<String, String> texts, List<String> notes) {
  /// Parsing takes the square of the length, if somebody wants it to.
  private static final int LENGTH_MAX = 1 << 17;

  static Handed of(Map<String, String> theirs, StarterTree tree) {
    Map<String, String> texts = new TreeMap<>(tree.starterTexts());
    var notes = new ArrayList<String>();
    theirs.forEach((path, text) -> {
      String given = texts.get(path);
      if (given != null && given.strip().equals(text.strip())) {
        return;
      }
      Marked marked = tree.sources().get("java/" + path);
      if (marked != null && marked.exercises().isEmpty()) {
        notes.add(IgnoredChanges.inFile(path, "it contains no exercise"));
        texts.put(path, withAdded(given, text));
        return;
      }
      String checked = given == null ? text : withChecks(given, text);
      if (!checked.equals(text)) {
        notes.add(IgnoredChanges.inChecks(path));
      }
      texts.put(path, checked);
    });
    return new Handed(texts, notes);
  }

  private static String withChecks(String given, String theirs) {
    try {
      return theirs.length() > LENGTH_MAX ? theirs : OwnChecks.in(given, theirs);
    } catch (StackOverflowError deeplyNested) {
      return theirs;
    }
  }

  private static String withAdded(String given, String theirs) {
    try {
      if (theirs.length() > LENGTH_MAX || !SourceMembers.isWhole(theirs)) {
        return given;
      }
      List<Member> known = SourceMembers.withTypes(given);
      List<Member> added =
          SourceMembers.withTypes(theirs).stream()
              .filter(member -> known.stream().noneMatch(member::isSame))
              .toList();
      return added.isEmpty() ? given : Graft.of(given, theirs, added);
    } catch (StackOverflowError deeplyNested) {
      return given;
    }
  }
}
