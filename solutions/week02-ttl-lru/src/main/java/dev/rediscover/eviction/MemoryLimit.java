package dev.rediscover.eviction;

import dev.rediscover.store.Keyspace;
import dev.rediscover.store.KeyspaceListener.Removal;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/// Exercise 2.5: `maxmemory`, one memory limit for all databases.
///
/// Your code can use these inherited members:
///
/// - `usedBytes.getAsLong()`, the memory in use, and `maxBytes`, the limit
/// - `evictions[i]`, the policy of database `i`, with `victim()` and `rank(handle)`
/// - `tenants.get(i).keyspace()`, the keyspace of database `i`
/// - `turn`, the database to ask first, and `evicted`, the number of live keys evicted so far
public final class MemoryLimit extends MemoryLimitBase {
  /// Exercise 2.5: removes the victim with the highest rank of all databases, and returns whether
  /// there was one. A database without a victim offers [Keyspace#NONE]. The reason for the removal
  /// is [Removal#EXPIRED] if the victim has expired, and otherwise [Removal#EVICTED].
  private boolean evictOne() {
    // exercise 2.5 begin: remove the best victim, if any
    Keyspace loser = null;
    int victim = Keyspace.NONE;
    long highest = 0;
    for (int i = 0; i < evictions.length; i++) {
      int index = (turn + i) % evictions.length;
      Keyspace keyspace = tenants.get(index).keyspace();
      int handle = keyspace.size() == 0 ? Keyspace.NONE : evictions[index].victim();
      if (handle == Keyspace.NONE) {
        continue;
      }
      long rank = evictions[index].rank(handle);
      if (loser == null || rank > highest) {
        loser = keyspace;
        victim = handle;
        highest = rank;
      }
    }
    if (loser == null) {
      return false;
    }
    turn = (turn + 1) % evictions.length;
    boolean dead = loser.expiry().isDead(victim);
    loser.remove(victim, dead ? Removal.EXPIRED : Removal.EVICTED);
    evicted += dead ? 0 : 1;
    return true;
    // exercise 2.5 end
  }

  /// Exercise 2.5: evicts until usage is at or below the limit, but at most [#EVICTIONS_A_CALL]
  /// records. A limit of 0 means no limit.
  public Room makeRoom() {
    // exercise 2.5 begin: evict until there is room
    if (maxBytes == 0 || usedBytes.getAsLong() <= maxBytes) {
      return Room.ENOUGH;
    }
    for (int i = 0; i < EVICTIONS_A_CALL; i++) {
      if (!evictOne()) {
        return Room.NONE;
      }
      if (usedBytes.getAsLong() <= maxBytes) {
        return Room.ENOUGH;
      }
    }
    return Room.MORE_TO_DO;
    // exercise 2.5 end
  }

  /// Whether a command that needs memory may run.
  public enum Room {
    /// It may run.
    ENOUGH,
    /// It may run, but usage is still above the limit, so the caller should ask again soon.
    MORE_TO_DO,
    /// It must be rejected, because no victim is left.
    NONE
  }

  public MemoryLimit(LongSupplier usedBytes, LongSupplier nowMillis, RandomGenerator random) {
    this.usedBytes = usedBytes;
    this.nowMillis = nowMillis;
    this.random = random;
  }
}
