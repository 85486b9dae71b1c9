package dev.rediscover.engine;

import dev.rediscover.command.AclCategory;
import dev.rediscover.command.Command;
import dev.rediscover.command.CommandFlag;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.Handler;
import dev.rediscover.command.Rows;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The ASYNC option of FLUSHALL and FLUSHDB: an empty keyspace replaces the full one in constant
/// time, and the old keys are freed incrementally. This is lazy freeing in Redis.
///
/// Thread: engine.
@NullMarked
public final class AsyncFlush {
  private AsyncFlush() {}

  /// Wraps the two commands, which must be in the engine's table already.
  public static void addTo(Engine engine) {
    for (String name : List.of("FLUSHALL", "FLUSHDB")) {
      CommandTable.Row row = engine.table().find(name);
      Command command = row.command();
      Handler flush = row.handler();
      Handler wrapped =
          (call, reply) -> {
            engine.keyspaces().setLazyFree(call.count() == 2 && call.is(1, "ASYNC"));
            try {
              flush.run(call, reply);
            } finally {
              engine.keyspaces().setLazyFree(false);
            }
          };
      CommandFlag[] flags = command.flags().toArray(CommandFlag[]::new);
      new Rows(engine.table(), command.group())
          .add(name, command.arity(), command.keys(), wrapped, flags)
          .doc(command.since(), command.complexity(), command.summary())
          .tips(command.tips().toArray(String[]::new))
          .also(command.categories().toArray(AclCategory[]::new));
    }
  }
}
