package dev.rediscover.server.raft.gate;

import dev.rediscover.command.Call;
import dev.rediscover.command.traits.CommandTraits;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.connection.Client;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/// Valkey GLIDE's search for the primary: it sends `INFO replication` to all of its addresses at
/// once, and requires that exactly one reports a primary.
///
/// A follower forwards such a probe, so that a client with only its address works. It answers the
/// probe itself if the leader has one from the same host, because that client has both addresses.
/// Other clients' `INFO replication` is never forwarded, because operators use it to learn a
/// member's role, and their next command may be SHUTDOWN.
///
/// Thread: engine.
@NullMarked
public final class PrimaryProbe {
  /// How long a follower waits for the client's probe to reach the leader.
  public static final long WAIT_MILLIS = 200;

  /// An older connection on the leader belongs to another client.
  private static final long MAX_AGE_MILLIS = 1_000;

  private PrimaryProbe() {}

  static boolean matches(Call call, Client client) {
    return CommandTraits.has(call, Trait.REPORTS_SECTIONS)
        && call.count() == 2
        && call.is(1, "REPLICATION")
        && isGlide(client);
  }

  private static boolean isGlide(Client client) {
    return client.options().libraryName().toLowerCase(Locale.ROOT).contains("glide");
  }

  /// Returns the client's address without its port.
  public static String hostOf(Client client) {
    return client.address().replaceFirst(":\\d+$", "");
  }

  /// On the leader: whether this connection has just brought a probe directly from the host.
  public static boolean isDirectFrom(String host, Client client, long nowMillis) {
    return client.activity().ageMillis(nowMillis) <= MAX_AGE_MILLIS
        && client.activity().lastCommand().equals("info")
        && isGlide(client)
        && !RaftClientState.of(client).isProbing()
        && hostOf(client).equals(host);
  }
}
