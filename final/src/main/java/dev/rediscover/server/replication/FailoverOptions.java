package dev.rediscover.server.replication;

import dev.rediscover.command.Call;
import dev.rediscover.resp.RespError;
import java.util.Locale;

/// What FAILOVER is told: `[TO host port [FORCE]] [TIMEOUT milliseconds]`.
///
/// @param host of the replica that is to take over, or null: any
/// @param port its port
/// @param isForced whether it takes over when time is up, even if it does not have all
/// @param timeoutMillis 0: it takes as long as it takes
public record FailoverOptions(String host, int port, boolean isForced, long timeoutMillis) {
  static FailoverOptions of(Call call) {
    String host = null;
    int port = 0;
    boolean isForced = false;
    long timeoutMillis = 0;
    for (int i = 1; i < call.count(); i++) {
      String word = call.word(i).toString().toUpperCase(Locale.ROOT);
      int left = call.count() - i - 1;
      if (word.equals("TIMEOUT") && left >= 1 && timeoutMillis == 0) {
        timeoutMillis = call.integer(++i);
        if (timeoutMillis <= 0) {
          throw new RespError("ERR FAILOVER timeout must be greater than 0");
        }
      } else if (word.equals("TO") && left >= 2 && host == null) {
        host = call.word(++i).toString();
        port = call.int32(++i);
      } else if (word.equals("FORCE") && !isForced) {
        isForced = true;
      } else {
        throw RespError.syntax();
      }
    }
    return new FailoverOptions(host, port, isForced, timeoutMillis);
  }

  /// Whether one replica is named.
  public boolean hasTarget() {
    return host != null;
  }
}
