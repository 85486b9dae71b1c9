package dev.rediscover.simulator;

import java.util.EnumSet;
import java.util.Set;

/// The kinds of faults.
public enum FaultKind {
  /// Datagrams are lost.
  LOSS("messages are dropped"),
  /// Datagrams come twice.
  DUPLICATION("messages are duplicated"),
  /// Some datagrams are much later than others.
  REORDERING("messages are reordered"),
  /// Everything takes much longer on the way.
  SLOW_NETWORK("the network is slow"),
  /// Some nodes can't reach the others. Connections stall.
  PARTITION("network partition"),
  /// One node reaches another, but not the other way.
  ONE_WAY_PARTITION("one-way network partition"),
  /// Open connections are closed.
  CUT("connections are reset"),
  /// Bytes on a connection come in other pieces.
  PIECES("TCP data is fragmented"),
  /// A process ends and is started again.
  CRASH("crashes"),
  /// A machine loses its power and gets it back.
  POWER_LOSS("loses power"),
  /// The power goes for all at the same moment.
  BLACKOUT("all nodes lose power"),
  /// A power loss may cut the last write anywhere.
  TORN_WRITE("torn writes on power loss"),
  /// A power loss may keep a later write and forget an earlier one.
  REORDERED_WRITES("reordered writes on power loss"),
  /// A power loss may keep a later change of a name and forget an earlier one.
  REORDERED_NAMES("reordered directory updates on power loss"),
  /// A sync says that it is done, and is not. No single node can bear this one.
  LOST_SYNC("fsync has no effect"),
  /// A call to the disk fails.
  DISK_ERROR("disk I/O errors"),
  /// Only a part of the bytes is written.
  SHORT_WRITE("short writes"),
  /// No space is left.
  DISK_FULL("the disk is full"),
  /// The disk takes its time.
  SLOW_DISK("the disk is slow"),
  /// A bit on the disk changes.
  BIT_ROT("a bit flips on disk"),
  /// A process stands still and then goes on, as in a long collection of garbage.
  PAUSE("is paused"),
  /// A node's clock is ahead or behind, and faster or slower.
  CLOCK_SKEW("has clock skew");

  /// What a network of datagrams does.
  public static final Set<FaultKind> DATAGRAMS =
      Set.copyOf(
          EnumSet.of(LOSS, DUPLICATION, REORDERING, SLOW_NETWORK, PARTITION, ONE_WAY_PARTITION));

  /// What a network of connections does.
  public static final Set<FaultKind> CONNECTIONS =
      Set.copyOf(EnumSet.of(SLOW_NETWORK, PARTITION, ONE_WAY_PARTITION, CUT, PIECES));

  /// What becomes of processes.
  public static final Set<FaultKind> PROCESSES =
      Set.copyOf(EnumSet.of(CRASH, POWER_LOSS, BLACKOUT, PAUSE));

  /// What a disk does that keeps what it has made durable.
  public static final Set<FaultKind> DISKS =
      Set.copyOf(
          EnumSet.of(TORN_WRITE, DISK_ERROR, SHORT_WRITE, DISK_FULL, SLOW_DISK, REORDERED_NAMES));

  private final String words;

  FaultKind(String words) {
    this.words = words;
  }

  /// How a trace describes this fault.
  public String words() {
    return words;
  }
}
