package dev.rediscover.engine;

import dev.rediscover.sharding.SlotSet;
import dev.rediscover.store.Keyspace;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// The keys of exported slots and failed imports that still wait to be deleted. No client can see
/// them, so they are deleted before a key is evicted or a write is refused, under any policy.
///
/// Thread: engine.
@NullMarked
public final class AbandonedKeys implements ImportEviction.Abandoned {
  private static final int BATCH_KEYS = 500;

  private final Keyspaces keyspaces;
  private final Supplier<SlotSet> slots;

  private AbandonedKeys(Keyspaces keyspaces, Supplier<SlotSet> slots) {
    this.keyspaces = keyspaces;
    this.slots = slots;
  }

  /// Lets an engine that needs memory delete the keys of the supplied slots.
  public static void register(Engine engine, Supplier<SlotSet> slots) {
    AbandonedKeys keys = new AbandonedKeys(engine.keyspaces(), slots);
    engine.housekeeping().importEviction().setAbandoned(keys);
  }

  @Override
  public boolean deleteSome() {
    SlotSet abandoned = slots.get();
    return !abandoned.isEmpty() && keyspaces.remove(abandoned, BATCH_KEYS) > 0;
  }

  @Override
  public long bytes(long wanted) {
    SlotSet abandoned = slots.get();
    if (abandoned.isEmpty()) {
      return 0;
    }
    Keyspace keyspace = keyspaces.databases().get(0);
    SlotIndex index = SlotIndex.of(keyspace);
    long[] sum = new long[1];
    abandoned.forEach(slot -> {
      for (int each = index.first(slot);
          each != Keyspace.NONE && sum[0] < wanted;
          each = index.next(each)) {
        sum[0] += keyspace.usedBytes(each);
      }
    });
    return sum[0];
  }
}
