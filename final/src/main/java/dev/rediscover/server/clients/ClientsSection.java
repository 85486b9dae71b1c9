package dev.rediscover.server.clients;

import dev.rediscover.blocking.Waiters;
import dev.rediscover.config.Config;
import dev.rediscover.connection.Client;
import dev.rediscover.connection.Clients;
import dev.rediscover.ops.ClientPeaks;
import dev.rediscover.server.info.InfoLines;
import dev.rediscover.server.info.InfoSection;
import dev.rediscover.tracking.Tracking;
import dev.rediscover.transaction.Watches;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/// INFO clients: the connections.
///
/// Thread: engine.
record ClientsSection(
    Clients clients,
    Waiters waiters,
    Watches watches,
    Tracking tracking,
    ClientPeaks peaks,
    IntSupplier clusterLinks,
    Config config,
    LongSupplier clock)
    implements InfoSection {
  @Override
  public void write(InfoLines lines) {
    long nowMillis = clock.getAsLong();
    lines
        .line("connected_clients", clients.users())
        .line("cluster_connections", clusterLinks.getAsInt())
        .line("maxclients", config.clients.maxclients.get())
        .line("client_recent_max_input_buffer", peaks.input().max(nowMillis))
        .line("client_recent_max_output_buffer", peaks.output().max(nowMillis))
        .line("blocked_clients", clients.held())
        .line("tracking_clients", tracking.clients())
        .line("pubsub_clients", count(client -> client.subscriptions().areAny()))
        .line("watching_clients", count(ClientsSection::isWatching))
        .line("clients_in_timeout_table", waiters.withDeadline())
        .line("total_watched_keys", watches.size())
        .line("total_blocking_keys", waiters.keyCount())
        .line("total_blocking_keys_on_nokey", waiters.keysWatchedForDeletion());
  }

  private long count(Predicate<Client> test) {
    return clients.all().stream().filter(test).count();
  }

  private static boolean isWatching(Client client) {
    return client.transaction() != null && client.transaction().watchCount() > 0;
  }
}
