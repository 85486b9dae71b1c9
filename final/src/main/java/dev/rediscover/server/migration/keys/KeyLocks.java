package dev.rediscover.server.migration.keys;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.command.Command;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.traits.CommandTraits;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.connection.Client;
import dev.rediscover.connection.gate.KeyLockGate;
import dev.rediscover.connection.gate.Pause;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.resp.Words;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Keys that nobody may change for now, since they are on their way to another server: whoever reads them is
/// served, whoever would change one waits.
///
/// ```
///   MIGRATE k sets out      INCR k      GET k         k is there, and deleted here
///   ├───────────────────────┼───────────┼─────────────┼──▶ INCR k runs
///                           waits       is served
/// ```
///
/// A lock is on a name, in whatever database: two databases seldom have the same. Commands that name no key
/// and may change any, as FLUSHALL, wait for all locks, and so do transactions and scripts that may write.
///
/// Thread: engine.
public final class KeyLocks implements KeyLockGate {
  private final Set<Slice> keys = new HashSet<>();
  private List<Client> waiting = new ArrayList<>();

  /// Locks keys that are not locked yet.
  ///
  /// @param names copies, which nobody changes
  void lock(Collection<Slice> names) {
    keys.addAll(names);
  }

  /// Lets those go on who waited, after the commands that run now. Who waits for another lock as well waits
  /// again.
  void unlock(Collection<Slice> names) {
    names.forEach(keys::remove);
    List<Client> resumed = waiting;
    waiting = new ArrayList<>();
    resumed.forEach(Client::resume);
  }

  @Override
  public boolean pass(Call call, RespWriter reply) {
    if (keys.isEmpty() || !concern(call)) {
      return true;
    }
    Client client = Client.of(call.session());
    client.state().hold(call.words());
    waiting.add(client);
    return false;
  }

  private boolean concern(Call call) {
    boolean mayWriteAnyKey =
        CommandTraits.has(call, Trait.EXECUTES_TRANSACTION)
            || call.command().group() == CommandGroup.SCRIPTING;
    return mayWriteAnyKey ? Pause.mayReplicate(call) : concern(call.command(), call.words());
  }

  @Override
  public boolean concern(Command command, Words words) {
    if (keys.isEmpty() || !command.isWrite()) {
      return false;
    }
    if (command.keys().isNone()) {
      return true;
    }
    boolean[] found = {false};
    command.keys().forEach(words, (at, _) -> found[0] |= keys.contains(words.word(at)));
    return found[0];
  }

  @Override
  public void holdAgain(Client client, Words command) {
    client.state().holdAgain(command);
    waiting.add(client);
  }
}
