package dev.rediscover.cluster;

/// Decides whose claim on a slot wins: the one with the higher config epoch. So an owner that comes back with an
/// old map gets nothing back.
final class Claims {
  private final ClusterMap map;
  private final Courier courier;
  private final Roles roles;
  private final MembershipEffects effects;

  Claims(ClusterMap map, Courier courier, Roles roles, MembershipEffects effects) {
    this.map = map;
    this.courier = courier;
    this.roles = roles;
    this.effects = effects;
  }

  /// Exercise 6.6: whether a claim with this configEpoch takes a slot: the slot is unclaimed, or
  /// its owner's configEpoch is strictly lower.
  boolean wins(long configEpoch, int slot) {
    throw new UnsupportedOperationException(
        "exercise 6.6: return whether this claim takes the slot");
  }

  /// Two primaries have the same epoch. The one with the smaller id takes a new one, so they differ from now on.
  void resolve(ClusterNode other, long configEpoch) {
    ClusterNode myself = map.myself;
    if (other.isPrimary()
        && myself.isPrimary()
        && configEpoch == myself.configEpoch
        && myself.id.compareTo(other.id) < 0) {
      map.currentEpoch++;
      myself.configEpoch = map.currentEpoch;
      courier.mapChanged();
    }
  }
}
