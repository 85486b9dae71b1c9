package dev.rediscover.command.traits;

import org.jspecify.annotations.NullMarked;

/// How the keyspace event of a changed key is chosen. Most rules are named after the command whose
/// arguments they read.
@NullMarked
public enum EventRule {
  /// Always the command's event name.
  FIXED,
  /// No event: the command changes only an encoding, a cached value or a pending entries list.
  SILENT,
  /// The event name, and `expire` for a second change of the key.
  THEN_EXPIRE,
  /// `xadd`, and `xtrim` for a second change.
  THEN_TRIM,
  /// Only `xgroup-createconsumer`, for a second change.
  NEW_CONSUMER,
  /// Only `xdel`, for a second change.
  THEN_XDEL,
  BITFIELD,
  GETEX,
  ZADD,
  SMOVE,
  LMPOP,
  BLMPOP,
  ZMPOP,
  BZMPOP,
  RPOPLPUSH,
  LMOVE,
  HEXPIRE,
  HPEXPIRE,
  HEXPIREAT,
  HPEXPIREAT,
  HGETEX,
  HSETEX
}
