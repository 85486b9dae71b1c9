package dev.rediscover.history;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/// Notes what clients ask and what they are told, while they do.
///
/// Thread: any.
/// Invariant: no two moments are the same, so it's certain which of two commands ended before the other began.
public final class History {
  /// A command on its way. As long as nobody says how it ended, nobody knows.
  public final class Call {
    private final int client;
    private final List<String> command;
    private final long from;

    private Call(int client, List<String> command, long from) {
      this.client = client;
      this.command = command;
      this.from = from;
    }

    /// The answer has come.
    public void answered(String answer) {
      end(this, answer);
    }

    /// It was refused: it did nothing, and never will.
    public void refused() {
      end(this, null);
    }
  }

  private final LongSupplier clock;
  private final Map<Long, Call> open = new TreeMap<>();
  private final List<Operation> answered = new ArrayList<>();
  private long last = Long.MIN_VALUE;

  /// By the clock of this machine, in nanoseconds.
  public History() {
    this(System::nanoTime);
  }

  /// By another clock, which never goes back.
  public History(LongSupplier clock) {
    this.clock = clock;
  }

  private long moment() {
    last = Math.max(last + 1, clock.getAsLong());
    return last;
  }

  /// A client asks. Call it before the command leaves.
  public synchronized Call ask(int client, String... command) {
    Call call = new Call(client, List.of(command), moment());
    open.put(call.from, call);
    return call;
  }

  private synchronized void end(Call call, String answer) {
    if (open.remove(call.from) == null) {
      throw new IllegalStateException("has ended before: " + call.command);
    }
    if (answer != null) {
      answered.add(new Operation(call.client, call.command, answer, call.from, moment()));
    }
  }

  /// All that was asked until now and not refused.
  public synchronized List<Operation> operations() {
    List<Operation> all = new ArrayList<>(answered);
    for (Call call : open.values()) {
      all.add(new Operation(call.client, call.command, null, call.from, Operation.NEVER));
    }
    return all;
  }

  /// Looks for an order that explains all answers.
  ///
  /// @return what can't be explained, or null if all can
  public Anomaly check(Model<?> model) {
    return check(operations(), model);
  }

  /// The same for operations from elsewhere, in any order.
  public static Anomaly check(List<Operation> operations, Model<?> model) {
    Map<String, List<Operation>> keys = new LinkedHashMap<>();
    for (Operation operation : operations) {
      keys.computeIfAbsent(operation.key(), _ -> new ArrayList<>()).add(operation);
    }
    for (List<Operation> ofKey : keys.values()) {
      OrderSearch<?> search = new OrderSearch<>(model, ofKey);
      if (!search.succeeds()) {
        return Anomaly.in(ofKey, model, search.explained());
      }
    }
    return null;
  }
}
