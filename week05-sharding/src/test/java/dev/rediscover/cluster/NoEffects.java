package dev.rediscover.cluster;

import dev.rediscover.bytes.Slice;
import dev.rediscover.sharding.SlotSet;

/// The effects of a node without data or peers. A fixture overrides those that it observes.
class NoEffects implements MembershipEffects {
  @Override
  public void send(Link link, BusMessage message) {}

  @Override
  public void connect(Link link, String host, int port) {}

  @Override
  public void close(Link link) {}

  @Override
  public void save(String nodes) {}

  @Override
  public void follow(String host, int port) {}

  @Override
  public void lead() {}

  @Override
  public boolean follows() {
    return false;
  }

  @Override
  public void pauseWrites(long until) {}

  @Override
  public void resumeWrites() {}

  @Override
  public long offset() {
    return 0;
  }

  @Override
  public long dataAge() {
    return 0;
  }

  @Override
  public int keysIn(int slot) {
    return 0;
  }

  @Override
  public void deleteKeys(SlotSet slots) {}

  @Override
  public void published(boolean isSharded, Slice channel, Slice message) {}

  @Override
  public void note(String what) {}
}
