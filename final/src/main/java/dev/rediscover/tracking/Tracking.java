package dev.rediscover.tracking;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.command.Command;
import dev.rediscover.command.CommandFlag;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.Outcome;
import dev.rediscover.command.Session;
import dev.rediscover.command.traits.CommandTraits;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.pubsub.Subscriber;
import dev.rediscover.transaction.TransactionClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/// Remembers what clients have read, and tells them when it has changed: so they can keep it, and needn't ask again.
///
/// ```
///   client    GET grape         the server notes: this client has grape
///   somebody  SET grape 2       the note goes, and the client is told: invalidate grape
/// ```
///
/// What a command changes is told behind its reply, and what had to go to make room for it before that.
///
/// As long as no client wants that, a command costs a look at a field or two.
///
/// Thread: engine.
public final class Tracking {
  private record News(Tracker reader, Slice key) {}

  private final Map<Session, Tracker> trackers = new LinkedHashMap<>();
  private final ReadKeys readKeys = new ReadKeys();
  private final Prefixes prefixes = new Prefixes();
  private final List<News> news = new ArrayList<>();
  private LongFunction<Subscriber> clients = _ -> null;
  private LongSupplier keysMax = () -> 0;
  private LongPredicate hasMemory = _ -> true;
  private boolean allAreGone;

  /// Whether keys are not remembered until the pending flush message has been sent.
  private boolean isFull;

  /// Whose command runs, if that client keeps what it reads, or else null.
  private Tracker running;

  /// Whether the script that runs has read something.
  private boolean scriptHasRead;

  private boolean ignoresDeclaredKeys;

  /// Sets whether only the keys that a script reads are tracked, and not also those it declares.
  public void setIgnoresDeclaredKeys(boolean yes) {
    ignoresDeclaredKeys = yes;
  }

  /// @param find finds a client by its id
  /// @param max how many keys are remembered at most; 0: any number
  public void plugIn(LongFunction<Subscriber> find, LongSupplier max) {
    clients = find;
    keysMax = max;
  }

  /// Sets what is asked before the table of read keys grows by so many bytes. If that refuses, the
  /// table is emptied and all clients are told to drop their caches.
  public void limitMemory(LongPredicate admission) {
    hasMemory = admission;
  }

  /// Whether anybody wants to be told: if not, nobody need call the methods that tell of something.
  public boolean isOn() {
    return !trackers.isEmpty();
  }

  /// What a client wants, or null if it doesn't want to be told of anything.
  public Tracker of(Session client) {
    return trackers.get(client);
  }

  /// Tells a client from now on when keys change.
  ///
  /// @throws dev.rediscover.resp.RespError if what it wants now doesn't fit to what it wanted before
  public void begin(Subscriber client, TrackingOptions wanted) {
    client.reserveMemory(wanted.prefixBytes());
    Tracker tracker = trackers.get(client);
    TrackingOptions before = tracker == null ? null : tracker.options();
    wanted.check(before);
    if (tracker == null) {
      tracker = new Tracker(client, clients);
      trackers.put(client, tracker);
    }
    tracker.options(wanted.with(before));
    for (Slice prefix : tracker.options().prefixes()) {
      prefixes.add(prefix, tracker);
    }
  }

  /// Tells a client nothing more. What it has read is forgotten little by little.
  public void end(Session client) {
    Tracker gone = trackers.remove(client);
    if (gone != null) {
      gone.end();
      prefixes.remove(gone);
    }
    if (trackers.isEmpty()) {
      readKeys.clear();
    }
  }

  /// A client's command begins: what changes now was changed by that client.
  public void begins(Session client) {
    running = trackers.get(client);
  }

  /// A command has run, maybe as a part of another one. If it has read keys, the client has them now. Of a script's
  /// commands that isn't known, so all keys count that the script was given.
  public void ran(Call call, Outcome outcome) {
    if (running == null || outcome == Outcome.REJECTED || outcome == Outcome.ANSWERED) {
      return;
    }
    Command command = call.command();
    if (call.session().isScript()) {
      if (command.is(CommandFlag.READONLY)) {
        scriptHasRead = true;
        remember(call);
      }
      return;
    }
    boolean isScript = command.group() == CommandGroup.SCRIPTING;
    if (isScript ? scriptHasRead && !ignoresDeclaredKeys : command.is(CommandFlag.READONLY)) {
      remember(call);
    }
    scriptHasRead = false;
  }

  private void remember(Call call) {
    if (running.keepsWhatItReads()) {
      call.command().keys().forEach(call.words(), (position, _) -> remember(call.word(position)));
    }
  }

  private void remember(Slice key) {
    if (!isFull && !readKeys.add(key, running, hasMemory)) {
      isFull = true;
      cleared();
    }
  }

  /// The client's command has ended, and all that it has run.
  public void ended(Call call) {
    if (running != null && !isPartOfMore(call)) {
      running.excepted(false);
    }
    running = null;
  }

  /// CLIENT CACHING is about the next command, or about all from MULTI to EXEC.
  private static boolean isPartOfMore(Call call) {
    return call.command() == null
        || CommandTraits.has(call, Trait.KEEPS_CLIENT_CACHING)
        || call.session() instanceof TransactionClient client
            && client.transaction() != null
            && client.transaction().isOpen();
  }

  /// A key has changed.
  ///
  /// @param byCommand whether the command that runs has done it; if not, the key is dead or had to go
  public void changed(Slice key, boolean byCommand) {
    Tracker by = byCommand ? running : null;
    for (Tracker reader : readKeys.remove(key)) {
      if (reader.minds(by)) {
        news.add(new News(reader, key.copy()));
      }
    }
    prefixes.changed(key, by);
  }

  /// All keys of a database are gone.
  public void cleared() {
    readKeys.clear();
    news.clear();
    allAreGone = true;
  }

  /// The turn is over: sends what there is to be told.
  public void endTurn() {
    if (isOn()) {
      running = null;
      tellReaders();
      prefixes.tell();
    }
  }

  /// Sends what there is to be told to those who have read something, before the next reply is written.
  public void tellReaders() {
    if (allAreGone) {
      allAreGone = false;
      isFull = false;
      trackers.values().forEach(Tracker::tellAllAreGone);
    }
    if (keysMax.getAsLong() > 0) {
      readKeys.shrink(keysMax.getAsLong(), (reader, key) -> news.add(new News(reader, key)));
    }
    news.forEach(each -> each.reader().tell(each.key()));
    news.clear();
  }

  /// Clients that are told.
  public int clients() {
    return trackers.size();
  }

  /// Keys that somebody has read.
  public long keys() {
    return readKeys.size();
  }

  /// The same, each counted once for each reader.
  public long items() {
    return readKeys.items();
  }

  /// Prefixes that somebody wants to be told of.
  public int prefixes() {
    return prefixes.size();
  }
}
