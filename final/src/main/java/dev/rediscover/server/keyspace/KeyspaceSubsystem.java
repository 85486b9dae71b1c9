package dev.rediscover.server.keyspace;

import dev.rediscover.collection.CompactLimits;
import dev.rediscover.command.CommandTable;
import dev.rediscover.config.Config;
import dev.rediscover.connection.gate.PermissionGate;
import dev.rediscover.engine.Engine;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.server.core.ServerCore;
import dev.rediscover.server.core.Subsystem;
import dev.rediscover.server.info.Info;
import dev.rediscover.storage.EngineLoop;
import dev.rediscover.types.bitmap.BitmapCommands;
import dev.rediscover.types.geo.GeoCommands;
import dev.rediscover.types.hyperloglog.HyperLogLogCommands;
import dev.rediscover.types.registry.BuiltInTypes;
import dev.rediscover.types.sort.SortCommands;
import dev.rediscover.types.string.MultiSetExCommand;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/// The data types and their commands, and the settings for expiration, eviction and encodings.
///
/// Thread: engine.
@NullMarked
public final class KeyspaceSubsystem implements Subsystem {
  private final Config config;
  private final Engine engine;
  private final CompactLimits limits;
  private final PermissionGate permissions;
  private final EngineLoop loop;
  private final boolean sharesHeap;
  private boolean isReleasing;

  /// Connects the engine to the settings and to the memory ceiling.
  public KeyspaceSubsystem(ServerCore core) {
    NodeContext context = core.context();
    this.config = context.config();
    this.engine = context.engine();
    this.limits = core.compactLimits();
    this.permissions = core.gates().permissions();
    this.loop = context.loop();
    this.sharesHeap = config.hasSeveralEngines();
    EngineSettings.connect(config, engine);
    CompactSettings.connect(config, limits);
    MemoryWiring.connect(context, core.io().clients(), core.loop(), core.environment().ceiling());
  }

  @Override
  public void addCommands(CommandTable table) {
    CoreCommands.addTo(engine, config);
    MultiSetExCommand.addTo(table);
    BitmapCommands.addTo(table, handler -> StringGrowthLimit.apply(handler, config));
    BuiltInTypes.ALL.forEach(type -> type.addCommands(table, limits));
    HyperLogLogCommands.addTo(table, limits, engine.failStop()::guardAllocations);
    GeoCommands.addTo(table, limits);
    SortCommands.addTo(table, limits, permissions::mayReadAnyKey);
  }

  @Override
  public void addInfo(Info info) {
    info.add("Keyspace", new KeyspaceSection(engine.databases()));
  }

  @Override
  public void open() throws IOException {
    RenameDirectives.apply(config, engine.table(), engine.renames());
  }

  /// Updates what COMMAND shows, after a plugin has changed the command table.
  public void commandsChanged() {
    RenameDirectives.hideDisabledCommands(config, engine.table(), engine.renames());
  }

  @Override
  public void cron(long nowMillis) {
    engine.cron();
  }

  /// Another shard cannot free this one's deleted values when it needs their memory, so they are
  /// freed in every iteration instead of on the timer.
  @Override
  public void beforeSleep() {
    if (sharesHeap && !isReleasing) {
      scheduleRelease();
    }
  }

  private void scheduleRelease() {
    isReleasing = engine.keyspaces().canRelease();
    if (isReleasing) {
      loop.nextTurn(this::releaseSlice);
    }
  }

  private void releaseSlice() {
    engine.budget().releaseSlice();
    scheduleRelease();
  }

  @Override
  public void resetStatistics() {
    engine.resetStatistics();
  }
}
