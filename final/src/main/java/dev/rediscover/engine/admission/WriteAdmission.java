package dev.rediscover.engine.admission;

import dev.rediscover.command.Call;
import dev.rediscover.command.Command;
import dev.rediscover.command.CommandFlag;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.traits.CommandTraits;
import dev.rediscover.command.traits.CostModel;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.engine.admission.MemoryAccount.Limit;
import dev.rediscover.eviction.MemoryLimit;
import dev.rediscover.rdb.DumpPayload;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.resp.Words;
import dev.rediscover.transaction.Transaction;
import dev.rediscover.transaction.TransactionClient;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Admission control for writes: refuses a command with `OOM`, before it changes anything, if its
/// estimated cost does not fit under the memory ceiling.
///
/// Commands from the AOF, a primary or the Raft log are never refused, because they are already
/// acknowledged.
///
/// Thread: engine.
@NullMarked
public final class WriteAdmission {
  /// A transaction that adds no data may queue this much whatever the usage is.
  private static final long SHORT_QUEUE_BYTES = 256 << 10;

  private final MemoryBudget budget;
  private IntSupplier logCopySource = () -> 0;
  private LongConsumer refusalListener = _ -> {};

  /// Read again whenever the allowance is used up, which every large request does.
  private int logCopies;

  /// The same write command usually comes many times in a row.
  private @Nullable Command lastCommand;

  private CostModel lastKind = CostModel.PLAIN;

  public WriteAdmission(MemoryBudget budget) {
    this.budget = budget;
  }

  /// Sets how many copies of a write are made to log it.
  public void setLogCopies(IntSupplier copies) {
    logCopySource = copies;
  }

  /// Sets the listener that gets the estimated cost of each refused command.
  public void onRefusal(LongConsumer listener) {
    refusalListener = listener;
  }

  /// Admits a write command.
  ///
  /// @param isFirst whether a refusal leaves no script or transaction half done
  /// @return false if it only reads with these arguments, or leaves the writing to a script
  /// @throws RespError if there is no memory for it
  public boolean admit(Call call, boolean isFirst) {
    Command command = call.command();
    Words words = call.words();
    CostModel kind = costModel(command);
    boolean isSimple =
        kind == CostModel.PLAIN
            || kind == CostModel.REMOVAL
            || (kind == CostModel.INSERT && !budget.isTight());
    long growth = isSimple ? 0 : growth(kind, call);
    if (budget.watchesCopies() && words.count() > 1) {
      budget.noteCopy(WriteCost.stringLength(call.keyspace(), words.word(1)));
    }
    if (!budget.tryTake(WriteCost.ofRequest(words, logCopies) + growth)) {
      admitSlowly(kind, call, growth, isFirst);
    }
    if (isSimple) {
      return command.group() != CommandGroup.SCRIPTING
          || CommandTraits.has(command, Trait.MANAGES_FUNCTIONS);
    }
    return !WriteCost.onlyReads(kind, words);
  }

  /// The gate for commands from a log or a primary: reclaims free space and lets them all pass.
  public boolean admitReplayed(Call call, RespWriter reply) {
    CostModel kind = costModel(call.command());
    long growth =
        kind == CostModel.INSERT ? 0 : WriteCost.ofGrowth(kind, call.words(), call.keyspace(), 0);
    budget.reclaimForReplay(WriteCost.ofRequest(call.words(), 0) + growth);
    return true;
  }

  @SuppressWarnings("ReferenceEquality") // The cache is keyed by the row's identity.
  private CostModel costModel(Command command) {
    if (command != lastCommand) {
      lastCommand = command;
      lastKind = CommandTraits.cost(command);
    }
    return lastKind;
  }

  private long growth(CostModel kind, Call call) {
    return WriteCost.ofGrowth(kind, call.words(), call.keyspace(), logCopySource.getAsInt());
  }

  private void admitSlowly(CostModel kind, Call call, long knownGrowth, boolean isFirst) {
    if (call.isNested()) {
      // The buffer doubles when it is full, and no check of the heap precedes that.
      budget.limitAof(0);
    }
    Words words = call.words();
    logCopies = logCopySource.getAsInt();
    long growth = kind == CostModel.INSERT ? growth(kind, call) : knownGrowth;
    long bytes = WriteCost.ofRequest(words, logCopies) + growth;
    long valueBytes = WriteCost.newLength(kind, words, call.keyspace());
    for (int i = 1; i < words.count(); i++) {
      valueBytes = Math.max(valueBytes, words.word(i).length());
    }
    if (kind == CostModel.RESTORE && DumpPayload.isString(words.word(3))) {
      valueBytes = Math.max(valueBytes, growth / 2);
    }
    long kept = WriteCost.ofRequest(words, 0) + growth - replacedBytes(call, growth);
    Limit limit = limitOf(kind, call);
    long stored = limit == Limit.HEAP ? 0 : valueBytes;
    long size = isFirst ? WriteCost.ofElements(words) + growth : MemoryDemand.UNBOUNDED;
    var demand = new MemoryDemand(bytes, kept, stored, words.count() / 2, size);
    require(budget.take(demand, limit), bytes);
  }

  /// Returns the size of a string that is counted now but gone after the command.
  private static long replacedBytes(Call call, long growth) {
    CommandGroup group = call.command().group();
    boolean replaces = group == CommandGroup.STRING || group == CommandGroup.BITMAP;
    long replaced = replaces ? WriteCost.stringLength(call.keyspace(), call.word(1)) : 0;
    return Math.min(replaced, call.words().wordBytes() + growth);
  }

  private static Limit limitOf(CostModel kind, Call call) {
    if (kind == CostModel.REMOVAL || kind == CostModel.SPOP || kind == CostModel.MIGRATE) {
      return Limit.HEAP;
    }
    boolean isStrict = call.command().is(CommandFlag.DENYOOM) && !call.isNested();
    return isStrict ? Limit.CEILING : Limit.OVERDRAFT;
  }

  /// Admits a command between MULTI and EXEC: EXEC for the whole transaction, any other command for
  /// its place in the queue.
  ///
  /// @throws RespError if there is no memory for it
  public void admitInTransaction(Call call) {
    Transaction transaction = ((TransactionClient) call.session()).transaction();
    if (CommandTraits.has(call, Trait.EXECUTES_TRANSACTION)) {
      admitExec(call, transaction);
    } else if (!CommandTraits.has(call, Trait.ENDS_TRANSACTION) && !transaction.isDoomed()) {
      boolean addsData = call.command().is(CommandFlag.DENYOOM);
      Limit other = transaction.queuedBytes() < SHORT_QUEUE_BYTES ? Limit.HEAP : Limit.OVERDRAFT;
      Words words = call.words();
      long bytes = words.copyBytes();
      if (addsData && bytes > SHORT_QUEUE_BYTES) {
        // Its cost at EXEC is included, so that no key is evicted for a transaction that must fail.
        long request = WriteCost.ofRequest(words, logCopySource.getAsInt());
        long logBytes = request - WriteCost.ofRequest(words, 0);
        takeForTransaction(bytes + request, logBytes, WriteCost.ofElements(words), Limit.CEILING);
      } else {
        require(
            budget.tryTake(bytes) || budget.take(bytes, addsData ? Limit.CEILING : other), bytes);
      }
    }
  }

  private void admitExec(Call call, Transaction transaction) {
    if (transaction.writes()) {
      TransactionCost cost =
          TransactionCost.of(
              transaction, call.databases(), call.session().database(), logCopySource.getAsInt());
      // The queue has evicted one of the three parts already.
      long size = (cost.bytes() - cost.logBytes()) / 3 * 2;
      takeForTransaction(
          cost.bytes(), cost.logBytes(), size, cost.addsData() ? Limit.CEILING : Limit.HEAP);
    }
  }

  private void takeForTransaction(long bytes, long logBytes, long sizeBytes, Limit limit) {
    // The overdraft stays free for commands that need more than their estimate.
    long lent = budget.ceiling().temporaryBytesMax() - budget.ceiling().overdraftBytes();
    long kept = bytes - Math.min(logBytes, Math.max(0, lent));
    var demand = new MemoryDemand(bytes, kept, 0, 0, sizeBytes);
    require(budget.tryTake(bytes) || budget.take(demand, limit), bytes);
  }

  /// Returns whether a script may add data. Keys are evicted for it now, so that usually none
  /// disappears while it runs.
  public boolean hasRoomForScript() {
    return budget.tryTake(1 << 10) || budget.take(1 << 10, Limit.CEILING);
  }

  private void require(boolean granted, long bytes) {
    if (!granted) {
      refusalListener.accept(bytes);
      throw new RespError(MemoryLimit.OUT_OF_MEMORY);
    }
  }
}
