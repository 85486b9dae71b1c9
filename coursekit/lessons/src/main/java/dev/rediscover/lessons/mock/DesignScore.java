package dev.rediscover.lessons.mock;

import dev.rediscover.lessons.CourseCommand;
import dev.rediscover.lessons.workspace.DeskError;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// The result of a design round.
///
/// @param counts how many of its three points the candidate made in each part
@NullMarked
record DesignScore(DesignRound round, List<Integer> counts) {
  private static final int POINTS = 3;
  private static final int PASS_MARK = 2;

  /// Reads one count per part.
  static DesignScore parse(DesignRound round, List<String> words) {
    int parts = round.phases().size();
    if (words.size() != parts || !words.stream().allMatch(word -> word.matches("[0-3]"))) {
      throw new DeskError(
          "Give " + parts + " numbers from 0 to 3, one per part, for example: " + example(round));
    }
    return new DesignScore(round, words.stream().map(Integer::valueOf).toList());
  }

  /// A command that scores the round.
  static String example(DesignRound round) {
    var words = new ArrayList<>(List.of("mock"));
    for (int part = 0; part < round.phases().size(); part++) {
      words.add(String.valueOf(POINTS - (part % POINTS)));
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
    lines.add("You made " + total + " of " + (POINTS * counts.size()) + " points.");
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
    return "  " + counts.get(part) + " of " + POINTS + "  " + heading + ": " + round.link(heading);
  }
}
