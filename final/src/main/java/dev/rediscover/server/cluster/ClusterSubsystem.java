package dev.rediscover.server.cluster;

import dev.rediscover.command.CommandTable;
import dev.rediscover.pubsub.PublishListener;
import dev.rediscover.server.core.AdminReport;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.server.core.ServerCore;
import dev.rediscover.server.core.Subsystem;
import dev.rediscover.server.info.Info;
import dev.rediscover.server.replication.Replication;
import dev.rediscover.server.tls.Encryption;
import io.netty.channel.EventLoop;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/// Redis Cluster mode: the cluster bus, CLUSTER and redirects. With `cluster-enabled no` it only
/// registers commands that report that cluster support is disabled.
///
/// Thread: engine.
@NullMarked
public final class ClusterSubsystem implements Subsystem {
  private final NodeContext context;
  private final Encryption encryption;
  private final SlotRouting routing = SlotRouting.create();
  private final ClusterBus bus;

  /// Creates the node, which joins its cluster in [#start].
  public ClusterSubsystem(ServerCore core, Replication replication) {
    this.context = core.context();
    this.encryption = core.encryption();
    core.gates().cluster().install(routing.gate());
    bus =
        new ClusterBus(
            context,
            routing,
            core.gates().pause(),
            core.io().clients(),
            core.waits().keys(),
            core.subscribers().channels(),
            encryption,
            core.faults(),
            replication);
  }

  /// This node's membership in the cluster.
  public ClusterBus bus() {
    return bus;
  }

  /// Sends published messages over the cluster bus, or to the replicas outside a cluster.
  public PublishListener messages() {
    return bus::published;
  }

  /// Returns a failover to a replica that has not begun yet, for a shutdown by SIGTERM.
  public LastHandover newShutdownFailover() {
    return new LastHandover(bus, context.config(), encryption);
  }

  @Override
  public void addCommands(CommandTable table) {
    ClusterCommands.addTo(table, bus, context.config());
    RedirectCommands.addTo(table, bus::isOn);
  }

  @Override
  public void addInfo(Info info) {
    boolean isEnabled = context.config().cluster.clusterEnabled.get();
    info.add("Cluster", lines -> lines.line("cluster_enabled", isEnabled ? 1 : 0));
  }

  @Override
  public void addReport(AdminReport report) {
    report.describeCluster(
        () -> bus.isOn() ? ClusterText.info(bus) : "",
        () -> bus.isOn() ? ClusterText.nodes(bus) : "");
  }

  @Override
  public void open() throws IOException {
    bus.open();
  }

  @Override
  public void start(EventLoop loop, int port) throws IOException {
    bus.start(loop, port);
  }

  @Override
  public void flush() {
    bus.endTurn();
  }

  @Override
  public void close() throws IOException {
    bus.close();
  }

  /// The slot table and its gate, which migration and sharded Raft mode use too.
  public SlotRouting routing() {
    return routing;
  }
}
