package dev.rediscover.simulator;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/// One run's story: the nodes, what clients ask for, what may go wrong, what must hold. Each run has a
/// new scenario, so it may keep in its fields what it has seen.
///
/// Thread: that of the run.
public interface Scenario {
  /// A short name, for the page and the messages.
  String name();

  /// How many nodes there are.
  default int nodes(Parameters parameters) {
    return 3;
  }

  /// Makes a node, at the beginning and after each crash, from what is on its disk. An IOException
  /// means that it could not start; it is tried again later.
  Machine boot(Boot boot) throws IOException;

  /// Says what clients ask for.
  void requests(Requests requests);

  /// A client has got an answer, before the invariants look at it; it may ask for more.
  default void answered(Operation operation, Requests more) {}

  /// What must hold.
  List<Invariant> invariants();

  /// The exercise whose code upholds a violated invariant, such as `7.3`, or an empty string.
  /// Called at the violation in the shrunk run, so the answer may depend on what that run needed.
  default String owner(String rule, World world) {
    return "";
  }

  /// The number of the hint on the [#owner]'s page that applies to the violation, or 0.
  default int ownerHint(String rule, World world) {
    return 0;
  }

  /// How the trace viewer shows the nodes and their messages.
  default Display display() {
    return new Display() {};
  }

  /// The kinds of faults that may happen. Each seed takes some of them.
  Set<FaultKind> faults();

  /// The faults that every run has besides the random ones. Shrinking may remove them too.
  default List<Outage> outages(RandomGenerator random) {
    return List.of();
  }

  /// A node that is worth hitting, such as the leader of this moment, or -1.
  default int favourite(World world) {
    return -1;
  }

  /// How long the run goes on before the first fault, in microseconds.
  default long calmTime() {
    return 0;
  }

  /// When the last fault is over, in microseconds.
  default long faultTime() {
    return 8 * Time.SECOND;
  }

  /// How long the run then goes on without faults, until [Invariant#afterHealing] is judged.
  default long healTime() {
    return 2 * Time.SECOND;
  }

  /// Whether the rest of [#healTime] can be skipped, which makes a generous limit cheap. It is
  /// called after each event once the faults are over.
  default boolean hasRecovered(World world) {
    return false;
  }
}
