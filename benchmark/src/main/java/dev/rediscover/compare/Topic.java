package dev.rediscover.compare;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/// A table of the performance page, which is also a group of rows in the chart.
@NullMarked
enum Topic {
  GET_AND_SET("GET and SET", "Valkey"),
  LARGE_VALUES("Large values", "Valkey"),
  SCRIPTS("Lua scripts", "Valkey"),
  FOOTPRINT("Startup, memory and pauses", "Valkey"),
  SNAPSHOTS("Snapshots and full resync", "Valkey"),
  RAFT("Raft mode, against etcd", "etcd"),
  LEARNER_TOOLS("Learner tools", "");

  final String title;

  /// Empty if no row has a peer.
  final String peer;

  Topic(String title, String peer) {
    this.title = title;
    this.peer = peer;
  }

  /// The name in the markers of its region, such as `large-values`.
  String region() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
