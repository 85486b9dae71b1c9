package dev.rediscover.engine.admission;

import dev.rediscover.bytes.Numbers;
import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Command;
import dev.rediscover.command.CommandFlag;
import dev.rediscover.command.Databases;
import dev.rediscover.command.KeyFlag;
import dev.rediscover.command.traits.CommandTraits;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.resp.Words;
import dev.rediscover.store.Keyspace;
import dev.rediscover.transaction.Transaction;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The estimated memory that EXEC needs for all queued commands.
///
/// Each command is estimated against the data as it is before EXEC, plus the [EarlierResults] that
/// it copies. Growth counts once per key, because a thousand SETBITs on a new key allocate its
/// string only once.
///
/// Thread: engine.
///
/// @param bytes the estimate
/// @param logBytes the part of it that is copies of the arguments for the write logs
/// @param addsData whether one of the commands has the flag `denyoom`
@NullMarked
record TransactionCost(long bytes, long logBytes, boolean addsData) {
  private record Target(int database, Slice key) {}

  static TransactionCost of(
      Transaction transaction, Databases databases, int firstDatabase, int logCopies) {
    Map<Target, Long> growth = new HashMap<>();
    EarlierResults results = new EarlierResults();
    boolean copies =
        transaction.commands().stream().anyMatch(each -> EarlierResults.copies(each.command()) > 0);
    int database = firstDatabase;
    long sum = 0;
    long logBytes = 0;
    boolean addsData = false;
    for (Transaction.Queued queued : transaction.commands()) {
      Command command = queued.command();
      Words words = queued.words();
      if (command.isWrite()) {
        addsData |= command.is(CommandFlag.DENYOOM);
        long request = WriteCost.ofRequest(words, logCopies);
        sum += request;
        logBytes += request - WriteCost.ofRequest(words, 0);
        Keyspace keyspace = databases.get(database);
        long more = WriteCost.ofGrowth(CommandTraits.cost(command), words, keyspace, logCopies);
        if (copies) {
          more += results.add(command, words, writtenKey(command, words), keyspace, more);
        }
        if (more > 0) {
          growth.merge(new Target(database, writtenKey(command, words)), more, Math::max);
        }
      } else if (CommandTraits.has(command, Trait.SELECTS_DATABASE)) {
        long selected = Numbers.parseLong(words.word(1)).orElse(-1);
        database = selected >= 0 && selected < databases.count() ? (int) selected : database;
      }
    }
    for (long more : growth.values()) {
      sum += more;
    }
    return new TransactionCost(sum, logBytes, addsData);
  }

  private static Slice writtenKey(Command command, Words words) {
    int[] written = {0};
    command
        .keys()
        .forEach(
            words,
            (position, flags) -> written[0] = flags.contains(KeyFlag.RO) ? written[0] : position);
    return words.word(written[0]);
  }
}
