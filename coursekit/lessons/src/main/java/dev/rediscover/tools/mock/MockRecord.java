package dev.rediscover.tools.mock;

import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.tools.workspace.Place;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// What was asked and how it went, a line each in `kept/mock.txt`: the time in seconds since 1970, how many of how
/// many points (`-` while nobody has said), the question.
final class MockRecord {
  /// A question that was asked.
  ///
  /// @param said how many of its points were in the answer; [#OPEN] while that isn't known
  record Line(long second, int said, int points, String question) {
    static final int OPEN = -1;

    private static Line of(String line) {
      String[] words = line.split("\t", 4);
      int said = words[1].equals("-") ? OPEN : Integer.parseInt(words[1]);
      return new Line(Long.parseLong(words[0]), said, Integer.parseInt(words[2]), words[3]);
    }

    @Override
    public String toString() {
      return second + "\t" + (said == OPEN ? "-" : said) + "\t" + points + "\t" + question;
    }
  }

  private final Path file;
  private final Path prompts;
  private final List<Line> lines;

  /// @param root the repository
  MockRecord(Path root) {
    file = root.resolve("kept/mock.txt");
    prompts = root.resolve("kept/mock-prompts.txt");
    lines =
        Files.exists(file)
            ? new ArrayList<>(Place.read(file).lines().map(Line::of).toList())
            : new ArrayList<>();
  }

  List<Line> lines() {
    return lines;
  }

  /// The question that was asked last, or null.
  Line last() {
    return lines.isEmpty() ? null : lines.getLast();
  }

  void asked(Question question, long second) {
    asked(question.text(), question.points().size(), second);
  }

  void asked(String question, int points, long second) {
    revealed(1);
    lines.removeIf(line -> line.said() == Line.OPEN);
    lines.add(new Line(second, Line.OPEN, points, question));
    write();
  }

  /// How many prompts of the current round have been shown.
  int revealed() {
    String count = Files.exists(prompts) ? Place.read(prompts).strip() : "";
    return count.matches("[1-9]\\d{0,3}") ? Integer.parseInt(count) : 1;
  }

  void revealed(int count) {
    FileBytes.write(prompts, count + "\n");
  }

  /// Notes how many points were in the last answer.
  void said(int points) {
    Line last = lines.removeLast();
    lines.add(new Line(last.second(), points, last.points(), last.question()));
    write();
  }

  private void write() {
    FileBytes.write(file, lines.stream().map(line -> line + "\n").collect(Collectors.joining()));
  }
}
