package dev.rediscover.web;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// What a node says of itself: INFO, CLUSTER INFO and CLUSTER NODES. The last two are empty outside a cluster.
public record NodeReport(Map<String, String> info, Map<String, String> cluster, String nodes) {
  /// @param info the text of INFO
  /// @param cluster that of CLUSTER INFO
  public static NodeReport of(String info, String cluster, String nodes) {
    return new NodeReport(fields(info), fields(cluster), nodes);
  }

  private static Map<String, String> fields(String text) {
    Map<String, String> fields = new HashMap<>();
    for (String line : text.split("\r\n")) {
      int colon = line.indexOf(':');
      if (colon > 0) {
        fields.put(line.substring(0, colon), line.substring(colon + 1));
      }
    }
    return fields;
  }

  /// A number of INFO, or null.
  Long number(String field) {
    String text = info.get(field);
    try {
      return text == null ? null : Long.valueOf(text);
    } catch (NumberFormatException notOne) {
      return null;
    }
  }

  boolean isReplica() {
    return "slave".equals(info.get("role"));
  }

  /// Whether it agrees with others on every write.
  boolean agrees() {
    return info.containsKey("raft_role");
  }

  /// A cluster node that is loading its data answers no CLUSTER command either.
  boolean isStandalone() {
    return nodes.isEmpty() && !agrees() && !"1".equals(info.get("cluster_enabled"));
  }

  /// The addresses in the latest configuration of a Raft member's log.
  public List<String> groupMembers() {
    return List.of(info.getOrDefault("raft_config_members", "").split(","));
  }

  /// Whether that configuration is committed, and no step on the way to another.
  public boolean isConfigCommitted() {
    return "1".equals(info.get("raft_config_committed"));
  }

  /// How far it is in its primary's stream of writes, or in its own; or in the log that all agree on.
  Long offset() {
    if (agrees()) {
      return number("raft_applied_index");
    }
    return number(isReplica() ? "slave_repl_offset" : "master_repl_offset");
  }

  /// Keys in all databases.
  long keys() {
    long keys = 0;
    for (Map.Entry<String, String> field : info.entrySet()) {
      if (field.getKey().matches("db\\d+") && field.getValue().startsWith("keys=")) {
        keys += Long.parseLong(field.getValue().substring(5, field.getValue().indexOf(',')));
      }
    }
    return keys;
  }
}
