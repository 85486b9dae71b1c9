package dev.rediscover.server.plugin;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.command.KeyFlag;
import dev.rediscover.command.KeyVisitor;
import dev.rediscover.connection.Client;
import dev.rediscover.engine.admission.MemoryBudget;
import dev.rediscover.eviction.MemoryLimit;
import dev.rediscover.persistence.ReplaySession;
import dev.rediscover.plugin.CommandContext;
import dev.rediscover.plugin.CommandException;
import dev.rediscover.plugin.DataType;
import dev.rediscover.plugin.KeyHandle;
import dev.rediscover.resp.RespError;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.store.Keyspace;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// One execution of a plugin's command, as the plugin sees it. All declared keys are opened before
/// the plugin runs.
///
/// Thread: engine.
@NullMarked
final class PluginCall implements CommandContext {
  private static final long SMALL_BYTES = 64 << 10;

  /// Saving or loading a value takes its fields and their compressed form besides the value.
  private static final int VALUE_COPIES = 3;

  private final Call call;
  private final MemoryBudget budget;
  private final Map<Slice, OpenKey> byName = new LinkedHashMap<>();
  private final Map<Integer, OpenKey> byIndex = new HashMap<>();
  private boolean isClosed;

  /// @param types those of the command's plugin
  PluginCall(Call call, NodeContext node, Map<String, DataType<Object>> types) {
    this.call = call;
    this.budget = node.engine().budget();
    long clientLimit = isReplay() ? Long.MAX_VALUE : node.config().clients.protoMaxBulkLen.get();
    long limit = Math.min(clientLimit, Keyspace.STRING_BYTES_MAX);
    KeyVisitor open =
        (index, flags) -> {
          OpenKey key =
              byName.computeIfAbsent(
                  call.word(index).copy(),
                  name -> new OpenKey(call.keyspace(), name, types, limit));
          byIndex.put(index, key);
          if (flags.contains(KeyFlag.UPDATE)) {
            key.makeWritable();
          } else {
            call.countRead(key.name(), key.exists());
          }
        };
    call.command().keys().forEach(call.words(), open);
  }

  /// Whether another node, or this one before a restart, has already accepted the command.
  private boolean isReplay() {
    return call.session() instanceof ReplaySession
        || (call.session() instanceof Client client && client.peer() != Client.Peer.USER);
  }

  /// Ends the plugin's access, and returns the keys.
  Collection<OpenKey> close() {
    isClosed = true;
    byName.values().forEach(OpenKey::close);
    return byName.values();
  }

  @Override
  public int count() {
    requireOpen();
    return call.count();
  }

  private void requireOpen() {
    if (isClosed) {
      throw new IllegalStateException("the command has ended");
    }
  }

  private int checked(int index) {
    return Objects.checkIndex(index, count());
  }

  @Override
  public byte[] bytes(int index) {
    return call.word(checked(index)).toBytes();
  }

  @Override
  public String text(int index) {
    return new String(bytes(index), StandardCharsets.UTF_8);
  }

  @Override
  public long integer(int index) {
    return parse(() -> call.integer(checked(index)));
  }

  @Override
  public double real(int index) {
    return parse(() -> call.real(checked(index)));
  }

  private static <T> T parse(Supplier<T> parser) {
    try {
      return parser.get();
    } catch (RespError invalid) {
      throw new CommandException(String.valueOf(invalid.getMessage()));
    }
  }

  @Override
  public KeyHandle key(int index) {
    OpenKey key = byIndex.get(checked(index));
    if (key == null) {
      throw new IllegalArgumentException("argument " + index + " is not declared as a key");
    }
    return key;
  }

  @Override
  public void requireMemory(long bytes) {
    requireOpen();
    if (bytes <= SMALL_BYTES || isReplay()) {
      return;
    }
    long free = budget.ceiling().bytes() - budget.ceiling().usedBytes();
    if (bytes > free / VALUE_COPIES || !budget.canAllocate(bytes)) {
      throw new CommandException(MemoryLimit.OUT_OF_MEMORY);
    }
  }
}
