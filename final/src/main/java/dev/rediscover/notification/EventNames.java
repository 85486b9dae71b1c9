package dev.rediscover.notification;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.command.Command;
import dev.rediscover.command.CommandFlag;
import dev.rediscover.command.traits.CommandTraits;
import dev.rediscover.command.traits.EventClass;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.expiry.ExpireTime;
import dev.rediscover.types.hash.FieldEvents;
import java.util.List;

/// What Redis calls that which a command did to a key.
///
/// The names are in [CommandTraits]; this works out those that depend on the arguments.
///
/// Thread: any.
final class EventNames {
  private static final List<String> ZADD_OPTIONS = List.of("NX", "XX", "GT", "LT", "CH", "INCR");

  private EventNames() {}

  /// What was done to a key that is still there, or null if nobody is told of it.
  ///
  /// @param again whether the command has changed this key before: then it has set a deadline, or has
  ///     moved an element from one end of a list to the other
  static String changed(Call call, Slice key, boolean again) {
    Command command = call.command();
    return switch (CommandTraits.eventRule(command)) {
      case FIXED -> CommandTraits.event(command);
      case SILENT -> null;
      case THEN_EXPIRE -> again ? "expire" : CommandTraits.event(command);
      case THEN_TRIM -> again ? "xtrim" : "xadd";
      case NEW_CONSUMER -> again ? "xgroup-createconsumer" : null;
      case THEN_XDEL -> again ? "xdel" : null;
      // It may have made a string longer and then written nothing.
      case BITFIELD -> call.changes() == 0 ? null : "setbit";
      case GETEX -> call.is(2, "PERSIST") ? "persist" : "expire";
      case HEXPIRE -> FieldEvents.ofExpire(call, ExpireTime.IN_SECONDS);
      case HPEXPIRE -> FieldEvents.ofExpire(call, ExpireTime.IN_MILLIS);
      case HEXPIREAT -> FieldEvents.ofExpire(call, ExpireTime.AT_SECOND);
      case HPEXPIREAT -> FieldEvents.ofExpire(call, ExpireTime.AT_MILLI);
      case HGETEX -> FieldEvents.ofGet(call);
      case HSETEX -> again ? FieldEvents.ofSet(call) : "hset";
      case ZADD -> hasOption(call, "INCR") ? "zincr" : "zadd";
      case SMOVE -> key.equals(call.word(1)) ? "srem" : "sadd";
      case LMPOP -> popped(call, 1);
      case BLMPOP -> popped(call, 2);
      case ZMPOP -> poppedByScore(call, 1);
      case BZMPOP -> poppedByScore(call, 2);
      case RPOPLPUSH -> isTarget(call, key, again) ? "lpush" : "rpop";
      case LMOVE -> isTarget(call, key, again) ? push(call.is(4, "LEFT")) : pop(call.is(3, "LEFT"));
    };
  }

  /// Of a command that moves an element: whether that has come to this key.
  private static boolean isTarget(Call call, Slice key, boolean again) {
    return key.equals(call.word(2)) && !again;
  }

  /// What was done to a key that is gone, before it was deleted, or null if it was only deleted: a
  /// command that took the last element out of a collection.
  static String emptied(Call call, Slice key) {
    EventClass type = CommandTraits.eventClass(call.command());
    if (type == null || CommandTraits.has(call, Trait.STORES_RESULT)) {
      return null;
    }
    return type == EventClass.HASH ? "hdel" : changed(call, key, false);
  }

  /// What a key that was deleted is told of.
  static String deleted(Call call) {
    return CommandTraits.deleteEvent(call.command());
  }

  /// The class of an event of this command.
  static EventClass classOf(Call call, String event) {
    return switch (event) {
      case "expire", "persist", "del" -> EventClass.GENERIC;
      case "sortstore" -> EventClass.LIST;
      default -> classOf(call.command());
    };
  }

  private static EventClass classOf(Command command) {
    EventClass ofType =
        command.is(CommandFlag.MODULE) ? EventClass.MODULE : CommandTraits.eventClass(command);
    if (ofType != null) {
      return ofType;
    }
    return switch (command.group()) {
      case STRING, BITMAP, HYPERLOGLOG -> EventClass.STRING;
      case GEO -> EventClass.SORTED_SET;
      default -> EventClass.GENERIC;
    };
  }

  /// Whether ZADD has this option. A member may have the same name: options stand before the first
  /// score.
  private static boolean hasOption(Call call, String option) {
    for (int i = 2; i < call.count() && isOption(call, i); i++) {
      if (call.is(i, option)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isOption(Call call, int word) {
    return ZADD_OPTIONS.stream().anyMatch(option -> call.is(word, option));
  }

  private static String popped(Call call, int countAt) {
    return pop(call.is(behindKeys(call, countAt), "LEFT"));
  }

  private static String poppedByScore(Call call, int countAt) {
    return call.is(behindKeys(call, countAt), "MIN") ? "zpopmin" : "zpopmax";
  }

  private static int behindKeys(Call call, int countAt) {
    return countAt + 1 + (int) call.integer(countAt);
  }

  private static String pop(boolean left) {
    return left ? "lpop" : "rpop";
  }

  private static String push(boolean left) {
    return left ? "lpush" : "rpush";
  }
}
