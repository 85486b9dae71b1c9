package dev.rediscover.server.cluster;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.command.KeyFlag;
import dev.rediscover.command.KeyVisitor;
import dev.rediscover.command.traits.CommandTraits;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.connection.Client;
import dev.rediscover.engine.SlotHash;
import dev.rediscover.resp.Words;
import dev.rediscover.transaction.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Finds the keys that a command names, and their slots. EXEC names all that its transaction does.
///
/// Thread: engine.
public final class NamedKeys {
  /// The slot of no keys.
  static final int NONE = -1;

  /// That of keys in different slots.
  static final int SEVERAL = -2;

  private final KeyVisitor inSlot = this::noteSlot;
  private Words words;
  private int slot;

  /// The one slot of all keys, or [#NONE], or [#SEVERAL]. Makes no object.
  int slot(Call call) {
    slot = NONE;
    visit(call, inSlot);
    return slot;
  }

  private void noteSlot(int position, Set<KeyFlag> flags) {
    int keySlot = SlotHash.of(words.word(position));
    slot = slot == NONE || slot == keySlot ? keySlot : SEVERAL;
  }

  /// The keys, in the order in which they're named. Valid until the command ends.
  public List<Slice> all(Call call) {
    List<Slice> keys = new ArrayList<>();
    visit(call, (position, _) -> keys.add(words.word(position)));
    return keys;
  }

  private void visit(Call call, KeyVisitor visitor) {
    if (!Client.of(call.session()).isInTransaction()
        || !CommandTraits.has(call, Trait.EXECUTES_TRANSACTION)) {
      words = call.words();
      call.command().keys().forEach(words, visitor);
    } else {
      for (Transaction.Queued queued : Client.of(call.session()).transaction().commands()) {
        words = queued.words();
        queued.command().keys().forEach(words, visitor);
      }
    }
    words = null;
  }
}
