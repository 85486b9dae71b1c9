package dev.rediscover.server.cluster;

import static dev.rediscover.types.MapReply.field;

import dev.rediscover.bytes.Slice;
import dev.rediscover.cluster.ClusterMap;
import dev.rediscover.cluster.ClusterNode;
import dev.rediscover.cluster.Endpoint;
import dev.rediscover.cluster.Flags;
import dev.rediscover.cluster.Link;
import dev.rediscover.command.Call;
import dev.rediscover.config.Config;
import dev.rediscover.connection.Client;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.sharding.Slots;
import java.util.ArrayList;
import java.util.List;

/// What CLUSTER answers to questions: INFO, NODES, SLOTS, SHARDS, LINKS.
///
/// Thread: engine.
record ClusterReplies(ClusterBus node, Config config) {
  private static final String TEXT = "txt";

  private ClusterMap map() {
    return node.membership().map();
  }

  void nodes(Call call, RespWriter reply) {
    reply.verbatim(TEXT, Slice.of(ClusterText.nodes(node, encrypts(call))));
  }

  private static boolean encrypts(Call call) {
    return Client.of(call.session()).isEncrypted();
  }

  void replicas(ClusterNode primary, Call call, RespWriter reply) {
    reply.array(primary.replicas().size());
    primary.replicas().forEach(each -> reply.bulk(ClusterText.line(node, each, encrypts(call))));
  }

  void info(Call call, RespWriter reply) {
    reply.verbatim(TEXT, Slice.of(ClusterText.info(node)));
  }

  void slots(Call call, RespWriter reply) {
    record Range(int first, int last, ClusterNode owner) {}
    List<Range> ranges = new ArrayList<>();
    int first = 0;
    for (int slot = 1; slot <= Slots.COUNT; slot++) {
      ClusterNode owner = map().owner(first);
      if (slot == Slots.COUNT || map().owner(slot) != owner) {
        if (owner != null) {
          ranges.add(new Range(first, slot - 1, owner));
        }
        first = slot;
      }
    }
    boolean encrypts = encrypts(call);
    reply.array(ranges.size());
    for (Range range : ranges) {
      List<ClusterNode> replicas = new ArrayList<>(range.owner.replicas());
      replicas.removeIf(replica -> replica.is(Flags.FAILED) || offset(replica) == 0);
      reply.array(3 + replicas.size());
      reply.integer(range.first);
      reply.integer(range.last);
      address(range.owner, encrypts, reply);
      replicas.forEach(replica -> address(replica, encrypts, reply));
    }
  }

  private long offset(ClusterNode of) {
    return of == map().myself() ? node.offset() : of.offset();
  }

  /// Where clients reach a node: what the settings prefer first, the rest behind it.
  private void address(ClusterNode of, boolean encrypts, RespWriter reply) {
    String preferred = config.cluster.clusterPreferredEndpointType.get();
    boolean tellsIp = !preferred.equals("ip");
    boolean tellsName = !preferred.equals("hostname") && !of.hostname().isEmpty();
    reply.array(4);
    if (preferred.equals("unknown-endpoint")) {
      reply.nil();
    } else {
      reply.bulk(endpoint(of));
    }
    reply.integer(encrypts ? of.port() : node.plainPorts().of(of.id(), of.port()));
    reply.bulk(of.id());
    reply.map((tellsIp ? 1 : 0) + (tellsName ? 1 : 0));
    if (tellsIp) {
      field(reply, "ip", of.ip());
    }
    if (tellsName) {
      field(reply, "hostname", of.hostname());
    }
  }

  private String endpoint(ClusterNode of) {
    return Endpoint.named(config.cluster.clusterPreferredEndpointType.get()).of(of);
  }

  void shards(Call call, RespWriter reply) {
    List<ClusterNode> primaries = map().nodes();
    primaries.removeIf(each -> !each.isPrimary());
    reply.array(primaries.size());
    for (ClusterNode primary : primaries) {
      List<Integer> bounds = new ArrayList<>();
      primary.slots().forEachRange((first, last) -> bounds.addAll(List.of(first, last)));
      reply.map(2);
      reply.bulk("slots");
      reply.array(bounds.size());
      bounds.forEach(number -> reply.integer(number));
      reply.bulk("nodes");
      reply.array(1 + primary.replicas().size());
      describe(primary, reply);
      primary.replicas().forEach(replica -> describe(replica, reply));
    }
  }

  private void describe(ClusterNode each, RespWriter reply) {
    boolean hasName = !each.hostname().isEmpty();
    boolean isEncrypted = config.tls.tlsCluster.get();
    int port = isEncrypted ? node.plainPorts().known(each.id()) : each.port();
    reply.map(6 + (port > 0 ? 1 : 0) + (isEncrypted ? 1 : 0) + (hasName ? 1 : 0));
    field(reply, "id", each.id());
    if (port > 0) {
      field(reply, "port", port);
    }
    if (isEncrypted) {
      field(reply, "tls-port", each.port());
    }
    field(reply, "ip", each.ip());
    field(reply, "endpoint", endpoint(each));
    if (hasName) {
      field(reply, "hostname", each.hostname());
    }
    field(reply, "role", each.isReplica() ? "replica" : "master");
    field(reply, "replication-offset", offset(each));
    boolean isLoading = each.isReplica() && offset(each) == 0;
    field(reply, "health", each.is(Flags.FAILED) ? "fail" : isLoading ? "loading" : "online");
  }

  void links(Call call, RespWriter reply) {
    List<Link> links = node.links();
    reply.array(links.size());
    for (Link link : links) {
      long unsent = node.unsentBytes(link);
      reply.map(6);
      field(reply, "direction", link.isInbound() ? "from" : "to");
      field(reply, "node", link.node());
      field(reply, "create-time", link.createdAt());
      field(reply, "events", unsent > 0 ? "rw" : "r");
      field(reply, "send-buffer-allocated", unsent);
      field(reply, "send-buffer-used", unsent);
    }
  }
}
