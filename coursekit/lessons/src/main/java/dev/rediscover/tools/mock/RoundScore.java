package dev.rediscover.tools.mock;

import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.tools.workspace.DeskError;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// The result of a round.
///
/// @param counts how many points the candidate made in each part
@NullMarked
record RoundScore(Round round, List<Integer> counts) {
  private static final int PASS_MARK = 2;

  /// Reads one count per part.
  static RoundScore parse(Round round, List<String> words) {
    int parts = round.phases().size();
    if (words.size() != parts
        || !IntStream.range(0, parts)
            .allMatch(part -> words.get(part).matches("[0-" + points(round, part) + "]"))) {
      int most = IntStream.range(0, parts).map(part -> points(round, part)).max().orElse(0);
      throw new DeskError(
          "Give "
              + parts
              + " numbers from 0 to "
              + most
              + ", one per part and at most its number of points, for example: "
              + example(round));
    }
    return new RoundScore(round, words.stream().map(Integer::valueOf).toList());
  }

  private static int points(Round round, int part) {
    return round.phases().get(part).points().size();
  }

  /// A command that scores the round.
  static String example(Round round) {
    var words = new ArrayList<>(List.of("mock"));
    for (int part = 0; part < round.phases().size(); part++) {
      words.add(String.valueOf(points(round, part) - (part % points(round, part))));
    }
    return CourseCommand.of(words.toArray(String[]::new));
  }

  /// The number of parts in which the candidate made the main points, which the history stores.
  int passedParts() {
    return (int) counts.stream().filter(count -> count >= PASS_MARK).count();
  }

  /// The total, and the weak parts with their links, weakest first.
  List<String> report() {
    int total = counts.stream().mapToInt(Integer::intValue).sum();
    var lines = new ArrayList<String>();
    int possible = round.phases().stream().mapToInt(phase -> phase.points().size()).sum();
    lines.add("You made " + total + " of " + possible + " points.");
    lines.add(
        "You passed "
            + passedParts()
            + " of "
            + counts.size()
            + " parts, with two points or more.");
    if (passedParts() < counts.size()) {
      lines.addAll(List.of("", "Study these parts, starting with the weakest:"));
    }
    IntStream.range(0, counts.size())
        .boxed()
        .filter(part -> counts.get(part) < PASS_MARK)
        .sorted(Comparator.comparing(counts::get))
        .forEach(part -> lines.add(weakPart(part)));
    return lines;
  }

  private String weakPart(int part) {
    String heading = round.phases().get(part).heading();
    String made = counts.get(part) + " of " + points(round, part);
    return "  " + made + "  " + heading + ": " + round.link(heading);
  }
}
