package dev.rediscover.types.testing;

import dev.rediscover.server.testing.Replies;
import java.util.ArrayList;
import java.util.List;

/// Runs generated commands on a server, and records the keyspace events of each.
public final class RepliesAndEvents {
  private RepliesAndEvents() {}

  /// Returns the comparable reply to each command, followed by its events.
  ///
  /// @param setup commands to run first, which must enable the events
  /// @param channels the pattern of the event channels to record
  public static List<String> of(
      int port,
      List<String[]> setup,
      String channels,
      CommandMaker maker,
      List<String[]> commands) {
    List<String> results = new ArrayList<>();
    try (Replies client = new Replies(port);
        Replies subscriber = new Replies(port)) {
      client.ask(setup);
      subscriber.ask(
          List.of(new String[] {"PSUBSCRIBE", channels}, new String[] {"SUBSCRIBE", "end"}));
      List<String[]> marked = new ArrayList<>();
      for (String[] command : commands) {
        marked.add(command);
        marked.add(new String[] {"PUBLISH", "end", ""});
      }
      List<String> replies = client.ask(marked);
      for (int i = 0; i < commands.size(); i++) {
        StringBuilder result =
            new StringBuilder(maker.comparable(commands.get(i), replies.get(2 * i)));
        for (String event = subscriber.next(); event.startsWith("*4"); event = subscriber.next()) {
          result.append(event.substring(event.lastIndexOf("__:")));
        }
        results.add(result.toString());
      }
    }
    return results;
  }
}
