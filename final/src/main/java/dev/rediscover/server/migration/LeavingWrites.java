package dev.rediscover.server.migration;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Command;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.WriteLog;
import dev.rediscover.command.traits.CommandTraits;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.resp.RespReader;
import dev.rediscover.resp.Words;
import dev.rediscover.sharding.Slots;
import dev.rediscover.storage.ReplayLimits;
import java.util.List;

/// Hears of every write while slots leave this node, and tells those whose slot it is in.
///
/// Thread: engine.
final class LeavingWrites implements WriteLog {
  private static final int NO_KEY = -1;

  private final CommandTable table;
  private final List<ExportJob> leaving;
  private final RespReader reader = new RespReader(ReplayLimits.RESP);
  private int slot;

  /// @param leaving all that leave, also later
  LeavingWrites(CommandTable table, List<ExportJob> leaving) {
    this.table = table;
    this.leaving = leaving;
  }

  @Override
  public boolean isOn() {
    for (int i = 0; i < leaving.size(); i++) {
      if (leaving.get(i).forwardsWrites()) {
        return true;
      }
    }
    return false;
  }

  @Override
  public void append(int database, Slice resp) {
    reader.feed(resp.array(), resp.offset(), resp.offset() + resp.length());
    try {
      tell(resp);
    } finally {
      reader.release();
    }
  }

  private void tell(Slice resp) {
    Words words = new Words();
    while (reader.next(words)) {
      Command command = table.resolve(words).command();
      if (CommandTraits.has(command, Trait.STARTS_TRANSACTION)) {
        leaving.forEach(each -> each.setInTransaction(true));
      } else if (CommandTraits.has(command, Trait.EXECUTES_TRANSACTION)) {
        leaving.forEach(each -> each.setInTransaction(false));
      }
      slot = NO_KEY;
      command.keys().forEach(words, (position, _) -> slot = Slots.of(words.word(position)));
      for (ExportJob each : leaving) {
        if (slot != NO_KEY && each.migration.slots.has(slot)) {
          each.written(resp);
        }
      }
    }
  }
}
