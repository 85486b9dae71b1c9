package dev.rediscover.tools.source;

import dev.rediscover.lessons.source.Marked;
import dev.rediscover.lessons.source.Region;
import dev.rediscover.tools.source.SourceMembers.Kind;
import dev.rediscover.tools.source.SourceMembers.Member;
import java.util.ArrayList;
import java.util.List;

/// What one exercise has in a file of the solution.
///
/// @param written the members in which the learner writes, the starter has them with a `throw`
/// @param helpers the members that only our solution has
public record ExerciseCode(List<Member> written, List<Member> helpers) {
  /// Finds them by the marks.
  public static ExerciseCode of(Marked solution, String exercise) {
    var written = new ArrayList<Member>();
    var helpers = new ArrayList<Member>();
    for (Member member : SourceMembers.withTypes(String.join("\n", solution.lines()))) {
      for (Region region : solution.regions()) {
        if (!region.exercise().equals(exercise)) {
          continue;
        }
        boolean isAround = member.first() <= region.begin() && region.end() <= member.last();
        boolean isInside = region.begin() < member.first() && member.last() < region.end();
        if (region.kind() == Region.Kind.EXERCISE && isAround && member.kind() == Kind.METHOD) {
          written.add(member);
          break;
        }
        if (region.kind() == Region.Kind.SOLUTION && isInside) {
          helpers.add(member);
          break;
        }
      }
    }
    return new ExerciseCode(List.copyOf(written), List.copyOf(helpers));
  }

  /// Both.
  public List<Member> all() {
    var all = new ArrayList<>(written);
    all.addAll(helpers);
    return all;
  }
}
