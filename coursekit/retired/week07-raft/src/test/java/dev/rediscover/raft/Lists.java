package dev.rediscover.raft;

import java.util.Map;
import java.util.TreeMap;

/// A service for tests: lists that only grow. The length of a list tells how many appends it has seen, so an old
/// answer is easy to find.
final class Lists implements Service {
  private final Map<String, String> lists = new TreeMap<>();

  /// `append KEY VALUE`, with a value without blanks or commas. Answers the list.
  @Override
  public String run(String command) {
    String[] words = command.split(" ");
    return lists.merge(words[1], words[2], (list, value) -> list + "," + value);
  }

  /// `read KEY`: the list.
  @Override
  public String read(String question) {
    return lists.getOrDefault(question.split(" ")[1], "");
  }

  @Override
  public String save() {
    var text = new StringBuilder();
    lists.forEach((key, list) -> text.append(key).append('=').append(list).append(';'));
    return text.toString();
  }

  @Override
  public void load(String state) {
    lists.clear();
    for (String line : state.isEmpty() ? new String[0] : state.split(";")) {
      lists.put(line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1));
    }
  }
}
