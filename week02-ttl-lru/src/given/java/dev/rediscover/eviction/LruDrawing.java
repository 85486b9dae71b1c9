package dev.rediscover.eviction;

import dev.rediscover.bytes.Slice;
import dev.rediscover.store.ChainDrawing;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.SpareInts;
import java.util.ArrayList;
import org.jspecify.annotations.NullMarked;

/// Draws the LRU list twice: along the older links from `newest`, and back from `oldest`.
@NullMarked
final class LruDrawing {
  /// An end of the list, and the link that points toward it.
  private record End(String name, int handle, String linkName, int link) {}

  private final SpareInts records;
  private final ChainDrawing chains;

  private LruDrawing(Keyspace keys) {
    records = Stamps.of(keys);
    chains =
        new ChainDrawing(
            keys.highestRecord(), at -> keys.isRecord(at), at -> keys.key(at, new Slice()));
  }

  static String of(Keyspace keys, int head, int tail) {
    var drawing = new LruDrawing(keys);
    var newest = new End("newest", head, "newer", Stamps.NEWER);
    var oldest = new End("oldest", tail, "older", Stamps.OLDER);
    var rows = new ArrayList<String>();
    rows.add(drawing.row(newest, oldest));
    rows.add(drawing.row(oldest, newest));
    drawing.chains.unreachable().ifPresent(rows::add);
    return String.join("\n", rows);
  }

  private String row(End from, End to) {
    ChainDrawing.Rule rule =
        (before, handle) -> {
          int back = records.get(handle, from.link());
          if (back != before) {
            return "its " + from.linkName() + " is " + name(back);
          }
          boolean isLast = records.get(handle, to.link()) == Keyspace.NONE;
          return isLast && handle != to.handle()
              ? "but " + to.name() + " is " + name(to.handle())
              : "";
        };
    return chains.row(
        to.linkName() + " links: " + from.name(),
        chains.follow(from.handle(), at -> records.get(at, to.link()), rule));
  }

  private static String name(int handle) {
    return handle == Keyspace.NONE ? "NONE" : String.valueOf(handle);
  }
}
