package dev.rediscover.server.allocation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.collection.SortedSetValue;
import dev.rediscover.collection.StreamValue;
import dev.rediscover.config.Setting;
import dev.rediscover.eviction.ExactLru;
import dev.rediscover.eviction.MemoryLimit;
import dev.rediscover.eviction.SampledLfu;
import dev.rediscover.eviction.SampledLru;
import dev.rediscover.server.ServerInternals;
import dev.rediscover.server.keyspace.KeyspaceDigest;
import dev.rediscover.store.Keyspace;
import java.util.ArrayList;
import java.util.List;

/// Describes what a command may change, so that two servers can be compared.
///
/// Thread: engine.
final class ServerState {
  private ServerState() {}

  /// Removes what has expired, checks the invariants, and returns the description.
  ///
  /// @param command the settings that it names are included
  static List<String> describe(ServerInternals node, String command) {
    node.engine.beginBatch();
    node.engine.housekeeping().expireAllDue();
    MemoryLimit limit = node.engine.housekeeping().memoryLimit();
    // How many keys each later command would evict depends on what else takes memory.
    while (limit.makeRoom() == MemoryLimit.Room.MORE_TO_DO) {}
    List<String> state = new ArrayList<>();
    for (int i = 0; i < node.engine.databases().count(); i++) {
      Keyspace keyspace = node.engine.databases().get(i);
      checkInvariants(keyspace);
      checkInvariants(limit.evictionOf(keyspace));
      long[] deadlines = {0};
      keyspace.forEach(handle -> {
        checkInvariants(keyspace.object(handle));
        deadlines[0] += keyspace.expiry().deadlineMillis(handle);
      });
      assertThat(keyspace.isGuarded()).as("a snapshot still holds the keyspace").isFalse();
      state.add(keyspace.size() + " keys, deadlines " + deadlines[0]);
      state.add(limit.evictionOf(keyspace).getClass().getSimpleName());
    }
    state.add(KeyspaceDigest.of(node.engine.databases()));
    state.add(node.engine.databases().libraries().toString());
    state.add(limit.policy() + " " + limit.settings() + " " + limit.maxBytes());
    state.add("AOF " + node.log.isKept() + ", loading " + node.isLoading());
    for (String word : command.split(" ", -1)) {
      Setting<?> setting = node.config.find(word);
      if (setting != null) {
        state.add(word + " " + setting.text());
      }
    }
    return state;
  }

  private static void checkInvariants(Object structure) {
    switch (structure) {
      case Keyspace keyspace -> keyspace.checkInvariants();
      case ExactLru policy -> policy.checkInvariants();
      case SampledLru policy -> policy.checkInvariants();
      case SampledLfu policy -> policy.checkInvariants();
      case SortedSetValue value -> value.checkInvariants();
      case StreamValue value -> value.checkInvariants();
      case null, default -> {}
    }
  }
}
