package dev.rediscover.replication;

/// Whose code runs the handlers of exercise 4.9 in a simulated node.
enum Timers {
  OWN,
  REFERENCE;

  void install(Primary primary) {
    if (this == REFERENCE) {
      StandIns.replace(primary, PrimaryProtocol.class, ReferenceTimers::addTo);
    }
  }

  void install(ReplicaLink link) {
    if (this == REFERENCE) {
      StandIns.replace(link, ReplicaProtocol.class, ReferenceTimers::addTo);
    }
  }
}
