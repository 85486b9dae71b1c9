package dev.rediscover.transaction;

import static dev.rediscover.command.CommandFlag.ALLOW_BUSY;
import static dev.rediscover.command.CommandFlag.FAST;
import static dev.rediscover.command.CommandFlag.LOADING;
import static dev.rediscover.command.CommandFlag.NOSCRIPT;
import static dev.rediscover.command.CommandFlag.READONLY;
import static dev.rediscover.command.CommandFlag.SKIP_SLOWLOG;
import static dev.rediscover.command.CommandFlag.STALE;
import static dev.rediscover.command.KeyFlag.RO;
import static dev.rediscover.command.KeySpec.ALL;
import static dev.rediscover.command.KeySpec.NONE;

import dev.rediscover.command.Call;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.Session;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.command.traits.CommandTraits;
import dev.rediscover.command.traits.ReplyLimit;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.resp.Words;
import java.util.Set;

/// MULTI, EXEC, DISCARD, WATCH, UNWATCH.
///
/// ```
///   MULTI ──▶ open ──┬─ a command: QUEUED ──┐
///               ▲    └─ refused: marked ────┤
///               └───────────────────────────┘
///   EXEC:  marked ──▶ EXECABORT    a watched key changed ──▶ no array    else: runs all, in order
/// ```
///
/// A command that fails when EXEC runs it does not undo or stop the others. No other client's command
/// runs in between: one thread runs them all.
///
/// Thread: engine.
public final class TransactionCommands {
  private static final String ABORTED =
      "EXECABORT Transaction discarded because of previous errors.";

  private static final String DISCARDED = "EXECABORT Transaction discarded because of: ";

  /// The reply to a command that could not get its working memory.
  public static final String NO_MEMORY = "OOM not enough memory to run the command";

  private static final Set<String> REDIRECTS =
      Set.of("MOVED", "ASK", "CROSSSLOT", "TRYAGAIN", "CLUSTERDOWN");

  private final Watches watches;
  private final Runner runner;

  /// Runs a command that has been let through before.
  @FunctionalInterface
  public interface Runner {
    void run(Words command, Session session, RespWriter reply);
  }

  /// @param watches hears of all changes
  public TransactionCommands(Watches watches, Runner runner) {
    this.watches = watches;
    this.runner = runner;
  }

  /// Adds the rows.
  public void addTo(CommandTable table) {
    CommandRows rows = new CommandRows(table, CommandGroup.TRANSACTIONS);
    // formatter:off
    rows.add("DISCARD", 1, NONE, this::discard, NOSCRIPT, LOADING, STALE, FAST, ALLOW_BUSY)
        .doc("2.0.0", "O(N) for N queued commands",
             "Aborts the transaction and drops its queued commands.")
        .traits(Trait.ENDS_TRANSACTION, Trait.ENDS_ASKING, Trait.NEVER_QUEUED);
    rows.add("EXEC",    1, NONE, this::exec,    NOSCRIPT, LOADING, STALE, SKIP_SLOWLOG)
        .doc("1.2.0", "Depends on the queued commands.", "Runs the queued commands atomically.")
        .traits(Trait.EXECUTES_TRANSACTION, Trait.ENDS_TRANSACTION,
                Trait.ENDS_ASKING, Trait.NEVER_QUEUED);
    rows.add("MULTI",   1, NONE, this::multi,   NOSCRIPT, LOADING, STALE, FAST, ALLOW_BUSY)
        .doc("1.2.0", "O(1)", "Begins a transaction.")
        .traits(Trait.STARTS_TRANSACTION, Trait.NEVER_QUEUED);
    rows.add("UNWATCH", 1, NONE, this::unwatch, NOSCRIPT, LOADING, STALE, FAST, ALLOW_BUSY)
        .doc("2.2.0", "O(1)", "Stops watching all keys.");
    rows.add("WATCH",  -2, ALL.with(RO), this::watch,   NOSCRIPT, LOADING, STALE, FAST, ALLOW_BUSY)
        .doc("2.2.0", "O(1) for each key", "Makes the next EXEC fail if any of these keys changes.")
        .syntax("key ...").traits(Trait.NEVER_QUEUED);
    // formatter:on
  }

  private void multi(Call call, RespWriter reply) {
    Transaction transaction = transaction(call);
    if (transaction.isOpen()) {
      throw new RespError("ERR MULTI calls can not be nested");
    }
    transaction.open();
    reply.ok();
  }

  private void discard(Call call, RespWriter reply) {
    open(call, "ERR DISCARD without MULTI");
    forget(client(call));
    reply.ok();
  }

  private void exec(Call call, RespWriter reply) {
    TransactionClient client = client(call);
    Transaction transaction = open(call, "ERR EXEC without MULTI");
    boolean stale = watches.hasLost(transaction, call.databases());
    watches.release(transaction);
    try {
      if (transaction.isRefused()) {
        throw new RespError(ABORTED);
      }
      if (stale) {
        reply.nilArray();
        return;
      }
      reply.array(transaction.size());
      boolean hasOnlyRead = true;
      for (Transaction.Queued queued : transaction.commands()) {
        if (hasOnlyRead && !queued.command().is(READONLY)) {
          hasOnlyRead = false;
          abortIfReplyIsLost(client);
        }
        run(queued, client, reply);
      }
    } finally {
      forget(client);
    }
  }

  /// The writes may delete what the reads before them were to deliver, as DEL does after LRANGE.
  private static void abortIfReplyIsLost(TransactionClient client) {
    if (client instanceof ReplyLimit limit && !limit.hasRoomForReply(0)) {
      throw new RespError(DISCARDED + ReplyLimit.NO_ROOM);
    }
  }

  /// A read without memory fails like any other command, and the transaction goes on. If a write
  /// fails half-way, the runner has already stopped the server.
  private void run(Transaction.Queued queued, TransactionClient client, RespWriter reply) {
    long start = reply.mark();
    try {
      runner.run(queued.words(), client, reply);
    } catch (OutOfMemoryError full) {
      reply.rollback(start);
      reply.error(NO_MEMORY);
    }
  }

  private void watch(Call call, RespWriter reply) {
    Transaction transaction = transaction(call);
    if (transaction.isOpen()) {
      throw new RespError("ERR WATCH inside MULTI is not allowed");
    }
    if (!transaction.isStale()) {
      long keys = call.words().wordBytes();
      client(call).reserveMemory(keys + (call.count() - 1L) * Transaction.BYTES_PER_WATCH);
      for (int i = 1; i < call.count(); i++) {
        watches.watch(transaction, call.session().database(), call.keyspace(), call.word(i));
      }
    }
    reply.ok();
  }

  private void unwatch(Call call, RespWriter reply) {
    Transaction transaction = client(call).transaction();
    if (transaction != null && transaction.isOpen()) {
      watches.release(transaction);
      transaction.stale(false);
    } else {
      forget(client(call));
    }
    reply.ok();
  }

  /// Ends a connection's transaction and its watches: it is gone, or begins anew.
  public void forget(TransactionClient client) {
    if (client.transaction() != null) {
      watches.release(client.transaction());
      client.transaction(null);
    }
  }

  /// A command was refused before it could run or be queued: an open transaction is spoilt. If it was
  /// EXEC, that is over, and says so; but clients of a cluster must find the words that send them
  /// elsewhere where they always are.
  ///
  /// @param start the mark of the error in `reply`
  public void refused(Call call, RespWriter reply, long start) {
    if (!(call.session() instanceof TransactionClient client)) {
      return;
    }
    if (CommandTraits.has(call, Trait.EXECUTES_TRANSACTION)) {
      forget(client);
      if (isRedirect(call.error())) {
        return;
      }
      reply.rollback(start);
      reply.error(DISCARDED + bare(call.error()));
    } else if (client.transaction() != null && client.transaction().isOpen()) {
      client.transaction().refuse();
    }
  }

  private static boolean isRedirect(String error) {
    return REDIRECTS.contains(error.substring(0, Math.max(0, error.indexOf(' '))));
  }

  private static String bare(String error) {
    return error.startsWith("ERR ") ? error.substring("ERR ".length()) : error;
  }

  private static TransactionClient client(Call call) {
    return (TransactionClient) call.session();
  }

  private static Transaction transaction(Call call) {
    TransactionClient client = client(call);
    if (client.transaction() == null) {
      client.transaction(new Transaction());
    }
    return client.transaction();
  }

  private static Transaction open(Call call, String error) {
    Transaction transaction = client(call).transaction();
    if (transaction == null || !transaction.isOpen()) {
      throw new RespError(error);
    }
    return transaction;
  }
}
