package dev.rediscover.types.stream;

import static dev.rediscover.command.CommandFlag.FAST;
import static dev.rediscover.command.CommandFlag.WRITE;
import static dev.rediscover.command.KeyFlag.DELETE;
import static dev.rediscover.command.KeyFlag.RW;
import static dev.rediscover.command.KeyFlag.UPDATE;
import static dev.rediscover.command.KeySpec.ONE;

import dev.rediscover.collection.StreamConsumer.Delivery;
import dev.rediscover.collection.StreamId;
import dev.rediscover.collection.StreamProgress;
import dev.rediscover.command.Call;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.command.traits.CostModel;
import dev.rediscover.command.traits.EventRule;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.types.Arguments;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// XCLAIM and XAUTOCLAIM: a consumer takes over entries that another one has not acknowledged for long.
///
/// Thread: engine.
final class StreamClaimCommands {
  /// Entries that XAUTOCLAIM looks at for each that it may give.
  private static final int TRIES = 10;

  private static final int USUAL_COUNT = 100;
  private static final long COUNT_MAX = Long.MAX_VALUE / 16;

  private StreamClaimCommands() {}

  static void addTo(CommandRows rows) {
    // formatter:off
    rows.add("XAUTOCLAIM", -6, ONE.with(RW, DELETE), StreamClaimCommands::xAutoClaim, WRITE, FAST)
        .doc("6.2.0", "O(1) with a small COUNT",
             "Scans for idle pending entries and assigns them to a consumer.")
        .tips("nondeterministic_output")
        .syntax("key group consumer min-idle-time start [COUNT integer] [JUSTID]")
        .changed("7.0.0", "Also returns the IDs of deleted entries.")
        .emitsBy(EventRule.NEW_CONSUMER).costs(CostModel.XAUTOCLAIM);
    rows.add("XCLAIM", -6, ONE.with(RW, UPDATE), StreamClaimCommands::xClaim, WRITE, FAST)
        .doc("5.0.0", "O(log(N)) for N pending entries",
             "Assigns the given pending entries to a consumer.")
        .tips("nondeterministic_output")
        .syntax("key group consumer min-idle-time id ... [ms=IDLE integer]"
            + " [unix-time-milliseconds=TIME unix-time] [count=RETRYCOUNT integer] [FORCE] [JUSTID]"
            + " [LASTID string]")
        .emitsBy(EventRule.NEW_CONSUMER).costs(CostModel.XCLAIM);
    // formatter:on
  }

  /// The group that the second word names, for the consumer of the third.
  private static StreamGroupKey group(Call call) {
    StreamKey key = StreamKey.toWrite(call, call.word(1));
    if (!key.exists() || !key.stream().groups().containsKey(call.word(2))) {
      throw new RespError(StreamGroupCommands.noGroup(call.word(1), call.word(2)));
    }
    return new StreamGroupKey(call, key, call.word(2), call.word(3));
  }

  private static void xClaim(Call call, RespWriter reply) {
    StreamGroupKey group = group(call);
    ClaimOptions options = ClaimOptions.of(call);
    group.register();
    boolean hasCome = options.last().isAfter(group.group().last());
    if (hasCome) {
      reach(call, group, options);
    }
    List<StreamId> claimed = new ArrayList<>();
    for (int i = ClaimOptions.FIRST_ID; i < options.idsEnd(); i++) {
      StreamId id = StreamIds.of(call, i);
      Delivery delivery = group.group().pending().get(id);
      if (!group.stream().has(id)) {
        if (delivery != null) {
          group.forget(id, call.word(i));
        }
      } else if (delivery == null
          ? options.isForced()
          : isIdle(call, delivery, options.idleMillis())) {
        group.give(id, call.word(i), options.millis(), options.count(delivery));
        claimed.add(id);
      }
    }
    if (hasCome) {
      group.logReached();
    }
    group.changed();
    answer(group, claimed, options.justIds(), reply);
  }

  /// LASTID says how far a group has come. In a log it stands beside each entry that was given, the next one each
  /// time: so the count of entries read follows from it, as it did where they were given.
  private static void reach(Call call, StreamGroupKey key, ClaimOptions options) {
    boolean isFromLog = call.keyspace().expiry().keepsTheDead();
    boolean hasId = options.idsEnd() > ClaimOptions.FIRST_ID;
    if (isFromLog && hasId && options.last().equals(StreamIds.of(call, ClaimOptions.FIRST_ID))) {
      StreamProgress.advance(key.stream(), key.group(), options.last());
    } else {
      key.group().reached(options.last(), key.group().read());
    }
  }

  private static boolean isIdle(Call call, Delivery delivery, long idleMillis) {
    return idleMillis == 0 || call.nowMillis() - delivery.millis() >= idleMillis;
  }

  private static void answer(
      StreamGroupKey group, List<StreamId> claimed, boolean justIds, RespWriter reply) {
    reply.array(claimed.size());
    for (StreamId id : claimed) {
      if (justIds) {
        reply.bulk(id.text());
      } else {
        StreamReply.entry(group.stream(), id, reply);
      }
    }
  }

  private static void xAutoClaim(Call call, RespWriter reply) {
    long idleMillis =
        Math.max(0, call.integer(4, "ERR Invalid min-idle-time argument for XAUTOCLAIM"));
    StreamId from = StreamIds.start(call, 5);
    long count = USUAL_COUNT;
    boolean justIds = false;
    for (int i = 6; i < call.count(); i++) {
      if (call.is(i, "COUNT") && i + 1 < call.count()) {
        count = Arguments.inRange(call, ++i, 1, COUNT_MAX, "ERR COUNT must be > 0");
      } else if (call.is(i, "JUSTID")) {
        justIds = true;
      } else {
        throw RespError.syntax();
      }
    }
    StreamGroupKey group = group(call);
    group.register();
    List<StreamId> claimed = new ArrayList<>();
    List<StreamId> deleted = new ArrayList<>();
    Map.Entry<StreamId, Delivery> next = group.group().pending().ceilingEntry(from);
    for (long tries = count * TRIES; tries > 0 && count > 0 && next != null; tries--) {
      StreamId id = next.getKey();
      if (!group.stream().has(id)) {
        group.forget(id, id.text());
        deleted.add(id);
        count--;
      } else if (isIdle(call, next.getValue(), idleMillis)) {
        group.give(id, id.text(), call.nowMillis(), next.getValue().count() + (justIds ? 0 : 1));
        claimed.add(id);
        count--;
      }
      next = group.group().pending().higherEntry(id);
    }
    group.changed();
    reply.array(3);
    reply.bulk((next == null ? StreamId.MIN : next.getKey()).text());
    answer(group, claimed, justIds, reply);
    reply.array(deleted.size());
    deleted.forEach(id -> reply.bulk(id.text()));
  }
}
