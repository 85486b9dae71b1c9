package dev.rediscover.engine;

import dev.rediscover.eviction.Candidates;
import dev.rediscover.eviction.EvictionPolicy;
import dev.rediscover.eviction.MemoryLimit;
import dev.rediscover.eviction.MemoryLimit.Room;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.KeyspaceListener.Removal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Enforces `maxmemory` while a cluster node holds keys of slots that it does not own. Only the
/// source may evict those, so this class samples the node's own keys and evicts the one that the
/// policy ranks highest. At other times it leaves the choice to the policy.
/// [Abandoned] keys always go first.
///
/// Thread: engine.
@NullMarked
final class ImportEviction {
  /// Keys that no client can see and that wait to be deleted.
  interface Abandoned {
    /// Deletes a batch, and returns whether there were any.
    boolean deleteSome();

    /// Returns their memory, but counts no further once it has reached `wanted`.
    long bytes(long wanted);
  }

  /// The random draws for one victim. If all of them hit hidden keys, there is no room.
  private static final int MAX_DRAWS = 4096;

  /// The draws after which a call returns, so that clients are served in between.
  private static final int DRAWS_PER_CALL = 2500;

  private record Tenant(Keyspace keyspace, Candidates all, Candidates withDeadline) {}

  private final MemoryLimit limit;
  private final LongSupplier usedBytes;
  private final RandomGenerator random;
  private final List<Tenant> tenants = new ArrayList<>();
  private @Nullable Abandoned abandoned;
  private int draws;

  ImportEviction(MemoryLimit limit, LongSupplier usedBytes, RandomGenerator random) {
    this.limit = limit;
    this.usedBytes = usedBytes;
    this.random = random;
  }

  /// Adds a keyspace that has a [SlotIndex].
  void add(Keyspace keyspace, Candidates withDeadline) {
    tenants.add(new Tenant(keyspace, Candidates.all(keyspace), withDeadline));
  }

  void setAbandoned(Abandoned keys) {
    abandoned = keys;
  }

  /// See [Abandoned#bytes(long)].
  long abandonedBytes(long wanted) {
    return abandoned == null ? 0 : abandoned.bytes(wanted);
  }

  /// As [MemoryLimit#makeRoom()], for a limit other than 0.
  Room makeRoom() {
    if (abandoned != null && abandoned.deleteSome()) {
      return usedBytes.getAsLong() > limit.maxBytes() ? Room.MORE_TO_DO : Room.ENOUGH;
    }
    if (limit.policy() == EvictionPolicy.NOEVICTION || !hasHiddenSlots()) {
      return limit.makeRoom();
    }
    draws = 0;
    while (usedBytes.getAsLong() > limit.maxBytes()) {
      if (draws >= DRAWS_PER_CALL) {
        return Room.MORE_TO_DO;
      } else if (tenants.stream().noneMatch(this::evictOne)) {
        return Room.NONE;
      }
    }
    return Room.ENOUGH;
  }

  private boolean hasHiddenSlots() {
    for (int i = 0; i < tenants.size(); i++) {
      Keyspace keyspace = tenants.get(i).keyspace;
      if (keyspace.size() > 0 && !SlotIndex.of(keyspace).hidden().isEmpty()) {
        return true;
      }
    }
    return false;
  }

  private boolean evictOne(Tenant tenant) {
    Keyspace keyspace = tenant.keyspace;
    Candidates candidates = limit.policy().isVolatile() ? tenant.withDeadline : tenant.all;
    int victim = Keyspace.NONE;
    long highestRank = 0;
    int samples = candidates.size() == 0 ? 0 : limit.settings().samples();
    for (int end = draws + MAX_DRAWS; samples > 0 && draws < end; draws++) {
      int handle = candidates.random(random);
      if (!keyspace.index().hides(handle)) {
        samples--;
        long rank = limit.evictionOf(keyspace).rank(handle);
        if (victim == Keyspace.NONE || rank > highestRank) {
          victim = handle;
          highestRank = rank;
        }
      }
    }
    if (victim == Keyspace.NONE) {
      return false;
    }
    keyspace.remove(victim, keyspace.expiry().isDead(victim) ? Removal.EXPIRED : Removal.EVICTED);
    return true;
  }
}
