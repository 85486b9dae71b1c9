package dev.rediscover.server.cluster;

import dev.rediscover.cluster.Endpoint;
import dev.rediscover.cluster.Membership;
import dev.rediscover.cluster.MembershipSettings;
import dev.rediscover.config.Config;
import dev.rediscover.config.Setting;
import dev.rediscover.server.replication.Replication;
import java.io.IOException;
import java.util.List;
import java.util.function.LongSupplier;

/// What the server's settings say to it as a node of a cluster, and the ports that it has.
///
/// Thread: engine.
final class ClusterSettings {
  private static final int BUS_PORT_DISTANCE = 10_000;
  private static final int PORT_MAX = 65_535;

  private final Config config;
  private final Replication replication;

  /// Of an encrypted cluster it is that for clients that encrypt.
  private final int port;

  private final int plainPort;
  private final int busPort;

  /// @param clientPort that the server listens on for clients
  /// @throws IOException if there's none left for other nodes: the message is one sentence for the user
  ClusterSettings(Config config, Replication replication, int clientPort) throws IOException {
    this.config = config;
    this.replication = replication;
    boolean isEncrypted = config.tls.tlsCluster.get();
    port = isEncrypted ? config.tls.tlsPort.get().intValue() : clientPort;
    plainPort = isEncrypted && config.network.port.get() > 0 ? clientPort : 0;
    if (port == 0) {
      throw new IOException("'tls-cluster' needs 'tls-port' for replication and slot migration");
    }
    long wanted = config.cluster.clusterPort.get();
    busPort = wanted == 0 ? port + BUS_PORT_DISTANCE : (int) wanted;
    if (busPort > PORT_MAX) {
      throw new IOException(
          "port "
              + port
              + " is too high for cluster mode: the cluster bus uses that port + 10000."
              + " Choose one below 55536, or set cluster-port");
    }
  }

  /// Where other nodes connect.
  int busPort() {
    return busPort;
  }

  /// Where clients of an encrypted cluster are told to come if they don't encrypt, or 0.
  int plainPort() {
    return tellsTlsPort() ? config.cluster.clusterAnnouncePort.get().intValue() : plainPort;
  }

  private boolean tellsTlsPort() {
    return config.tls.tlsCluster.get() && config.cluster.clusterAnnounceTlsPort.get() > 0;
  }

  MembershipSettings current() {
    long toldPort =
        (tellsTlsPort()
                ? config.cluster.clusterAnnounceTlsPort
                : config.cluster.clusterAnnouncePort)
            .get();
    long toldBusPort = config.cluster.clusterAnnounceBusPort.get();
    return new MembershipSettings(
        config.cluster.clusterNodeTimeout.get(),
        config.cluster.clusterRequireFullCoverage.get(),
        config.cluster.clusterReplicaNoFailover.get() || replication.lacksData(),
        config.cluster.clusterReplicaValidityFactor.get(),
        config.replication.replPingReplicaPeriod.get() * 1000,
        config.cluster.clusterMigrationBarrier.get(),
        config.cluster.clusterAllowReplicaMigration.get(),
        config.cluster.clusterAnnounceIp.get(),
        toldPort == 0 ? port : (int) toldPort,
        toldBusPort == 0 ? busPort : (int) toldBusPort,
        config.cluster.clusterAnnounceHostname.get());
  }

  /// From here on the node and its gate do as the settings say, whenever they change.
  void tell(Membership node, LongSupplier clock, ClusterGate gate) {
    for (Setting<?> setting :
        List.of(
            config.cluster.clusterNodeTimeout,
            config.cluster.clusterRequireFullCoverage,
            config.cluster.clusterReplicaNoFailover,
            config.cluster.clusterReplicaValidityFactor,
            config.cluster.clusterMigrationBarrier,
            config.cluster.clusterAllowReplicaMigration,
            config.cluster.clusterAnnounceIp,
            config.cluster.clusterAnnouncePort,
            config.cluster.clusterAnnounceTlsPort,
            config.cluster.clusterAnnounceBusPort,
            config.cluster.clusterAnnounceHostname,
            config.replication.replPingReplicaPeriod)) {
      setting.whenSet(_ -> node.settings(clock.getAsLong(), current()));
    }
    replication.onLacksDataChange(() -> node.settings(clock.getAsLong(), current()));
    config.cluster.clusterAllowReadsWhenDown.whenSet(_ -> tell(gate));
    config.cluster.clusterAllowPubsubshardWhenDown.whenSet(_ -> tell(gate));
    config.cluster.clusterPreferredEndpointType.whenSet(
        name -> node.endpoint(Endpoint.named(name)));
  }

  private void tell(ClusterGate gate) {
    gate.whenDown(
        config.cluster.clusterAllowReadsWhenDown.get(),
        config.cluster.clusterAllowPubsubshardWhenDown.get());
  }
}
