package dev.rediscover.store;

import dev.rediscover.bytes.Slice;
import java.util.ArrayList;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Draws a table's bucket arrays, and then the chains around the first fault.
///
/// A position counts through `oldBuckets` and then through `buckets`.
@NullMarked
final class DictDrawing {
  private static final int BUCKETS_SHOWN = 8;

  private final Records records;
  private final int[] buckets;
  private final int[] old;
  private final int moved;
  private final ChainDrawing chains;

  DictDrawing(AbstractDict dict, int[] buckets, int @Nullable [] oldBuckets, int moved) {
    this.records = dict.records;
    this.buckets = buckets;
    this.old = oldBuckets == null ? new int[0] : oldBuckets;
    this.moved = moved;
    chains =
        new ChainDrawing(
            records.highest(),
            dict::isLive,
            at -> Cell.key(dict.arena, dict.records.get(at, AbstractDict.CELL), new Slice()));
  }

  String draw() {
    var rows = new ArrayList<String>();
    if (old.length > 0) {
      rows.add("oldBuckets " + array(old, moved) + ", moved = " + moved);
    }
    rows.add("buckets    " + array(buckets, -1) + ", size() = " + records.live());
    int[] used =
        IntStream.range(0, old.length + buckets.length)
            .filter(position -> head(position) != Records.NONE)
            .toArray();
    // Every chain is followed, so that the remaining entries are known to be unreachable.
    int focus =
        IntStream.range(0, used.length)
            .filter(index -> !chain(used[index]).fault().isEmpty())
            .min()
            .orElse(0);
    rows.addAll(Drawing.around(focus, used.length, i -> chains.row(name(used[i]), chain(used[i]))));
    chains.unreachable().ifPresent(rows::add);
    return String.join("\n", rows);
  }

  /// The first handle of each bucket, with a dot for none, and a bar before the index `bar`.
  private static String array(int[] heads, int bar) {
    int shown = Math.min(heads.length, BUCKETS_SHOWN);
    int from = Math.clamp(bar - 2L, 0, heads.length - shown);
    var cells =
        new StringJoiner(" ", from > 0 ? "~ " : "[", from + shown < heads.length ? " ~" : "]");
    for (int i = from; i < from + shown; i++) {
      cells.add((i == bar ? "| " : "") + (heads[i] == Records.NONE ? "." : heads[i]));
    }
    return cells + "  length " + heads.length;
  }

  private ChainDrawing.Chain chain(int position) {
    return chains.follow(
        head(position),
        at -> records.get(at, AbstractDict.CHAIN),
        (_, handle) -> home(handle) == position ? "" : "belongs in " + name(home(handle)));
  }

  /// The position at which a lookup searches for an entry.
  private int home(int handle) {
    int hash = records.get(handle, AbstractDict.HASH);
    return old.length > 0 && Math.floorMod(hash, old.length) >= moved
        ? Math.floorMod(hash, old.length)
        : old.length + Math.floorMod(hash, Math.max(1, buckets.length));
  }

  private int head(int position) {
    return position < old.length ? old[position] : buckets[position - old.length];
  }

  private String name(int position) {
    return position < old.length ? "old[" + position + "]" : "[" + (position - old.length) + "]";
  }
}
