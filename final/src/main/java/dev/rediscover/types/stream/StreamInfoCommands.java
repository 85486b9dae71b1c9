package dev.rediscover.types.stream;

import static dev.rediscover.command.CommandFlag.LOADING;
import static dev.rediscover.command.CommandFlag.READONLY;
import static dev.rediscover.command.CommandFlag.STALE;
import static dev.rediscover.command.KeyFlag.ACCESS;
import static dev.rediscover.command.KeyFlag.RO;
import static dev.rediscover.types.MapReply.field;

import dev.rediscover.collection.StreamConsumer;
import dev.rediscover.collection.StreamGroup;
import dev.rediscover.collection.StreamId;
import dev.rediscover.collection.StreamValue;
import dev.rediscover.collection.StreamWalk;
import dev.rediscover.command.Call;
import dev.rediscover.command.Help;
import dev.rediscover.command.KeySpec;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;

/// XINFO: what is known of a stream, its groups and their consumers.
///
/// Thread: engine.
final class StreamInfoCommands {
  private static final KeySpec KEY = KeySpec.at(2).with(RO, ACCESS);

  private StreamInfoCommands() {}

  static void addTo(CommandRows rows) {
    // formatter:off
    CommandRows info = rows.container("XINFO", "5.0.0", "Inspects streams and consumer groups.");
    info.add("CONSUMERS", 4, KEY, StreamInfoCommands::consumers, READONLY)
        .doc("5.0.0", "O(1)", "Lists the consumers in a group.")
        .tips("nondeterministic_output").syntax("key group")
        .changed("7.2.0", "Reports `inactive`, and `idle` includes reads that returned nothing.");
    info.add("GROUPS", 3, KEY, StreamInfoCommands::groups, READONLY)
        .doc("5.0.0", "O(1)", "Lists a stream's consumer groups.").syntax("key")
        .changed("7.0.0", "Reports the fields `entries-read` and `lag`.");
    info.add("HELP", 2, KeySpec.NONE, StreamInfoCommands::help, LOADING, STALE)
        .doc("5.0.0", "O(1)", "Describes the subcommands.");
    info.add("STREAM", -3, KEY, StreamInfoCommands::stream, READONLY)
        .doc("5.0.0", "O(1)", "Returns a stream's metadata.")
        .syntax("key [full-block={FULL [COUNT integer]}]").changed("6.0.0", "Accepts `FULL`.")
        .changed("7.0.0", "Reports the fields `max-deleted-entry-id`, `entries-added`,"
            + " `recorded-first-entry-id`, `entries-read` and `lag`.")
        .changed("7.2.0",
                 "Reports `active-time`, and `seen-time` includes reads that returned nothing.");
    // formatter:on
  }

  private static StreamValue toRead(Call call) {
    StreamValue stream = StreamKey.toRead(call, call.word(2));
    if (stream == null) {
      throw RespError.noSuchKey();
    }
    return stream;
  }

  private static void help(Call call, RespWriter reply) {
    Help.write(
        reply,
        "XINFO",
        "CONSUMERS <key> <groupname>",
        "List the consumers in a group.",
        "GROUPS <key>",
        "List a stream's consumer groups.",
        "STREAM <key> [FULL [COUNT <count>]]",
        "Return a stream's metadata.");
  }

  private static void consumers(Call call, RespWriter reply) {
    StreamGroup group = toRead(call).groups().get(call.word(3));
    if (group == null) {
      throw StreamGroupCommands.noSuchGroup(call.word(2), call.word(3));
    }
    reply.array(group.consumers().size());
    for (StreamConsumer consumer : group.consumers()) {
      reply.map(4);
      field(reply, "name", consumer.name());
      field(reply, "pending", consumer.pending().size());
      field(reply, "idle", Math.max(0, call.nowMillis() - consumer.seenMillis()));
      long active = consumer.activeMillis();
      long inactive = active == StreamConsumer.NEVER ? -1 : Math.max(0, call.nowMillis() - active);
      field(reply, "inactive", inactive);
    }
  }

  private static void groups(Call call, RespWriter reply) {
    StreamValue stream = toRead(call);
    reply.array(stream.groups().size());
    stream
        .groups()
        .forEach((name, group) -> {
          reply.map(6);
          field(reply, "name", name);
          field(reply, "consumers", group.consumers().size());
          field(reply, "pending", group.pending().size());
          StreamInfoFields.progress(stream, group, reply);
        });
  }

  private static void stream(Call call, RespWriter reply) {
    StreamValue stream = toRead(call);
    boolean isFull = call.count() > 3;
    long most = isFull ? StreamFullInfo.count(call) : 0;
    reply.map(isFull ? 9 : 10);
    field(reply, "length", stream.length());
    // There is no tree here: a block is what a key of Redis' tree has, and the row of them one node
    // more.
    field(reply, "radix-tree-keys", stream.blocks());
    field(reply, "radix-tree-nodes", stream.blocks() + 1L);
    field(reply, "last-generated-id", stream.last().text());
    field(reply, "max-deleted-entry-id", stream.lastDeleted().text());
    field(reply, "entries-added", stream.added());
    field(reply, "recorded-first-entry-id", stream.first().text());
    if (isFull) {
      StreamFullInfo.write(stream, most, reply);
      return;
    }
    field(reply, "groups", stream.groups().size());
    entry("first-entry", stream.walk(StreamId.MIN, StreamId.MAX), reply);
    entry("last-entry", stream.walkBackwards(StreamId.MIN, StreamId.MAX), reply);
  }

  private static void entry(String name, StreamWalk walk, RespWriter reply) {
    reply.bulk(name);
    if (walk.next()) {
      StreamReply.entry(walk, reply);
    } else {
      reply.nil();
    }
  }
}
