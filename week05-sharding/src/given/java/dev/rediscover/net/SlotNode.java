package dev.rediscover.net;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.command.CommandFlag;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.KeySpec;
import dev.rediscover.command.Rows;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.sharding.Redirects;
import dev.rediscover.sharding.SlotOwner;
import dev.rediscover.sharding.SlotTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// A node of the week's cluster: your store and your commands, behind a gate that sends clients to the node that has
/// their keys.
///
/// Thread: any; what it knows of slots is guarded by the lock of its [SingleNode].
final class SlotNode implements AutoCloseable {
  private final SingleNode node = new SingleNode(System::currentTimeMillis);
  private final SlotTable slots = new SlotTable();
  private final Redirects redirects = new Redirects(slots);
  private final RespServer server;
  private final SlotOwner self;

  /// The clients whose last word was ASKING.
  private final Set<Long> asking = new HashSet<>();

  /// Serves on this machine.
  ///
  /// @param number from 0: its id is made of it
  /// @param port 0 for a free one
  /// @param mover is asked to move slots
  /// @throws IOException if the port is taken
  SlotNode(int number, int port, ClusterCommands.Mover mover) throws IOException {
    node.plugIn(this::pass);
    new ClusterCommands(slots, mover).addTo(node.table());
    Rows rows = new Rows(node.table(), CommandGroup.CLUSTER);
    rows.add("ASKING", 1, KeySpec.NONE, this::asking, CommandFlag.FAST);
    // Every node here is a primary, so there are no copies to read from.
    rows.add("READONLY", 1, KeySpec.NONE, (_, reply) -> reply.ok(), CommandFlag.FAST);
    server = RespServer.start(node, port, RespServer.CLIENTS_MAX, Throwable::printStackTrace);
    self =
        new SlotOwner(String.format(Locale.ROOT, "%040x", number + 1), "127.0.0.1", server.port());
    node.inside(() -> {
      slots.self(self.id());
      slots.serving(true);
    });
  }

  /// How the others know this node.
  SlotOwner self() {
    return self;
  }

  /// The node without its gate. Go [SingleNode#inside(Runnable)] before you touch [#slots()].
  SingleNode node() {
    return node;
  }

  /// Who has which slot, as this node sees it.
  SlotTable slots() {
    return slots;
  }

  private void asking(Call call, RespWriter reply) {
    asking.add(call.session().id());
    reply.ok();
  }

  /// Lets a command on keys pass if they are here, and tells the client where to go if not.
  private boolean pass(Call call, RespWriter reply) {
    boolean isAsking = !asking.isEmpty() && asking.remove(call.session().id());
    List<Slice> keys = new ArrayList<>();
    call.command().keys().forEach(call.words(), (at, _) -> keys.add(call.word(at)));
    if (keys.isEmpty()) {
      return true;
    }
    String refusal =
        redirects.refusal(
            new Redirects.Request(
                keys,
                key -> call.keyspace().exists(key),
                call.command().isWrite(),
                isAsking,
                false));
    if (refusal != null) {
      throw new RespError(refusal);
    }
    return true;
  }

  /// What is to be done ten times a second.
  void tick() {
    node.tick();
  }

  @Override
  public void close() {
    server.close();
  }
}
