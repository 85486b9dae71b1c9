package dev.rediscover.sharding;

import java.util.stream.IntStream;

/// Who owns each slot, as one node sees it, and which slots are on their way to it or from it.
///
/// Other nodes may see it differently for a while. Who is right is for the cluster to find out, not for this
/// table: it holds the result.
///
/// Thread: engine.
public final class SlotTable {
  private final SlotOwner[] owners = new SlotOwner[Slots.COUNT];
  private final SlotOwner[] importing = new SlotOwner[Slots.COUNT];
  private final SlotOwner[] migrating = new SlotOwner[Slots.COUNT];

  /// What waits on slots that are about to have another owner.
  private final SlotSet readsWait = new SlotSet();

  private final SlotSet writesWait = new SlotSet();

  /// A bit for each slot, see [#isSettled(int)].
  private final long[] settled = new long[Slots.COUNT / Long.SIZE];

  private String self = "";
  private String primary = "";
  private boolean isServing;
  private long version;

  /// The id of the node whose table this is.
  public String self() {
    return self;
  }

  public void self(String id) {
    self = id;
    for (int slot = 0; slot < Slots.COUNT; slot++) {
      changed(slot);
    }
  }

  /// The id of the node that this one is a copy of, or "".
  public String primary() {
    return primary;
  }

  public void primary(String id) {
    if (!primary.equals(id)) {
      primary = id;
      version++;
    }
  }

  /// Whether the cluster serves clients at all: if not, every command on keys is refused.
  public boolean isServing() {
    return isServing;
  }

  public void serving(boolean yes) {
    isServing = yes;
    version++;
  }

  /// Grows with every change. Whoever has seen this number has missed nothing.
  public long version() {
    return version;
  }

  private void changed(int slot) {
    boolean isOnItsWay = migrating[slot] != null || importing[slot] != null || writesWait.has(slot);
    boolean yes = isMine(slot) && !isOnItsWay;
    long bit = 1L << slot;
    settled[slot / Long.SIZE] = settled[slot / Long.SIZE] & ~bit | (yes ? bit : 0);
    version++;
  }

  /// Whether this node owns a slot, and it is on no way: then there is nobody to send a client to.
  public boolean isSettled(int slot) {
    return (settled[slot / Long.SIZE] & 1L << slot) != 0;
  }

  /// The node that owns a slot, or null.
  public SlotOwner owner(int slot) {
    return owners[slot];
  }

  /// Gives a slot to a node; null for nobody.
  public void owner(int slot, SlotOwner owner) {
    owners[slot] = owner;
    changed(slot);
  }

  /// Whether this node owns a slot.
  public boolean isMine(int slot) {
    return owners[slot] != null && owners[slot].id().equals(self);
  }

  /// Whether this node has a copy of a slot: it is a replica of the owner.
  public boolean isCopy(int slot) {
    return owners[slot] != null && owners[slot].id().equals(primary);
  }

  /// The node that a slot of ours is on its way to, or null.
  public SlotOwner migratingTo(int slot) {
    return migrating[slot];
  }

  public void migrateTo(int slot, SlotOwner target) {
    migrating[slot] = target;
    changed(slot);
  }

  /// The node that a slot comes from, or null.
  public SlotOwner importingFrom(int slot) {
    return importing[slot];
  }

  public void importFrom(int slot, SlotOwner source) {
    importing[slot] = source;
    changed(slot);
  }

  /// Lets commands on a slot wait, or no longer: it moves to another node at once, which is about to take over.
  ///
  /// @param reads only if writes do as well
  public void hold(int slot, boolean writes, boolean reads) {
    set(writesWait, slot, writes);
    set(readsWait, slot, reads);
    changed(slot);
  }

  private static void set(SlotSet set, int slot, boolean yes) {
    if (yes) {
      set.add(slot);
    } else {
      set.remove(slot);
    }
  }

  /// Whether a command on a slot has to wait.
  public boolean waits(int slot, boolean isWrite) {
    return (isWrite ? writesWait : readsWait).has(slot);
  }

  @Override
  public String toString() {
    var mine = new SlotSet();
    IntStream.range(0, Slots.COUNT).filter(this::isMine).forEach(mine::add);
    return "SlotTable[self=" + self + ", serving=" + isServing + ", slots=" + mine + "]";
  }
}
