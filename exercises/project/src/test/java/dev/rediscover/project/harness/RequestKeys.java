package dev.rediscover.project.harness;

import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the keys of a request in a transcript. A Pub/Sub channel counts as a key.
final class RequestKeys {
  /// A word of [StageClient#describe], which may be quoted and followed by its length.
  private static final Pattern WORD =
      Pattern.compile("\"(?:\\\\.|[^\"\\\\])*+\"(?:… \\(\\d+ bytes\\))?|[^\\s…]+");

  private RequestKeys() {}

  /// @param request the text of a step: a described command, or the quoted bytes of a raw one
  static List<String> of(String request) {
    List<String> words = words(request);
    if (words.size() < 2) {
      return List.of();
    }
    return switch (words.getFirst().toUpperCase(Locale.ROOT)) {
      case "CLUSTER", "ECHO", "INFO", "PING", "PSYNC", "REPLCONF", "REPLICAOF", "SELECT", "WAIT" ->
          List.of();
      case "DEL", "EXISTS", "SUBSCRIBE", "UNSUBSCRIBE", "WATCH" -> words.subList(1, words.size());
      case "BLPOP" -> words.subList(1, words.size() - 1);
      case "MIGRATE" -> words.stream().skip(3).limit(1).toList();
      default -> words.subList(1, 2);
    };
  }

  private static List<String> words(String request) {
    if (!request.startsWith("\"")) {
      // The number of words follows a command that is too long to show.
      String shown = request.replaceFirst(" … \\(\\d+ words\\)$", "");
      return WORD.matcher(shown).results().map(MatchResult::group).toList();
    }
    String[] lines = request.substring(1).split("\\\\r\\\\n|\\\\n", -1);
    return lines[0].startsWith("*")
        ? Stream.of(lines).limit(lines.length - 1L).filter(s -> !s.matches("[*$]\\d+")).toList()
        : List.of(lines[0].strip().split(" +"));
  }
}
