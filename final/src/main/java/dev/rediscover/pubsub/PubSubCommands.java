package dev.rediscover.pubsub;

import static dev.rediscover.command.CommandFlag.FAST;
import static dev.rediscover.command.CommandFlag.LOADING;
import static dev.rediscover.command.CommandFlag.MAY_REPLICATE;
import static dev.rediscover.command.CommandFlag.NOSCRIPT;
import static dev.rediscover.command.CommandFlag.PUBSUB;
import static dev.rediscover.command.CommandFlag.STALE;
import static dev.rediscover.command.KeyFlag.NOT_KEY;
import static dev.rediscover.command.KeySpec.ALL;
import static dev.rediscover.command.KeySpec.NONE;
import static dev.rediscover.command.KeySpec.ONE;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.GlobPattern;
import dev.rediscover.command.Handler;
import dev.rediscover.command.Help;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// SUBSCRIBE, PUBLISH and their relatives.
///
/// Thread: engine.
///
/// @param listener hears of what is published
public record PubSubCommands(Channels channels, PublishListener listener) {
  /// A subscription's name is kept, repeated in the confirmation, and compiled if it is a pattern.
  private static final int NAME_COPIES = 8;

  /// Adds the rows.
  public void addTo(CommandTable table) {
    CommandRows rows = new CommandRows(table, CommandGroup.PUBSUB);
    addSubscribing(rows);
    addPublishing(rows);
    addAsking(
        rows.container(
            "PUBSUB", "2.8.0", "Inspects channels and subscriptions.", Trait.NAMES_CONNECTIONS));
  }

  private void addSubscribing(CommandRows rows) {
    // formatter:off
    rows.add("PSUBSCRIBE", -2, NONE, begin(Kind.PATTERN), PUBSUB, NOSCRIPT, LOADING, STALE)
        .doc("2.0.0", "O(N) for N patterns", "Subscribes to channels that match patterns.")
        .syntax("pattern ...")
        .traits(Trait.SUBSCRIBES, Trait.CHANNEL_PATTERNS,
                Trait.ALLOWED_WHILE_SUBSCRIBED, Trait.NAMES_CONNECTIONS);
    rows.add("PUNSUBSCRIBE", -1, NONE, end(Kind.PATTERN), PUBSUB, NOSCRIPT, LOADING, STALE)
        .doc("2.0.0", "O(N) for N patterns", "Unsubscribes from patterns.").syntax("[pattern ...]")
        .traits(Trait.CHANNEL_PATTERNS, Trait.ALLOWED_WHILE_SUBSCRIBED);
    rows.add("SSUBSCRIBE", -2, ALL.with(NOT_KEY), begin(Kind.SHARD),
             PUBSUB, NOSCRIPT, LOADING, STALE)
        .doc("7.0.0", "O(N) for N channels", "Subscribes to shard channels.")
        .syntax("shardchannel ...")
        .traits(Trait.SUBSCRIBES, Trait.SHARD_CHANNELS, Trait.ALLOWED_WHILE_SUBSCRIBED);
    rows.add("SUBSCRIBE", -2, NONE, begin(Kind.CHANNEL), PUBSUB, NOSCRIPT, LOADING, STALE)
        .doc("2.0.0", "O(N) for N channels", "Subscribes to channels.").syntax("channel ...")
        .traits(Trait.SUBSCRIBES, Trait.ALLOWED_WHILE_SUBSCRIBED, Trait.NAMES_CONNECTIONS);
    rows.add("SUNSUBSCRIBE", -1, ALL.with(NOT_KEY), end(Kind.SHARD),
             PUBSUB, NOSCRIPT, LOADING, STALE)
        .doc("7.0.0", "O(N) for N channels", "Unsubscribes from shard channels.")
        .syntax("[shardchannel ...]")
        .traits(Trait.SHARD_CHANNELS, Trait.ALLOWED_WHILE_SUBSCRIBED, Trait.ACCESSES_NO_DATA);
    rows.add("UNSUBSCRIBE", -1, NONE, end(Kind.CHANNEL), PUBSUB, NOSCRIPT, LOADING, STALE)
        .doc("2.0.0", "O(N) for N channels", "Unsubscribes from channels.").syntax("[channel ...]")
        .traits(Trait.ALLOWED_WHILE_SUBSCRIBED);
    // formatter:on
  }

  private void addPublishing(CommandRows rows) {
    // formatter:off
    rows.add("PUBLISH", 3, NONE, this::publish, PUBSUB, LOADING, STALE, FAST, MAY_REPLICATE)
        .doc("2.0.0", "O(N+M) for N subscribers and M patterns",
             "Sends a message to a channel's subscribers.")
        .syntax("channel message").traits(Trait.PUBLISHES);
    rows.add("SPUBLISH", 3, ONE.with(NOT_KEY), this::sPublish,
             PUBSUB, LOADING, STALE, FAST, MAY_REPLICATE)
        .doc("7.0.0", "O(N) for N subscribers", "Sends a message to a shard channel's subscribers.")
        .syntax("shardchannel message").traits(Trait.PUBLISHES, Trait.SHARD_CHANNELS);
    // formatter:on
  }

  private void addAsking(CommandRows rows) {
    // formatter:off
    rows.add("CHANNELS", -2, NONE, names(Kind.CHANNEL), PUBSUB, LOADING, STALE)
        .doc("2.8.0", "O(N) for N channels", "Lists the channels that have subscribers.")
        .syntax("[pattern]");
    rows.add("HELP", 2, NONE, PubSubCommands::help, LOADING, STALE)
        .doc("6.2.0", "O(1)", "Describes the subcommands.")
        .outsideItsGroup();
    rows.add("NUMPAT", 2, NONE, this::numPat, PUBSUB, LOADING, STALE)
        .doc("2.8.0", "O(1)", "Counts the subscribed patterns.");
    rows.add("NUMSUB", -2, NONE, numbers(Kind.CHANNEL), PUBSUB, LOADING, STALE)
        .doc("2.8.0", "O(N) for N channels", "Counts the subscribers of channels.")
        .syntax("[channel ...]");
    rows.add("SHARDCHANNELS", -2, NONE, names(Kind.SHARD), PUBSUB, LOADING, STALE)
        .doc("7.0.0", "O(N) for N channels", "Lists the shard channels that have subscribers.")
        .syntax("[pattern]");
    rows.add("SHARDNUMSUB", -2, NONE, numbers(Kind.SHARD), PUBSUB, LOADING, STALE)
        .doc("7.0.0", "O(N) for N channels", "Counts the subscribers of shard channels.")
        .syntax("[shardchannel ...]");
    // formatter:on
  }

  private static Subscriber subscriber(Call call) {
    return (Subscriber) call.session();
  }

  /// What Redis counts in its answers: channels and patterns together, shard channels by themselves.
  private static int count(Subscriber subscriber, Kind kind) {
    Subscriptions all = subscriber.subscriptions();
    return kind == Kind.SHARD
        ? all.count(Kind.SHARD)
        : all.count(Kind.CHANNEL) + all.count(Kind.PATTERN);
  }

  private Handler begin(Kind kind) {
    return (call, reply) -> {
      if (kind == Kind.SHARD && call.isNested()) {
        throw new RespError("ERR SSUBSCRIBE isn't allowed for a DENY BLOCKING client");
      }
      long names = NAME_COPIES * call.words().wordBytes();
      subscriber(call).reserveMemory(names + (call.count() - 1L) * Subscriptions.BYTES_EACH);
      for (int i = 1; i < call.count(); i++) {
        channels.subscribe(subscriber(call), kind, call.word(i));
        Subscriber subscriber = subscriber(call);
        Notice.send(
            subscriber, reply.protocol(), kind.begun(), call.word(i), count(subscriber, kind));
      }
    };
  }

  private Handler end(Kind kind) {
    return (call, reply) -> {
      Subscriber subscriber = subscriber(call);
      List<Slice> names = new ArrayList<>();
      for (int i = 1; i < call.count(); i++) {
        names.add(call.word(i));
      }
      if (call.count() == 1) {
        names.addAll(subscriber.subscriptions().of(kind));
      }
      // All allocations come first, so a command that gets OOM has ended no subscription.
      subscriber.deliver(endNotices(subscriber, kind, names, reply.protocol()));
      for (int i = 0; i < names.size(); i++) {
        channels.unsubscribe(subscriber, kind, names.get(i));
      }
    };
  }

  /// Encodes the confirmations for ending these subscriptions, some of which may not exist.
  private static byte[] endNotices(
      Subscriber subscriber, Kind kind, List<Slice> names, int protocol) {
    RespWriter notices = new RespWriter();
    notices.protocol(protocol);
    Set<Slice> subscribed = subscriber.subscriptions().of(kind);
    Set<Slice> ended = new HashSet<>();
    int before = count(subscriber, kind);
    for (Slice name : names) {
      if (subscribed.contains(name)) {
        ended.add(name);
      }
      Notice.write(notices, kind.ended(), name, before - ended.size());
    }
    if (names.isEmpty()) {
      Notice.write(notices, kind.ended(), null, before);
    }
    return notices.bytes();
  }

  private void publish(Call call, RespWriter reply) {
    reply.integer(channels.publish(call.word(1), call.word(2)));
    listener.published(call.session().database(), call.words());
  }

  private void sPublish(Call call, RespWriter reply) {
    reply.integer(channels.publishOnShard(call.word(1), call.word(2)));
    listener.published(call.session().database(), call.words());
  }

  private Handler names(Kind kind) {
    return (call, reply) -> {
      if (call.count() > 3) {
        throw RespError.wrongSubcommand("PUBSUB", call.word(1));
      }
      GlobPattern pattern = call.count() > 2 ? GlobPattern.of(call.word(2)) : null;
      List<Slice> found = new ArrayList<>();
      for (Slice name : channels.names(kind)) {
        if (pattern == null || pattern.matches(name)) {
          found.add(name);
        }
      }
      reply.array(found.size());
      found.forEach(reply::bulk);
    };
  }

  private Handler numbers(Kind kind) {
    return (call, reply) -> {
      reply.array(2 * (call.count() - 2));
      for (int i = 2; i < call.count(); i++) {
        reply.bulk(call.word(i));
        reply.integer(channels.subscribers(kind, call.word(i)));
      }
    };
  }

  private void numPat(Call call, RespWriter reply) {
    reply.integer(channels.count(Kind.PATTERN));
  }

  private static void help(Call call, RespWriter reply) {
    Help.write(
        reply,
        "PUBSUB",
        "CHANNELS [<pattern>]",
        "List the channels that have subscribers.",
        "NUMPAT",
        "Return the number of subscribed patterns.",
        "NUMSUB [<channel> ...]",
        "Return the number of subscribers of each channel, excluding pattern subscribers.",
        "SHARDCHANNELS [<pattern>]",
        "List the shard channels that have subscribers.",
        "SHARDNUMSUB [<channel> ...]",
        "Return the number of subscribers of each shard channel.");
  }
}
