package dev.rediscover.types.set;

import static dev.rediscover.command.CommandFlag.DENYOOM;
import static dev.rediscover.command.CommandFlag.MOVABLEKEYS;
import static dev.rediscover.command.CommandFlag.READONLY;
import static dev.rediscover.command.CommandFlag.WRITE;
import static dev.rediscover.command.KeyFlag.ACCESS;
import static dev.rediscover.command.KeyFlag.OW;
import static dev.rediscover.command.KeyFlag.RO;
import static dev.rediscover.command.KeyFlag.UPDATE;
import static dev.rediscover.command.KeySpec.ALL;
import static dev.rediscover.command.KeySpec.at;
import static dev.rediscover.command.KeySpec.counted;
import static dev.rediscover.command.KeySpec.range;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.CompactLimits;
import dev.rediscover.collection.ScoreAlgebra;
import dev.rediscover.collection.SetAlgebra;
import dev.rediscover.collection.SetValue;
import dev.rediscover.command.Call;
import dev.rediscover.command.KeySpec;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.command.traits.CostModel;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.types.Arguments;
import dev.rediscover.types.Gathered;
import dev.rediscover.types.Holder;
import dev.rediscover.types.KeyCount;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The commands that make one set of several.
///
/// Thread: engine.
final class SetAlgebraCommands {
  private static final KeySpec READ = ALL.with(RO, ACCESS);
  private static final KeySpec SOURCES = range(2, -1, 1).with(RO, ACCESS);
  private static final KeySpec STORE = at(1).with(OW, UPDATE).and(SOURCES);

  /// What is done with several sets.
  @FunctionalInterface
  private interface Operation {
    void run(SetAlgebra algebra, List<SetValue> sets, Consumer<Slice> visitor);
  }

  private static final Operation DIFF = SetAlgebra::subtract;
  private static final Operation INTER = SetAlgebra::intersect;
  private static final Operation UNION =
      (algebra, sets, visitor) -> algebra.unite(sets, visitor).release(Integer.MAX_VALUE);

  private final CompactLimits limits;

  private SetAlgebraCommands(CompactLimits limits) {
    this.limits = limits;
  }

  static void addTo(CommandRows rows, CompactLimits limits) {
    SetAlgebraCommands sets = new SetAlgebraCommands(limits);
    String all = "O(N) for N members in all sets";
    String smallest = "O(N * M), where N is the size of the smallest set and M the number of sets";
    // formatter:off
    rows.add("SDIFF", -2, READ, (call, reply) -> sets.show(call, reply, DIFF), READONLY)
        .doc("1.0.0", all, "Returns the first set minus the others.")
        .tips("nondeterministic_output_order").syntax("key ...");
    rows.add("SDIFFSTORE", -3, STORE, (call, reply) -> sets.store(call, reply, DIFF),
             WRITE, DENYOOM)
        .doc("1.0.0", all, "Stores the first set minus the others.")
        .syntax("destination=key key=key2 ...").traits(Trait.STORES_RESULT).costs(CostModel.SDIFF);
    rows.add("SINTER", -2, READ, (call, reply) -> sets.show(call, reply, INTER), READONLY)
        .doc("1.0.0", smallest, "Returns the intersection of sets.")
        .tips("nondeterministic_output_order").syntax("key ...");
    rows.add("SINTERCARD", -3, counted(1).with(RO, ACCESS), sets::sInterCard,
             READONLY, MOVABLEKEYS)
        .doc("7.0.0", smallest, "Counts the members in the intersection of sets.")
        .syntax("numkeys=integer key ... [LIMIT integer]");
    rows.add("SINTERSTORE", -3, STORE, (call, reply) -> sets.store(call, reply, INTER),
             WRITE, DENYOOM)
        .doc("1.0.0", smallest, "Stores the intersection of sets.")
        .syntax("destination=key key=key2 ...").traits(Trait.STORES_RESULT).costs(CostModel.SINTER);
    rows.add("SUNION", -2, READ, (call, reply) -> sets.show(call, reply, UNION), READONLY)
        .doc("1.0.0", all, "Returns the union of sets.")
        .tips("nondeterministic_output_order").syntax("key ...");
    rows.add("SUNIONSTORE", -3, STORE, sets::sUnionStore,
             WRITE, DENYOOM)
        .doc("1.0.0", all, "Stores the union of sets.").syntax("destination=key key=key2 ...")
        .traits(Trait.STORES_RESULT).costs(CostModel.SUNION);
    // formatter:on
  }

  private SetAlgebra algebra(Call call) {
    return new SetAlgebra(limits, call.keyspace());
  }

  private static List<SetValue> sets(Call call, int from, int to) {
    List<SetValue> sets = new ArrayList<>();
    for (int i = from; i < to; i++) {
      sets.add(Holder.toRead(call, call.word(i), SetValue.class).value());
    }
    return sets;
  }

  private void show(Call call, RespWriter reply, Operation operation) {
    Gathered members = new Gathered();
    operation.run(algebra(call), sets(call, 1, call.count()), members::add);
    reply.set(members.count());
    members.write(reply);
  }

  private void store(Call call, RespWriter reply, Operation operation) {
    SetValue result = new SetValue();
    operation.run(
        algebra(call),
        sets(call, 2, call.count()),
        member -> result.add(member, true, limits, call.keyspace()));
    store(call, reply, result);
  }

  private void sUnionStore(Call call, RespWriter reply) {
    store(call, reply, algebra(call).unite(sets(call, 2, call.count()), _ -> {}));
  }

  private static void store(Call call, RespWriter reply, SetValue result) {
    Holder.replace(call, call.word(1), result);
    reply.integer(result.size());
  }

  /// SINTERCARD numkeys key [key …] [LIMIT limit].
  private void sInterCard(Call call, RespWriter reply) {
    KeyCount keys = KeyCount.of(call, 1);
    long limit = 0;
    for (int i = keys.behind(); i < call.count(); i += 2) {
      if (!call.is(i, "LIMIT") || i + 1 == call.count()) {
        throw RespError.syntax();
      }
      limit = Arguments.atLeast(call, i + 1, 0, "ERR LIMIT can't be negative");
    }
    List<SetValue> sets = sets(call, keys.first(), keys.behind());
    long[] count = {0};
    if (limit == 0) {
      algebra(call).intersect(sets, _ -> count[0]++);
    } else {
      List<ScoreAlgebra.Input> inputs = new ArrayList<>();
      sets.forEach(set -> inputs.add(new ScoreAlgebra.Input(set, 1)));
      count[0] = ScoreAlgebra.countCommon(inputs, limit);
    }
    reply.integer(count[0]);
  }
}
