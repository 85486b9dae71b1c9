package dev.rediscover.server.keyspace;

import dev.rediscover.config.Config;
import dev.rediscover.engine.Engine;
import dev.rediscover.eviction.EvictionPolicy;
import dev.rediscover.eviction.EvictionSettings;
import dev.rediscover.eviction.MemoryLimit;
import dev.rediscover.expiry.ExpiryTuning;

/// Lets the engine follow the settings, now and whenever they change.
final class EngineSettings {
  /// More make no better choice, only a slower one.
  private static final int SAMPLES_MAX = 64;

  private final Config config;
  private final Engine engine;

  private EngineSettings(Config config, Engine engine) {
    this.config = config;
    this.engine = engine;
  }

  static void connect(Config config, Engine engine) {
    EngineSettings it = new EngineSettings(config, engine);
    config.memory.maxmemory.whenSet(
        _ -> engine.housekeeping().memoryLimit().setMaxBytes(config.memory.maxBytes()));
    config.memory.maxmemoryPolicy.whenSet(policy -> it.updateEviction());
    config.memory.maxmemorySamples.whenSet(samples -> it.updateEviction());
    config.memory.lfuLogFactor.whenSet(factor -> it.updateEviction());
    config.memory.lfuDecayTime.whenSet(minutes -> it.updateEviction());
    config.memory.activeExpireEffort.whenSet(effort -> it.updateExpiry());
    config.general.hz.whenSet(hz -> it.updateExpiry());
  }

  /// Applies all eviction settings together. The calls for the other settings of the same CONFIG
  /// SET, and for its rollback, find nothing to do and so cannot fail.
  private void updateEviction() {
    EvictionPolicy policy = config.memory.maxmemoryPolicy.get();
    int samples = (int) Math.min(config.memory.maxmemorySamples.get(), SAMPLES_MAX);
    int logFactor = config.memory.lfuLogFactor.get().intValue();
    int decayMinutes = config.memory.lfuDecayTime.get().intValue();
    MemoryLimit limit = engine.housekeeping().memoryLimit();
    EvictionSettings old = limit.settings();
    if (policy == limit.policy()
        && old.exactLru()
        && samples == old.samples()
        && logFactor == old.lfuLogFactor()
        && decayMinutes == old.lfuDecayMinutes()) {
      return;
    }
    try {
      engine.memory().releaseSpare();
      engine
          .housekeeping()
          .useEviction(policy, new EvictionSettings(samples, true, logFactor, decayMinutes));
    } catch (OutOfMemoryError full) {
      throw new IllegalArgumentException("not enough memory to change the eviction policy", full);
    } catch (RuntimeException | AssertionError bug) {
      engine.failStop().stop(bug);
      throw bug;
    }
  }

  private void updateExpiry() {
    engine
        .housekeeping()
        .expiryCycle()
        .tune(
            ExpiryTuning.of(
                config.memory.activeExpireEffort.get().intValue(),
                config.general.hz.get().intValue()));
  }
}
