package dev.rediscover.types.set;

import static dev.rediscover.command.CommandFlag.DENYOOM;
import static dev.rediscover.command.CommandFlag.FAST;
import static dev.rediscover.command.CommandFlag.READONLY;
import static dev.rediscover.command.CommandFlag.WRITE;
import static dev.rediscover.command.KeyFlag.ACCESS;
import static dev.rediscover.command.KeyFlag.DELETE;
import static dev.rediscover.command.KeyFlag.INSERT;
import static dev.rediscover.command.KeyFlag.RO;
import static dev.rediscover.command.KeyFlag.RW;
import static dev.rediscover.command.KeySpec.ONE;
import static dev.rediscover.command.KeySpec.at;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.CompactLimits;
import dev.rediscover.collection.Growth;
import dev.rediscover.collection.SetValue;
import dev.rediscover.command.Call;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.KeySpec;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.command.traits.CostModel;
import dev.rediscover.command.traits.EventRule;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.types.Holder;
import dev.rediscover.types.RandomCount;
import dev.rediscover.types.ScanReply;
import java.util.ArrayList;
import java.util.List;

/// The commands on sets (Redis' `t_set.c`). Those on several sets are in [SetAlgebraCommands].
///
/// Thread: engine.
public final class SetCommands {
  private static final KeySpec READ = ONE.with(RO, ACCESS);

  /// Members that one SREM of the log names at most.
  private static final int LOGGED_AT_ONCE = 1024;

  private final CompactLimits limits;

  private SetCommands(CompactLimits limits) {
    this.limits = limits;
  }

  /// Adds the rows.
  public static void addTo(CommandTable table, CompactLimits limits) {
    SetCommands set = new SetCommands(limits);
    CommandRows rows = new CommandRows(table, CommandGroup.SET);
    // formatter:off
    rows.add("SADD", -3, ONE.with(RW, INSERT), set::sAdd, WRITE, DENYOOM, FAST)
        .doc("1.0.0", "O(N) for N members", "Adds members to a set.").syntax("key member ...")
        .changed("2.4.0", "Accepts multiple members.").costs(CostModel.INSERT);
    rows.add("SCARD", 2, ONE.with(RO), SetCommands::sCard, READONLY, FAST)
        .doc("1.0.0", "O(1)", "Counts the members of a set.").syntax("key");
    rows.add("SISMEMBER", 3, ONE.with(RO), SetCommands::sIsMember, READONLY, FAST)
        .doc("1.0.0", "O(1)", "Checks whether a set contains a member.").syntax("key member");
    rows.add("SMEMBERS", 2, READ, SetCommands::sMembers, READONLY)
        .doc("1.0.0", "O(N) for N members", "Returns all members of a set.")
        .tips("nondeterministic_output_order").syntax("key");
    rows.add("SMISMEMBER", -3, ONE.with(RO, ACCESS), SetCommands::sMIsMember, READONLY, FAST)
        .doc("6.2.0", "O(N) for N members requested", "Checks set membership for several values.")
        .syntax("key member ...");
    rows.add("SMOVE", 4, at(1).with(RW, ACCESS, DELETE).and(at(2)).with(RW, INSERT),
             set::sMove, WRITE, FAST)
        .doc("1.0.0", "O(1)", "Moves a member from one set to another.")
        .syntax("source=key destination=key2 member").emitsBy(EventRule.SMOVE)
        .costs(CostModel.MOVE);
    rows.add("SPOP", -2, ONE.with(RW, ACCESS, DELETE), SetCommands::sPop, WRITE, FAST)
        .doc("1.0.0", "O(N) for N members requested",
             "Removes and returns random members of a set.")
        .tips("nondeterministic_output").syntax("key [count=integer @3.2.0]")
        .changed("3.2.0", "Accepts a count.").costs(CostModel.SPOP);
    rows.add("SRANDMEMBER", -2, READ, SetCommands::sRandMember, READONLY)
        .doc("1.0.0", "O(N) for N members requested", "Returns random members of a set.")
        .tips("nondeterministic_output").syntax("key [count=integer @2.6.0]")
        .changed("2.6.0", "Accepts a count.");
    rows.add("SREM", -3, ONE.with(RW, DELETE), SetCommands::sRem, WRITE, FAST)
        .doc("1.0.0", "O(N) for N members", "Removes members from a set.").syntax("key member ...")
        .changed("2.4.0", "Accepts multiple members.");
    rows.add("SSCAN", -3, READ, SetCommands::sScan, READONLY)
        .doc("2.8.0", "O(1) per call; O(N) for a full scan of N members",
             "Iterates over a set with a cursor.")
        .tips("nondeterministic_output")
        .syntax("key cursor=integer [pattern=MATCH pattern] [COUNT integer]");
    // formatter:on
    SetAlgebraCommands.addTo(rows, limits);
  }

  private static SetValue read(Call call) {
    return Holder.toRead(call, call.word(1), SetValue.class).value();
  }

  private static Holder<SetValue> toWrite(Call call, int word) {
    return Holder.toWrite(call, call.word(word), SetValue.class);
  }

  private void sAdd(Call call, RespWriter reply) {
    Holder<SetValue> set = toWrite(call, 1);
    int members = call.count() - 2;
    set.valueOr(() -> SetValue.forMembers(call.word(2), members, limits))
        .expect(members, new Growth(limits, set.keyspace()));
    long added = 0;
    for (int i = 2; i < call.count(); i++) {
      added += add(set, call.word(i)) ? 1 : 0;
    }
    set.changed(added);
    reply.integer(added);
  }

  private boolean add(Holder<SetValue> set, Slice member) {
    return set.valueOr(SetValue::new).add(member, limits, set.keyspace());
  }

  private static void sRem(Call call, RespWriter reply) {
    Holder<SetValue> set = toWrite(call, 1);
    long removed = 0;
    for (int i = 2; i < call.count() && set.exists(); i++) {
      removed += set.value().remove(call.word(i)) ? 1 : 0;
    }
    set.changed(removed);
    reply.integer(removed);
  }

  private void sMove(Call call, RespWriter reply) {
    Holder<SetValue> from = toWrite(call, 1);
    if (!from.exists()) {
      reply.integer(0);
      return;
    }
    Holder<SetValue> to = toWrite(call, 2);
    Slice member = call.word(3);
    if (from.key().equals(to.key())) {
      reply.integer(from.value().has(member) ? 1 : 0);
      return;
    }
    if (!from.value().remove(member)) {
      reply.integer(0);
      return;
    }
    from.changed(1);
    if (add(to, member)) {
      to.changed(1);
    }
    reply.integer(1);
  }

  private static void sCard(Call call, RespWriter reply) {
    SetValue set = read(call);
    reply.integer(set == null ? 0 : set.size());
  }

  private static void sIsMember(Call call, RespWriter reply) {
    SetValue set = read(call);
    reply.integer(set != null && set.has(call.word(2)) ? 1 : 0);
  }

  private static void sMIsMember(Call call, RespWriter reply) {
    SetValue set = read(call);
    reply.array(call.count() - 2);
    for (int i = 2; i < call.count(); i++) {
      reply.integer(set != null && set.has(call.word(i)) ? 1 : 0);
    }
  }

  private static void sMembers(Call call, RespWriter reply) {
    SetValue set = read(call);
    reply.set(set == null ? 0 : (int) set.size());
    if (set != null) {
      set.forEach(reply::bulk);
    }
  }

  private static void sScan(Call call, RespWriter reply) {
    ScanReply found = ScanReply.from(call);
    SetValue set = read(call);
    if (set != null) {
      found.run(cursor -> set.scan(cursor, found::add));
    }
    found.write(reply);
  }

  private static void sRandMember(Call call, RespWriter reply) {
    if (call.count() == 2) {
      SetValue set = read(call);
      if (set == null) {
        reply.nil();
      } else {
        reply.bulk(set.random(call.random(), call.scratch()));
      }
      return;
    }
    if (call.count() > 3) {
      throw RespError.syntax();
    }
    RandomCount count = RandomCount.of(call, "");
    SetValue set = read(call);
    if (set == null || count.count() == 0) {
      reply.array(0);
    } else if (count.mayRepeat()) {
      count.head(reply, count.count());
      count.repeat(call, reply, set.picker(call.random(), reply::bulk));
    } else {
      long shown = Math.min(count.count(), set.size());
      reply.array((int) shown);
      set.sample(shown, call.random(), reply::bulk);
    }
  }

  /// Logged as SREM: another machine would pick others.
  private static void sPop(Call call, RespWriter reply) {
    if (call.count() > 3) {
      throw RespError.syntax();
    }
    if (call.count() == 3) {
      popMany(call, reply, call.positive(2));
      return;
    }
    Holder<SetValue> set = toWrite(call, 1);
    if (!set.exists()) {
      reply.nil();
      return;
    }
    Slice member = set.value().random(call.random(), call.scratch()).copy();
    set.admitPop(member);
    set.value().remove(member);
    set.changed(1);
    call.effect("SREM", call.word(1), member);
    reply.bulk(member);
  }

  private static void popMany(Call call, RespWriter reply, long count) {
    Holder<SetValue> set = toWrite(call, 1);
    if (!set.exists() || count == 0) {
      reply.set(0);
      return;
    }
    List<Slice> picked = new ArrayList<>();
    set.value()
        .sample(
            Math.min(count, set.value().size()),
            call.random(),
            member -> picked.add(member.copy()));
    set.admitPop(picked::forEach);
    picked.forEach(set.value()::remove);
    set.changed(picked.size());
    logRemoval(call, picked);
    reply.set(picked.size());
    picked.forEach(reply::bulk);
  }

  private static void logRemoval(Call call, List<Slice> members) {
    for (int from = 0; from < members.size(); from += LOGGED_AT_ONCE) {
      List<Slice> some = members.subList(from, Math.min(members.size(), from + LOGGED_AT_ONCE));
      List<Slice> words = new ArrayList<>(List.of(call.word(1)));
      words.addAll(some);
      call.effect("SREM", words.toArray(Slice[]::new));
    }
  }
}
