package dev.rediscover.server.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.Show;
import dev.rediscover.lessons.fixture.Wire;
import java.util.ArrayList;
import java.util.List;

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
          differences.add(
              line + "\n  Redis: " + Show.show(expected) + "\n  ours:  " + Show.show(got));
        }
      }
    }
    assertThat(differences).as("replies that differ from the real Redis").isEmpty();
  }

  private static String[] words(String line) {
    String[] words = line.strip().split(" +");
    for (int i = 0; i < words.length; i++) {
      words[i] = words[i].equals("''") ? "" : words[i].replace('~', ' ');
    }
    return words;
  }
}
