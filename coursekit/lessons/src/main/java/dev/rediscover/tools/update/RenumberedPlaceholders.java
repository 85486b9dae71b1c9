package dev.rediscover.tools.update;

import dev.rediscover.tools.source.SourceMembers;
import dev.rediscover.tools.source.SourceMembers.Member;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Corrects the exercise's ID in the placeholder of a method that the learner has begun. A merge
/// keeps such a method as it is, so its tests would wait for whichever exercise has the old ID now.
final class RenumberedPlaceholders {
  private static final Pattern ID = Pattern.compile("(?<=\"exercise )\\d+\\.\\d+(?=:)");

  private RenumberedPlaceholders() {}

  /// @param merged the learner's file after the update
  /// @param starter the course's version
  static String correct(String merged, String starter) {
    List<Member> mine = SourceMembers.of(merged);
    List<Member> theirs = SourceMembers.of(starter);
    return ID.matcher(merged)
        .replaceAll(id -> {
          List<String> current =
              mine.stream()
                  .filter(member -> member.from() <= id.start() && id.end() <= member.to())
                  .flatMap(member -> theirs.stream().filter(member::isSame))
                  .flatMap(same -> ID.matcher(starter.substring(same.from(), same.to())).results())
                  .map(MatchResult::group)
                  .toList();
          return current.isEmpty() || current.contains(id.group()) ? "$0" : current.getFirst();
        });
  }
}
