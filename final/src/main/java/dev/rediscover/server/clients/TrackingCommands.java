package dev.rediscover.server.clients;

import static dev.rediscover.command.CommandFlag.LOADING;
import static dev.rediscover.command.CommandFlag.NOSCRIPT;
import static dev.rediscover.command.CommandFlag.STALE;
import static dev.rediscover.command.KeySpec.NONE;
import static dev.rediscover.types.MapReply.field;

import dev.rediscover.command.Call;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.connection.Client;
import dev.rediscover.connection.Clients;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.tracking.Tracker;
import dev.rediscover.tracking.Tracking;
import dev.rediscover.tracking.TrackingOptions;
import dev.rediscover.types.Arguments;
import java.util.ArrayList;
import java.util.List;

/// CLIENT TRACKING and its relatives: clients that keep what they read.
///
/// Thread: engine.
record TrackingCommands(Tracking tracking, Clients clients) {
  private static final int NOBODY = -1;

  void addTo(CommandRows client) {
    // formatter:off
    client.add("CACHING", 3, NONE, this::caching, NOSCRIPT, LOADING, STALE)
        .doc("6.0.0", "O(1)", "Sets whether the next command's keys are tracked.")
        .syntax("mode=(YES | NO)");
    client.add("GETREDIR", 2, NONE, this::getRedir, NOSCRIPT, LOADING, STALE)
        .doc("6.0.0", "O(1)", "Returns the ID of the client that receives invalidations.");
    client.add("TRACKING", -3, NONE, this::tracking, NOSCRIPT, LOADING, STALE)
        .doc("6.0.0", "O(1)", "Turns invalidation messages for client-side caching on or off.")
        .syntax("status=(ON | OFF) [client-id=REDIRECT integer] [PREFIX string +...] [BCAST]"
            + " [OPTIN] [OPTOUT] [NOLOOP]")
        .traits(Trait.NAMES_CONNECTIONS);
    client.add("TRACKINGINFO", 2, NONE, this::info, NOSCRIPT, LOADING, STALE)
        .doc("6.2.0", "O(1)", "Returns the connection's tracking options.");
    // formatter:on
  }

  private void tracking(Call call, RespWriter reply) {
    TrackingOptions wanted = TrackingOptions.of(call, clients::find);
    if (Arguments.either(call, 2, "ON", "OFF")) {
      tracking.begin(Client.of(call.session()), wanted);
    } else {
      tracking.end(call.session());
    }
    reply.ok();
  }

  private void caching(Call call, RespWriter reply) {
    Tracker tracker = tracking.of(call.session());
    if (tracker == null) {
      throw new RespError(
          "ERR CLIENT CACHING can be called only when the client is in tracking mode with OPTIN or"
              + " OPTOUT mode enabled");
    }
    boolean yes = Arguments.either(call, 2, "YES", "NO");
    if (yes ? !tracker.options().optIn() : !tracker.options().optOut()) {
      throw new RespError(
          yes
              ? "ERR CLIENT CACHING YES is only valid when tracking is enabled in OPTIN mode."
              : "ERR CLIENT CACHING NO is only valid when tracking is enabled in OPTOUT mode.");
    }
    tracker.excepted(true);
    reply.ok();
  }

  private void getRedir(Call call, RespWriter reply) {
    reply.integer(redirect(tracking.of(call.session())));
  }

  /// The id of the client that gets a client's messages; 0 if that's the client, -1 if there are none.
  static long redirect(Tracker tracker) {
    return tracker == null ? NOBODY : tracker.options().redirect();
  }

  private void info(Call call, RespWriter reply) {
    Tracker tracker = tracking.of(call.session());
    List<String> flags = flags(tracker);
    reply.map(3);
    reply.bulk("flags");
    reply.set(flags.size());
    flags.forEach(text -> reply.bulk(text));
    field(reply, "redirect", redirect(tracker));
    reply.bulk("prefixes");
    reply.array(tracker == null ? 0 : tracker.options().prefixes().size());
    if (tracker != null) {
      tracker.options().prefixes().forEach(reply::bulk);
    }
  }

  private static List<String> flags(Tracker tracker) {
    if (tracker == null) {
      return List.of("off");
    }
    TrackingOptions options = tracker.options();
    List<String> flags = new ArrayList<>(List.of("on"));
    addIf(options.broadcasts(), "bcast", flags);
    addIf(options.optIn(), "optin", flags);
    addIf(options.optIn() && tracker.isExcepted(), "caching-yes", flags);
    addIf(options.optOut(), "optout", flags);
    addIf(options.optOut() && tracker.isExcepted(), "caching-no", flags);
    addIf(options.noLoop(), "noloop", flags);
    addIf(tracker.hasLostRedirect(), "broken_redirect", flags);
    return flags;
  }

  private static void addIf(boolean isSo, String flag, List<String> flags) {
    if (isSo) {
      flags.add(flag);
    }
  }
}
