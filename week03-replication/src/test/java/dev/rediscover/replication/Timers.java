package dev.rediscover.replication;

/// Whose code runs the handlers of exercise 4.9 in a simulated node.
enum Timers {
  OWN,
  REFERENCE;

  void install(Primary primary) {
    if (this == REFERENCE) {
      primary.protocol = ReferenceTimers.addTo(primary.protocol);
    }
  }

  void install(ReplicaLink link) {
    if (this == REFERENCE) {
      link.protocol = ReferenceTimers.addTo(link.protocol);
    }
  }
}
