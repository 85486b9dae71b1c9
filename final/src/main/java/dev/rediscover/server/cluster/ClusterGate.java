package dev.rediscover.server.cluster;

import dev.rediscover.bus.PlainPorts;
import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.command.Command;
import dev.rediscover.command.CommandFlag;
import dev.rediscover.command.KeySpec;
import dev.rediscover.command.traits.CommandTraits;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.connection.Client;
import dev.rediscover.connection.gate.FeatureGate;
import dev.rediscover.connection.gate.Pause;
import dev.rediscover.engine.SlotHash;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.scripting.ScriptRun;
import dev.rediscover.sharding.Redirects;
import dev.rediscover.sharding.Redirects.Request;
import dev.rediscover.sharding.SlotSet;
import dev.rediscover.sharding.SlotTable;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Sends clients of a cluster to the node that has their keys: [NamedKeys] finds the keys, [Redirects] decides.
///
/// Nearly every command names one key, in a slot that is ours and stays ours: that passes after one look. Outside
/// a cluster nothing is asked.
///
/// Thread: engine.
public final class ClusterGate implements FeatureGate.Checks {
  private static final Predicate<Slice> EACH = _ -> true;

  private final SlotTable slots;
  private final PlainPorts plainPorts;
  private final NamedKeys named = new NamedKeys();
  private final SlotSet inDoubt = new SlotSet();
  private final Redirects commands;

  /// For channels of a shard: they have slots as keys have.
  private final Redirects channels;

  private boolean isOn;

  /// Whether the last command that may run a script had ASKING before it: then so have those of the script.
  private boolean scriptIsAsking;

  private Consumer<Client> whenAsked = client -> {};

  /// @param slots who owns which
  /// @param plainPorts where clients are sent that don't encrypt
  public ClusterGate(SlotTable slots, PlainPorts plainPorts) {
    this.slots = slots;
    this.plainPorts = plainPorts;
    this.commands = new Redirects(slots);
    this.channels = new Redirects(slots);
  }

  /// This is a node of a cluster: from here on clients are sent elsewhere.
  public void on() {
    isOn = true;
  }

  /// Has somebody told of each client that is sent after a key which has just left: before it hears of that.
  public void whenAsked(Consumer<Client> listener) {
    whenAsked = listener;
  }

  /// The paused slots whose commands get an error instead of waiting. The caller may change the set.
  public SlotSet slotsInDoubt() {
    return inDoubt;
  }

  /// Says what is served while the cluster is down: commands that only read, channels of a shard.
  public void whenDown(boolean servesReads, boolean servesChannels) {
    commands.readsWhenDown(servesReads);
    channels.readsWhenDown(servesChannels);
  }

  @Override
  public boolean pass(Call call, RespWriter reply) {
    if (isOn) {
      Client client = Client.of(call.session());
      int onlyKey = call.command().keys().onlyKey();
      if (onlyKey == 0
          || ClusterClientState.isAsking(client)
          || !isSettled(SlotHash.of(call.word(onlyKey)))) {
        return check(call, client);
      }
    }
    return true;
  }

  private boolean isSettled(int slot) {
    return slots.isSettled(slot) && slots.isServing();
  }

  /// @return false if the command has to wait
  private boolean check(Call call, Client client) {
    if (client.peer() == Client.Peer.SOURCE) {
      // It brings slots that are not ours yet.
      return true;
    }
    boolean isAsking = ClusterClientState.isAsking(client) || call.command().is(CommandFlag.ASKING);
    scriptIsAsking = isAsking;
    if (ClusterClientState.isAsking(client)) {
      ClusterClientState.setAsking(client, isGoingOn(call.command(), client));
    }
    int slot = named.slot(call);
    if (slot == NamedKeys.NONE || slot != NamedKeys.SEVERAL && isSettled(slot)) {
      return true;
    }
    if (isPaused(slot, call)) {
      if (inDoubt.has(slot)) {
        throw new RespError("TRYAGAIN The target of this slot's migration does not answer");
      }
      client.state().hold(call.words());
      return false;
    }
    String refusal = refusal(call, client, isAsking);
    if (refusal != null) {
      if (refusal.startsWith("ASK ")) {
        whenAsked.accept(client);
      }
      throw new RespError(forClient(refusal, client));
    }
    return true;
  }

  /// Whether the handover of a slot keeps a client's or a script's command from running now.
  private boolean isPaused(int slot, Call call) {
    return slot != NamedKeys.SEVERAL
        && slots.isServing()
        && slots.waits(slot, Pause.mayReplicate(call));
  }

  private static boolean isWrite(Command command, Client client) {
    return command.isWrite()
        || client.writesInTransaction() && CommandTraits.has(command, Trait.EXECUTES_TRANSACTION);
  }

  /// ASKING holds for one command, or for one transaction: whether that goes on after this command.
  private static boolean isGoingOn(Command command, Client client) {
    return CommandTraits.has(command, Trait.STARTS_TRANSACTION)
        || client.isInTransaction() && !CommandTraits.has(command, Trait.ENDS_ASKING);
  }

  /// Refuses a command of a script if this node hasn't its keys. Nobody is sent elsewhere in the middle of a script.
  ///
  /// @return the slot of its keys, or [ScriptRun#NO_SLOT] if there are none, or several slots
  @Override
  public int slotForScript(Call call, Client client) {
    if (!isOn) {
      return ScriptRun.NO_SLOT;
    }
    int slot = named.slot(call);
    if (slot == NamedKeys.NONE) {
      return ScriptRun.NO_SLOT;
    }
    if (isPaused(slot, call)) {
      // A script cannot wait halfway. One that declares the key has waited before it began.
      throw new RespError(
          "ERR Script attempted to access an undeclared key in a slot that is being handed over");
    }
    boolean isSettled = slot != NamedKeys.SEVERAL && isSettled(slot);
    String refusal = isSettled ? null : refusal(call, client, scriptIsAsking);
    if (refusal != null) {
      throw new RespError("ERR " + inScript(refusal, call.command().name()));
    }
    return slot;
  }

  private static String inScript(String refusal, String command) {
    if (refusal.startsWith("CROSSSLOT")) {
      return "Command '"
          + command
          + "' in script attempted to access keys that don't hash to the same slot";
    } else if (refusal.startsWith("TRYAGAIN")) {
      return "Unable to execute multiple keys command '"
          + command
          + "' in script because undeclared keys were accessed during rehashing of the slot";
    } else if (refusal.startsWith("CLUSTERDOWN Hash slot")) {
      return "Script attempted to access a slot not served";
    } else if (!refusal.startsWith("CLUSTERDOWN")) {
      return "Script attempted to access a non local key in a cluster node";
    }
    return refusal.endsWith("down")
        ? "Script attempted to execute a command while the cluster is down"
        : "Script attempted to execute a write command while the cluster is down and readonly";
  }

  private String refusal(Call call, Client client, boolean isAsking) {
    Command command = call.command();
    List<Slice> keys = named.all(call);
    if (namesOnlyChannels(command, client)) {
      return channels.refusal(new Request(keys, EACH, false, isAsking, true));
    }
    if (CommandTraits.has(command, Trait.MIGRATES_KEYS)) {
      // It moves what is here, whichever way the slot is going.
      return commands.refusal(new Request(keys, EACH, true, true, false));
    }
    boolean isWrite = isWrite(command, client);
    Predicate<Slice> isHere = key -> call.keyspace().exists(key);
    return commands.refusal(
        new Request(keys, isHere, isWrite, isAsking, ClusterClientState.isReadOnly(client)));
  }

  /// Whether a command, or the transaction that it executes, names shard channels but no keys.
  private static boolean namesOnlyChannels(Command command, Client client) {
    if (client.isInTransaction() && CommandTraits.has(command, Trait.EXECUTES_TRANSACTION)) {
      return !client.writesInTransaction()
          && client.transaction().commands().stream()
              .allMatch(each -> each.command().keys().isNone());
    }
    KeySpec spec = command.keys();
    return !spec.parts().isEmpty() && spec.isNone();
  }

  /// Whether nobody will publish to a channel of a shard here any more.
  public boolean hasLeft(Slice channel) {
    int slot = SlotHash.of(channel);
    return !slots.isMine(slot) && !slots.isCopy(slot) && slots.importingFrom(slot) == null;
  }

  /// What a client is told that waits for keys in vain, or null if it may wait on.
  ///
  /// @param key one of them: all are in one slot
  public String refusalToWait(Command command, Slice key, Client client) {
    String refusal =
        isOn
            ? commands.refusalToWait(key, command.isWrite(), ClusterClientState.isReadOnly(client))
            : null;
    return refusal == null ? null : forClient(refusal, client);
  }

  private String forClient(String refusal, Client client) {
    return client.isEncrypted() ? refusal : plainPorts.redirect(refusal, slots);
  }
}
