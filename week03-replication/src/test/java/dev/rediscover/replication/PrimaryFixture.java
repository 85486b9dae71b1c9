package dev.rediscover.replication;

import static dev.rediscover.replication.LinkFixture.T;
import static dev.rediscover.replication.Wire.id;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.StarterField;
import dev.rediscover.replication.Replica.State;
import java.util.ArrayList;
import java.util.List;

/// A primary of replication ID a that has no replicas yet at time t.
final class PrimaryFixture {
  /// The effect of a tick that adds to the stream.
  static final String PING = "send to the stream";

  final Wire wire = new Wire();
  final WriteStream stream = new WriteStream(id('a'), 1000);
  final Primary primary;

  PrimaryFixture(PrimarySettings settings, long offset) {
    stream.restart(id('a'), offset);
    primary = new Primary(stream, settings, wire, wire::newMark);
    primary.tick(T);
  }

  /// Adds a replica that has been in this state since t, and has everything that it can have.
  Replica add(int number, State state) {
    Replica replica = primary.replica(T, number);
    replica.state = state;
    replica.waitsSinceMillis = T;
    replica.sent = replica.reads() ? stream.offset() : 0;
    replica.acked = state == State.ONLINE ? stream.offset() : 0;
    if (state == State.SNAPSHOT) {
      StarterField.of(primary, "snapshotRuns").orElseThrow().set(true);
    }
    return replica;
  }

  void write(int bytes) {
    stream.backlog().append(Slice.of(new byte[bytes]));
  }

  /// Runs a tick at this time after t, and returns its effects, with one [#PING] for each PING.
  List<String> tick(long after) {
    long offset = stream.offset();
    primary.tick(T + after);
    var effects = new ArrayList<>(wire.wanted());
    for (; offset < stream.offset(); offset += WriteStream.command("PING").length()) {
      effects.add(PING);
    }
    return effects;
  }
}
