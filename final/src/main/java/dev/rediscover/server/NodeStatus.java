package dev.rediscover.server;

import dev.rediscover.server.cluster.ClusterBus;
import dev.rediscover.server.cluster.ClusterText;
import dev.rediscover.server.replication.Following.LoginFailure;
import dev.rediscover.server.replication.ReportedRole;
import dev.rediscover.web.NodeLine;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// An [EmbeddedServer]'s own view of its role at one moment.
///
/// @param isServing false while it loads data, while its cluster is down, and on a replica whose
///     link is down
/// @param isPrimary whether it is a primary
/// @param primaryPort the port of the primary that it follows; 0 if there is none
/// @param offset its position in the sequence of writes
/// @param cluster the lines of CLUSTER NODES; empty outside cluster mode
/// @param loginFailure why this replica's primary has refused its last login
@NullMarked
public record NodeStatus(
    boolean isServing,
    boolean isPrimary,
    int primaryPort,
    long offset,
    List<NodeLine> cluster,
    Optional<LoginFailure> loginFailure) {
  /// Thread: engine.
  static NodeStatus of(Server server) {
    ClusterBus bus = server.cluster.bus();
    ReportedRole role = server.role.reported();
    return new NodeStatus(
        !server.core.persistence().isLoading()
            && role.isOnline()
            && (!bus.isOn() || ClusterText.info(bus).contains("cluster_state:ok")),
        !role.isReplica(),
        role.primaryPort(),
        role.offset(),
        bus.isOn() ? NodeLine.all(ClusterText.nodes(bus)) : List.of(),
        server.role.follows() ? server.role.followed().loginFailure() : Optional.empty());
  }
}
