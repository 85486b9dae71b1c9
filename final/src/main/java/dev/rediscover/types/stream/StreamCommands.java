package dev.rediscover.types.stream;

import static dev.rediscover.command.CommandFlag.DENYOOM;
import static dev.rediscover.command.CommandFlag.FAST;
import static dev.rediscover.command.CommandFlag.READONLY;
import static dev.rediscover.command.CommandFlag.WRITE;
import static dev.rediscover.command.KeyFlag.DELETE;
import static dev.rediscover.command.KeyFlag.RO;
import static dev.rediscover.command.KeyFlag.RW;
import static dev.rediscover.command.KeyFlag.UPDATE;
import static dev.rediscover.command.KeySpec.ONE;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.CompactLimits;
import dev.rediscover.collection.StreamId;
import dev.rediscover.collection.StreamValue;
import dev.rediscover.command.Call;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.command.traits.EventRule;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;

/// The commands that write to streams (Redis' `t_stream.c`).
///
/// Thread: engine.
public final class StreamCommands {
  private final CompactLimits limits;

  private StreamCommands(CompactLimits limits) {
    this.limits = limits;
  }

  /// Adds the rows of all commands on streams.
  public static void addTo(CommandTable table, CompactLimits limits) {
    StreamCommands stream = new StreamCommands(limits);
    CommandRows rows = new CommandRows(table, CommandGroup.STREAM);
    // formatter:off
    rows.add("XADD", -5, ONE.with(RW, UPDATE).note("Options may delete old entries."),
             stream::xAdd, WRITE, DENYOOM, FAST)
        .doc("5.0.0", "O(1), plus O(N) for N entries trimmed", "Appends an entry to a stream.")
        .tips("nondeterministic_output")
        .syntax("key [NOMKSTREAM @6.2.0] [trim={strategy=(MAXLEN | MINID @6.2.0)"
            + " [operator=(equal=\"=\" | approximately=\"~\")] threshold"
            + " [count=LIMIT integer @6.2.0]}] id-selector=(auto-id=\"*\" | id) data={field"
            + " value} ...")
        .changed("6.2.0", "Accepts `NOMKSTREAM`, `MINID` and `LIMIT`.")
        .changed("7.0.0", "Generates the sequence number for an ID of the form `<ms>-*`.")
        .emitsBy(EventRule.THEN_TRIM);
    rows.add("XDEL", -3, ONE.with(RW, DELETE), StreamCommands::xDel, WRITE, FAST)
        .doc("5.0.0", "O(1) for each entry", "Deletes stream entries by ID.").syntax("key id ...");
    rows.add("XLEN", 2, ONE.with(RO), StreamCommands::xLen, READONLY, FAST)
        .doc("5.0.0", "O(1)", "Counts the entries of a stream.").syntax("key");
    rows.add("XSETID", -3, ONE.with(RW, UPDATE), StreamCommands::xSetId, WRITE, DENYOOM, FAST)
        .doc("5.0.0", "O(1)", "Internal: sets a stream's last ID.")
        .syntax("key last-id [entries-added=ENTRIESADDED integer @7.0.0]"
            + " [max-deleted-id=MAXDELETEDID string @7.0.0]")
        .changed("7.0.0", "Accepts `ENTRIESADDED` and `MAXDELETEDID`.");
    rows.add("XTRIM", -4, ONE.with(RW, DELETE), stream::xTrim, WRITE)
        .doc("5.0.0", "O(N) for N entries trimmed", "Deletes a stream's oldest entries.")
        .tips("nondeterministic_output")
        .syntax("key trim={strategy=(MAXLEN | MINID @6.2.0)"
            + " [operator=(equal=\"=\" | approximately=\"~\")] threshold"
            + " [count=LIMIT integer @6.2.0]}")
        .changed("6.2.0", "Accepts `MINID` and `LIMIT`.");
    // formatter:on
    StreamDeleteCommands.addTo(rows);
    StreamRangeCommands.addTo(rows);
    StreamReadCommands.addTo(rows);
    StreamGroupCommands.addTo(rows);
    StreamGroupReadCommands.addTo(rows);
    StreamPendingCommands.addTo(rows);
    StreamClaimCommands.addTo(rows);
    StreamInfoCommands.addTo(rows);
  }

  private void xAdd(Call call, RespWriter reply) {
    TrimOptions options = TrimOptions.ofAdd(call, limits);
    int pairsAt = options.end() + 1;
    if (call.count() - pairsAt < 2 || (call.count() - pairsAt) % 2 != 0) {
      throw RespError.wrongArity("xadd");
    }
    NewStreamId wish = options.newId();
    if (wish.isWhole() && wish.named().equals(StreamId.MIN)) {
      throw new RespError("ERR The ID specified in XADD must be greater than 0-0");
    }
    StreamKey key = StreamKey.toWrite(call, call.word(1));
    if (!key.exists() && !options.mayCreate()) {
      reply.nil();
      return;
    }
    StreamValue stream = key.streamOrNew();
    StreamId id = wish.after(stream.last(), call.nowMillis());
    stream.add(id, pairs(call, pairsAt), limits);
    key.changed(1);
    if (options.trims() && stream.trim(options.trim()) > 0) {
      key.touched();
    }
    if (!wish.isWhole() || options.isApproximate()) {
      logAdd(call, id, options, stream);
    }
    reply.bulk(id.text());
  }

  private static Slice[] pairs(Call call, int from) {
    Slice[] pairs = new Slice[call.count() - from];
    long bytes = 0;
    for (int i = 0; i < pairs.length; i++) {
      pairs[i] = call.word(from + i);
      bytes += pairs[i].length();
    }
    if (bytes > StreamValue.ENTRY_BYTES_MAX) {
      throw new RespError("ERR Elements are too large to be stored");
    }
    return pairs;
  }

  /// Logs the command with the id that the entry got, and with what was trimmed.
  private static void logAdd(Call call, StreamId id, TrimOptions options, StreamValue stream) {
    if (call.isLogged()) {
      Slice[] words = StreamEffects.words(call);
      words[options.end()] = id.text();
      if (options.isApproximate()) {
        options.makeExact(words, stream);
      }
      call.effect(words);
    }
  }

  private static void xDel(Call call, RespWriter reply) {
    StreamKey key = StreamKey.toWrite(call, call.word(1));
    if (!key.exists()) {
      reply.integer(0);
      return;
    }
    long deleted = 0;
    for (StreamId id : StreamIds.all(call, 2)) {
      deleted += key.stream().delete(id) ? 1 : 0;
    }
    key.changed(deleted);
    reply.integer(deleted);
  }

  private void xTrim(Call call, RespWriter reply) {
    TrimOptions options = TrimOptions.ofTrim(call, limits);
    StreamKey key = StreamKey.toWrite(call, call.word(1));
    long deleted = key.exists() ? key.stream().trim(options.trim()) : 0;
    key.changed(deleted);
    if (deleted > 0 && options.isApproximate() && call.isLogged()) {
      Slice[] words = StreamEffects.words(call);
      options.makeExact(words, key.stream());
      call.effect(words);
    }
    reply.integer(deleted);
  }

  private static void xLen(Call call, RespWriter reply) {
    StreamValue stream = StreamKey.toRead(call, call.word(1));
    reply.integer(stream == null ? 0 : stream.length());
  }

  private static void xSetId(Call call, RespWriter reply) {
    StreamId last = StreamIds.of(call, 2);
    long added = -1;
    StreamId lastDeleted = StreamId.MIN;
    for (int i = 3; i < call.count(); i += 2) {
      boolean hasValue = i + 1 < call.count();
      if (hasValue && call.is(i, "ENTRIESADDED")) {
        added = call.integer(i + 1);
        if (added < 0) {
          throw new RespError("ERR entries_added must be positive");
        }
      } else if (hasValue && call.is(i, "MAXDELETEDID")) {
        lastDeleted = StreamIds.of(call, i + 1);
        if (last.isBefore(lastDeleted)) {
          throw new RespError(
              "ERR The ID specified in XSETID is smaller than the provided max_deleted_entry_id");
        }
      } else {
        throw RespError.syntax();
      }
    }
    StreamKey key = StreamKey.toWrite(call, call.word(1));
    if (!key.exists()) {
      throw RespError.noSuchKey();
    }
    // An AOF or a primary of Redis 7.0 may contain such a command.
    boolean isFromLog = call.keyspace().expiry().keepsTheDead();
    if (!isFromLog && last.isBefore(key.stream().lastDeleted())) {
      throw new RespError(
          "ERR The ID specified in XSETID is smaller than current max_deleted_entry_id");
    }
    setId(key.stream(), last, lastDeleted, added);
    key.changed(1);
    reply.ok();
  }

  private static void setId(StreamValue stream, StreamId last, StreamId lastDeleted, long added) {
    if (stream.length() > 0 && last.isBefore(stream.lastLive())) {
      throw new RespError(
          "ERR The ID specified in XSETID is smaller than the target stream top item");
    }
    if (added != -1 && stream.length() > added) {
      throw new RespError(
          "ERR The entries_added specified in XSETID is smaller than the target stream length");
    }
    stream.note(
        stream.first(),
        last,
        lastDeleted.equals(StreamId.MIN) ? stream.lastDeleted() : lastDeleted,
        added == -1 ? stream.added() : added);
  }
}
