package dev.rediscover.playground;

import dev.rediscover.web.NodeClient.ErrorReply;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import org.jspecify.annotations.NullMarked;

/// What has become of a test write, as far as its client can tell.
///
/// @param outcome `committed`, `acknowledged`, `refused` or `unknown`
@NullMarked
record TestWrite(String outcome, String message) {
  static TestWrite succeeded(int port, long counter, boolean isRaft) {
    String outcome = isRaft ? "committed" : "acknowledged";
    return new TestWrite(
        outcome, port + " " + outcome + " the write, and the counter is " + counter + ".");
  }

  static TestWrite failed(int port, IOException failure) {
    String reply = String.valueOf(failure.getMessage());
    return switch (failure) {
      case ErrorReply _ when reply.startsWith("MOVED ") ->
          refused(
              port
                  + " wrote nothing, and redirected the client to "
                  + reply.substring(reply.lastIndexOf(':') + 1)
                  + ".");
      case ErrorReply _ when reply.startsWith("CLUSTERDOWN ") ->
          refused(port + " refused the write, because it believes: “" + reply + "”.");
      case ErrorReply _ -> refused(port + " refused the write: “" + reply + "”.");
      case ConnectException _ ->
          refused(port + " accepts no connections yet, so the write was not sent.");
      case SocketTimeoutException _ -> unknown(port + " has not replied");
      default -> unknown(port + " closed the connection without a reply");
    };
  }

  private static TestWrite refused(String message) {
    return new TestWrite("refused", message);
  }

  private static TestWrite unknown(String what) {
    return new TestWrite("unknown", what + ", so the outcome of the write is unknown.");
  }
}
