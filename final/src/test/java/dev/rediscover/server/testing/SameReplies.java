package dev.rediscover.server.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.Show;
import dev.rediscover.lessons.fixture.Wire;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/// Sends the same commands to two servers and compares the replies byte for byte.
public final class SameReplies {
  private SameReplies() {}

  /// @param script one command per line; `''` is an empty argument, and `~` a space in an argument
  public static void assertSame(int ourPort, int peerPort, String script) {
    List<String> differences = new ArrayList<>();
    try (Wire ours = Wire.to(ourPort);
        Wire theirs = Wire.to(peerPort)) {
      for (String line : script.strip().split("\n")) {
        String[] words = words(line);
        String expected = theirs.ask(words);
        String got = ours.ask(words);
        if (!got.equals(expected)) {
          differences.add(difference(line, expected, got));
        }
      }
    }
    assertThat(differences).as("replies that differ from the real Redis").isEmpty();
  }

  /// Sends a batch to both servers, and describes each pair of replies that still differs after
  /// `normalize`.
  public static List<String> differences(
      Replies ours, Replies theirs, List<String[]> commands, UnaryOperator<String> normalize) {
    List<String> expected = theirs.ask(commands).stream().map(normalize).toList();
    List<String> got = ours.ask(commands).stream().map(normalize).toList();
    List<String> differences = new ArrayList<>();
    for (int i = 0; i < commands.size(); i++) {
      if (!got.get(i).equals(expected.get(i))) {
        String command = Show.show(String.join(" ", commands.get(i)));
        differences.add(difference(command, expected.get(i), got.get(i)));
      }
    }
    return differences;
  }

  private static String difference(String command, String expected, String got) {
    return command + "\n  Redis: " + Show.show(expected) + "\n  ours:  " + Show.show(got);
  }

  private static String[] words(String line) {
    String[] words = line.strip().split(" +");
    for (int i = 0; i < words.length; i++) {
      words[i] = words[i].equals("''") ? "" : words[i].replace('~', ' ');
    }
    return words;
  }
}
