package dev.rediscover.project.harness;

import dev.rediscover.lessons.CheckFailed.Kind;
import dev.rediscover.lessons.CheckFailed.Row;
import java.util.List;
import java.util.regex.Pattern;

/// Explains the parts of the process contract that a server written for other tests tends to
/// miss: the flags, the address and inline commands.
final class StartupHints {
  static final String ONLY_IPV6 = "it listens only on the IPv6 address ::1";

  private static final String INLINE_PING = ServerReply.show("PING\r\n");

  private static final String FLAGS =
      "Your server must listen on the port in --port, and ignore each --name value pair that it"
          + " does not know. Many argument parsers exit instead.";

  private static final String BIND =
      "Bind the address in --bind, which is 127.0.0.1. The name localhost can resolve to ::1.";

  private static final String INLINE =
      "This PING is an inline command, not a RESP array. If your server parses only arrays, read"
          + " a request that does not start with * as one line, and split it at spaces.";

  /// Bash could not find or execute the program.
  private static final Pattern NOT_EXECUTED = Pattern.compile("status 12[67]$");

  private volatile boolean hasAnsweredInline;

  /// @param request null if it is not known
  void onReply(Step request, ServerReply reply) {
    if (request != null && isInlinePing(request) && Expected.PONG.accepts().test(reply)) {
      hasAnsweredInline = true;
    }
  }

  /// The command line and a hint, if the failure happened on first contact with a server.
  List<Row> rows(List<StageServer> servers, Transcript transcript, String got) {
    // A malformed PONG shows that the server has understood the request.
    boolean missesInline =
        !hasAnsweredInline
            && !got.contains("PONG")
            && transcript.steps().stream()
                .filter(transcript::isMarked)
                .anyMatch(this::isInlinePing);
    for (StageServer server : servers) {
      if (missesInline || server.isStartingForTheFirstTime()) {
        Row command = new Row("command", server.commandLine());
        String startup = got.contains(ONLY_IPV6) ? BIND : FLAGS;
        Row note = new Row(Kind.NOTE, missesInline ? INLINE : startup);
        return NOT_EXECUTED.matcher(got).find() ? List.of(command) : List.of(command, note);
      }
    }
    return List.of();
  }

  private boolean isInlinePing(Step step) {
    return step.kind() == Step.Kind.SENT && step.text().equals(INLINE_PING);
  }
}
