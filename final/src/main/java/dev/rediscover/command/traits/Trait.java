package dev.rediscover.command.traits;

import org.jspecify.annotations.NullMarked;

/// A property of a command that a gate or another part of the server acts on. Unlike the flags of
/// `CommandFlag`, these are not shown by COMMAND INFO.
@NullMarked
public enum Trait {
  /// Opens a transaction.
  STARTS_TRANSACTION,
  /// Runs the queued commands, so gates judge it by those.
  EXECUTES_TRANSACTION,
  /// Closes a transaction, so it needs no memory for the queue.
  ENDS_TRANSACTION,
  /// Runs at once after MULTI.
  NEVER_QUEUED,
  /// Ends an ASKING that was given for a whole transaction.
  ENDS_ASKING,

  /// Allowed for a RESP2 client that has subscriptions.
  ALLOWED_WHILE_SUBSCRIBED,
  /// Publishes to the channel in its first argument.
  PUBLISHES,
  /// Subscribes to all of its arguments.
  SUBSCRIBES,
  /// Its channels are patterns.
  CHANNEL_PATTERNS,
  /// Its channels belong to hash slots.
  SHARD_CHANNELS,

  /// Runs the script in its first argument.
  RUNS_SCRIPT,
  /// Runs the script with this SHA-1 digest.
  RUNS_CACHED_SCRIPT,
  /// Runs the function with this name.
  RUNS_FUNCTION,
  /// A scripting command that does its own writing instead of running a script.
  MANAGES_FUNCTIONS,

  /// Fails together with writes when persistence fails, so that health checks notice.
  REPORTS_DISK_ERRORS,
  /// Acts on the keys that are here, even if their slot is being migrated.
  MIGRATES_KEYS,
  /// Changes the connection's database.
  SELECTS_DATABASE,
  /// Does not use up a CLIENT CACHING.
  KEEPS_CLIENT_CACHING,
  /// Is not meant for applications; COMMAND DOCS shows this as `syscmd`.
  INTERNAL,
  /// An `admin` command that leaves nothing half-changed when an allocation fails, so the server
  /// need not stop.
  SURVIVES_OUT_OF_MEMORY,

  /// Neither reads nor changes the dataset, despite its flags or keys.
  ACCESSES_NO_DATA,
  /// Reads the dataset, although it has neither keys nor the `readonly` flag.
  READS_WITHOUT_KEYS,
  /// Sends data to another server, or changes the source of this server's data.
  TRANSFERS_DATA,
  /// Its first argument selects an action, which decides whether it reads or changes data.
  DEBUG_ACTIONS,
  /// Sends an RDB snapshot on the connection.
  SENDS_SNAPSHOT,
  /// Uses the script cache or write offset of the server that runs the connection's writes.
  USES_PRIMARY_STATE,
  /// Uses client IDs or subscriber counts, which differ between servers.
  NAMES_CONNECTIONS,
  /// Stops the server that runs it, or changes its users, plugins, settings or files.
  ADMINISTERS_SERVER,
  /// Its arguments after the subcommand are pairs of a setting and its new value.
  CHANGES_SETTINGS,
  /// Reports the sections of the server's state that its arguments name.
  REPORTS_SECTIONS,
  /// Only returns its argument, so it can mark a position in a log of commands.
  ECHOES_MARKER,

  /// Emits one keyspace event per key, however often it changes the key.
  ONE_EVENT_PER_KEY,
  /// Emits the source key's event before the destination's.
  SOURCE_EVENT_FIRST,
  /// Emits the destination key's event before the source's.
  DESTINATION_EVENT_FIRST,
  /// Emits `new` for its first key even if it overwrites it.
  RECREATES_FIRST_KEY,
  /// Emits `new` for its second key even if it overwrites it.
  RECREATES_SECOND_KEY,
  /// Emits only `del` when an empty result deletes its destination.
  STORES_RESULT
}
