package dev.rediscover.store;

import dev.rediscover.bytes.Slice;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Draws linked lists of handles, as in `3 plum -> 1 apple -> 3 plum (cycle)`.
@NullMarked
public final class ChainDrawing {
  private static final int KEY_BYTES = 10;
  private static final String ARROW = " -> ";

  /// What a structure requires of each record in a chain.
  @FunctionalInterface
  public interface Rule {
    /// Returns what is wrong with the live record that follows `before`, or an empty string.
    String faultOf(int before, int handle);
  }

  /// The handles of a chain, with its first fault and that fault's index, or "" and 0.
  public record Chain(List<Integer> handles, int focus, String fault) {}

  private final IntPredicate isLive;
  private final IntFunction<Slice> keyOf;
  private final int highest;
  private final BitSet reached = new BitSet();

  /// Prepares a drawing of the records with the handles 1 to `highest`.
  public ChainDrawing(int highest, IntPredicate isLive, IntFunction<Slice> keyOf) {
    this.highest = highest;
    this.isLive = isLive;
    this.keyOf = keyOf;
  }

  /// Follows a chain until it ends, repeats a record or reaches a handle that has no record.
  public Chain follow(int first, IntUnaryOperator next, Rule rule) {
    var handles = new ArrayList<Integer>();
    var seen = new HashSet<Integer>();
    var chain = new Chain(handles, 0, "");
    int before = Records.NONE;
    for (int at = first; at != Records.NONE; before = at, at = next.applyAsInt(at)) {
      handles.add(at);
      if (!isRecord(at) || !seen.add(at)) {
        String end = isRecord(at) ? "cycle" : isHandle(at) ? "freed" : "not a handle";
        return new Chain(handles, handles.size() - 1, end);
      }
      reached.set(at);
      String fault = rule.faultOf(before, at);
      if (chain.fault().isEmpty() && !fault.isEmpty()) {
        chain = new Chain(handles, handles.size() - 1, fault);
      }
    }
    return chain;
  }

  /// Draws a chain in one row, with as many records around its fault as fit.
  public String row(String start, Chain chain) {
    String label = (chain.fault().isEmpty() ? "  " : "! ") + start + ARROW;
    return chain.handles().isEmpty() ? label + "NONE" : fitted(label, chain, ARROW);
  }

  /// Lists the live records that [#follow] has not reached, if there are any.
  public Optional<String> unreachable() {
    List<Integer> lost =
        IntStream.rangeClosed(1, highest)
            .filter(handle -> isRecord(handle) && !reached.get(handle))
            .boxed()
            .toList();
    return lost.isEmpty()
        ? Optional.empty()
        : Optional.of(fitted("! unreachable: ", new Chain(lost, 0, ""), ", "));
  }

  private String fitted(String label, Chain chain, String separator) {
    int count = chain.handles().size();
    for (int shown = Math.min(count, Drawing.COLUMNS / separator.length()); ; shown--) {
      int from = Math.clamp((long) chain.focus() - shown / 2, 0, count - shown);
      String row = label + String.join(separator, cells(chain, from, from + shown));
      if (shown == 1 || row.length() <= Drawing.COLUMNS) {
        return row;
      }
    }
  }

  private List<String> cells(Chain chain, int from, int to) {
    var cells = new ArrayList<String>();
    if (from > 0) {
      cells.add("...");
    }
    for (int index = from; index < to; index++) {
      boolean isFaulty = index == chain.focus() && !chain.fault().isEmpty();
      cells.add(name(chain.handles().get(index)) + (isFaulty ? " (" + chain.fault() + ")" : ""));
    }
    if (to < chain.handles().size()) {
      cells.add("...");
    }
    return cells;
  }

  /// The handle and the start of its key, with `?` for a byte that is not printable ASCII.
  private String name(int handle) {
    if (!isRecord(handle)) {
      return String.valueOf(handle);
    }
    Slice key = keyOf.apply(handle);
    var name = new StringBuilder(handle + (key.isEmpty() ? " \"\"" : " "));
    for (int i = 0; i < Math.min(key.length(), KEY_BYTES); i++) {
      byte value = key.array()[key.offset() + i];
      name.append(value >= ' ' && value <= '~' ? (char) value : '?');
    }
    return name + (key.length() > KEY_BYTES ? "..." : "");
  }

  private boolean isHandle(int handle) {
    return handle > 0 && handle <= highest;
  }

  private boolean isRecord(int handle) {
    return isHandle(handle) && isLive.test(handle);
  }
}
