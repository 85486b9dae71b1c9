package dev.rediscover.types.string;

import static dev.rediscover.command.CommandFlag.DENYOOM;
import static dev.rediscover.command.CommandFlag.WRITE;

import dev.rediscover.command.Call;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.KeyFlag;
import dev.rediscover.command.KeySpec;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.command.traits.EventRule;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.StoreException;
import dev.rediscover.types.Arguments;
import java.util.EnumSet;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// `MSETEX numkeys key value ... [NX | XX] [EX s | PX ms | EXAT s | PXAT ms | KEEPTTL]`.
///
/// Thread: engine.
@NullMarked
public final class MultiSetExCommand {
  private static final int FIRST_KEY = 2;
  private static final String INVALID_COUNT = "ERR invalid numkeys value";

  private MultiSetExCommand() {}

  /// Adds the command.
  public static void addTo(CommandTable table) {
    var pairs =
        new KeySpec.Part(
            new KeySpec.Begin.At(1),
            new KeySpec.Extent.Counted(0, 1, 2),
            EnumSet.of(KeyFlag.OW, KeyFlag.UPDATE),
            "");
    KeySpec keys = new KeySpec(List.of(pairs), null, 0);
    new CommandRows(table, CommandGroup.STRING)
        .add("MSETEX", -4, keys, MultiSetExCommand::run, WRITE, DENYOOM)
        .doc("8.4.0", "O(N) for N keys", "Sets several strings with a common TTL atomically.")
        .tips("request_policy:multi_shard", "response_policy:all_succeeded")
        .syntax(
            "numkeys=integer data={key value} ... [condition=(NX | XX)]"
                + " [expiration=(seconds=EX integer | milliseconds=PX integer"
                + " | unix-time-seconds=EXAT unix-time | unix-time-milliseconds=PXAT unix-time"
                + " | KEEPTTL)]")
        .emits("set")
        .emitsBy(EventRule.THEN_EXPIRE);
  }

  private static void run(Call call, RespWriter reply) {
    int end = endOfPairs(call);
    var ttl = new StringTtlOptions(call);
    boolean ifAbsent = false;
    boolean ifPresent = false;
    for (int i = end; i < call.count(); ) {
      if (call.is(i, "NX") && !ifPresent) {
        ifAbsent = true;
        i++;
      } else if (call.is(i, "XX") && !ifAbsent) {
        ifPresent = true;
        i++;
      } else {
        i = ttl.parse(i);
      }
    }
    ttl.validate();
    for (int i = FIRST_KEY; i < end; i += 2) {
      if (call.word(i + 1).length() > Keyspace.STRING_BYTES_MAX) {
        throw StoreException.tooLong();
      }
      if ((ifAbsent || ifPresent) && call.keyspace().exists(call.word(i)) != ifPresent) {
        reply.integer(0);
        return;
      }
    }
    for (int i = FIRST_KEY; i < end; i += 2) {
      ttl.store(call.word(i), call.word(i + 1));
    }
    reply.integer(1);
  }

  private static int endOfPairs(Call call) {
    long count = Arguments.inRange(call, 1, 1, Integer.MAX_VALUE, INVALID_COUNT);
    if (FIRST_KEY + 2 * count > call.count()) {
      throw new RespError("ERR wrong number of key-value pairs");
    }
    return FIRST_KEY + 2 * (int) count;
  }
}
