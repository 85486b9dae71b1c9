package dev.rediscover.server.raft;

import static dev.rediscover.command.CommandFlag.ADMIN;
import static dev.rediscover.command.CommandFlag.LOADING;
import static dev.rediscover.command.CommandFlag.NOSCRIPT;
import static dev.rediscover.command.CommandFlag.STALE;
import static dev.rediscover.command.KeySpec.NONE;
import static dev.rediscover.types.MapReply.field;
import static java.util.Objects.requireNonNull;

import dev.rediscover.command.Call;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.consensus.Member;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.server.raft.RaftConsistencyCheck.CheckResult;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// The RAFT subcommands that verify and restore the group's data: CHECK, DIGEST and RESTORE.
///
/// Thread: engine.
@NullMarked
record RaftDataCommands(RaftMode group, PendingReplies pending) {
  void addTo(CommandRows rows) {
    rows.add("CHECK", 2, NONE, this::check, ADMIN, NOSCRIPT, STALE)
        .doc("7.0.0", "O(N) for N keys", "Compares the members' digests at one log index.");
    rows.add("DIGEST", 3, NONE, this::digest, ADMIN, NOSCRIPT, LOADING, STALE)
        .doc("7.0.0", "O(1)", "Internal: returns a member's digest for RAFT CHECK.");
    rows.add("RESTORE", -3, NONE, this::restore, ADMIN, NOSCRIPT, LOADING, STALE)
        .doc("7.0.0", "O(N) for N keys", "Loads an RDB file into the group through the Raft log.")
        .syntax("file [REPLACE]");
  }

  private void requireLeader(Call call) {
    if (call.isNested()) {
      throw new RespError("ERR Command not allowed inside a transaction");
    }
    group.requireLeader();
  }

  private void check(Call call, RespWriter reply) {
    requireLeader(call);
    List<Member> members;
    try {
      members = requireNonNull(group.log(), "a leader's log").members();
    } catch (IOException closed) {
      throw new RespError("ERR " + closed.getMessage());
    }
    pending.await(call, group.check(members), "The check failed", RaftDataCommands::write);
  }

  private static void write(CheckResult result, RespWriter reply) {
    boolean differ = Set.copyOf(result.digests().values()).size() > 1;
    reply.map(4);
    field(reply, "status", differ ? "mismatch" : result.errors().isEmpty() ? "ok" : "incomplete");
    field(reply, "index", result.index());
    reply.bulk("digests");
    write(result.digests(), reply);
    reply.bulk("errors");
    write(result.errors(), reply);
  }

  private static void write(Map<Member, String> texts, RespWriter reply) {
    reply.map(texts.size());
    texts.forEach((member, text) -> field(reply, member.address(), text));
  }

  /// Replies with an array that is empty until this member has applied the check's marker.
  private void digest(Call call, RespWriter reply) {
    String digest = group.digest(call.word(2).toString());
    reply.array(digest == null ? 0 : 1);
    if (digest != null) {
      reply.bulk(digest);
    }
  }

  private void restore(Call call, RespWriter reply) {
    boolean replaces = call.words().count() == 4 && call.is(3, "REPLACE");
    if (call.words().count() > 3 && !replaces) {
      throw new RespError("ERR syntax error");
    }
    group.requireIdle();
    requireLeader(call);
    String name = call.word(2).toString();
    if (name.isEmpty() || name.contains("/") || name.contains("\\")) {
      throw new RespError("ERR Give the name of a file in the server's dir, not a path");
    }
    boolean hasData = call.databases().size() > 0 || !call.databases().libraries().isEmpty();
    if (hasData && !replaces) {
      throw new RespError("BUSYKEY The group already has data. Add REPLACE to delete it");
    }
    pending.await(
        call, group.restore(name), "The restore failed", (keys, out) -> out.integer(keys));
  }
}
