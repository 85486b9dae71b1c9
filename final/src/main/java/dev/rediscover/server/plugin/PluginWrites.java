package dev.rediscover.server.plugin;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.engine.admission.MemoryBudget;
import dev.rediscover.rdb.DumpPayload;
import dev.rediscover.rdb.ModuleValue;
import dev.rediscover.resp.RespError;
import dev.rediscover.store.Expiry;
import dev.rediscover.store.Keyspace;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MarkerFactory;

/// Commits the changes of a plugin's command, and chooses how they reach the AOF, the replicas and
/// the Raft log.
///
/// | The command | is logged as |
/// |---|---|
/// | succeeded, is deterministic and leaves a plugin's value in a changed key | itself |
/// | succeeded otherwise | SET, RESTORE or DEL for each changed key |
/// | failed | RESTORE for each value that it may have modified in place |
///
/// So no log contains a command that failed, or one of a plugin that has no data type.
///
/// Thread: engine.
@NullMarked
record PluginWrites(DumpPayload payloads, MemoryBudget budget) {
  private static final Logger LOG = LoggerFactory.getLogger(PluginWrites.class);

  /// Commits a command that has succeeded.
  ///
  /// @throws RespError if a value must be logged but cannot be saved; nothing is committed then
  void commit(Call call, Collection<OpenKey> keys, boolean isDeterministic) {
    List<OpenKey> changed = keys.stream().filter(OpenKey::isChanged).toList();
    List<ModuleValue> values =
        changed.stream().map(OpenKey::pluginValue).filter(Objects::nonNull).toList();
    values.forEach(ModuleValue::measure);
    boolean logsValues = call.isLogged() && (!isDeterministic || values.isEmpty());
    if (logsValues) {
      values.forEach(ModuleValue::prepare);
    }
    changed.forEach(key -> commit(call, key, logsValues));
  }

  /// Commits what a failed command has modified in place, because that cannot be undone.
  void salvage(Call call, Collection<OpenKey> keys) {
    for (OpenKey key : keys) {
      key.discardReplacement();
      ModuleValue value = key.pluginValue();
      if (key.isChanged() && value != null) {
        value.measure();
        if (call.isLogged() && !prepareIfLoadable(value)) {
          LOG.error(
              MarkerFactory.getMarker("USER_DATA"),
              "Deleting key {}: {} failed and left a value that its plugin cannot save and load",
              key.name(),
              call.command().name());
          key.discardValue();
        }
        commit(call, key, call.isLogged());
      }
    }
  }

  /// A value that cannot be loaded again would stop every replica and the next start.
  private static boolean prepareIfLoadable(ModuleValue value) {
    try {
      value.copy();
      value.prepare();
      return true;
    } catch (RespError failure) {
      if (PluginGuard.isOutOfMemory(failure)) {
        // The value may be intact. The engine stops, as it does when any write runs out of memory.
        throw new OutOfMemoryError(failure.getMessage());
      }
      return false;
    }
  }

  private void commit(Call call, OpenKey key, boolean logsValue) {
    key.commit();
    call.changed(1);
    budget.noteStored(key.growth(), key.bytes());
    if (logsValue) {
      logValue(call, key);
    }
  }

  private void logValue(Call call, OpenKey key) {
    if (key.handle() == Keyspace.NONE) {
      call.effect("DEL", key.name());
      return;
    }
    boolean expires = key.deadlineMillis() != Expiry.NO_DEADLINE;
    Slice deadline = call.number(expires ? key.deadlineMillis() : 0);
    if (key.pluginValue() != null) {
      Slice payload = Slice.of(payloads.of(call.keyspace(), key.handle(), true));
      call.effect(
          "RESTORE", key.name(), deadline, payload, Slice.of("REPLACE"), Slice.of("ABSTTL"));
      return;
    }
    Slice string = call.keyspace().string(key.handle(), new Slice());
    if (expires) {
      call.effect("SET", key.name(), string, Slice.of("PXAT"), deadline);
    } else {
      call.effect("SET", key.name(), string);
    }
  }
}
