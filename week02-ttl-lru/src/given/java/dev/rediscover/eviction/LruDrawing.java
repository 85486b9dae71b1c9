package dev.rediscover.eviction;

import dev.rediscover.bytes.Slice;
import dev.rediscover.store.ChainDrawing;
import dev.rediscover.store.Keyspace;
import java.util.ArrayList;
import org.jspecify.annotations.NullMarked;

/// Draws the LRU list twice: along the older links from `newest`, and back from `oldest`.
@NullMarked
final class LruDrawing {
  /// An end of the list, and the link that points toward it.
  private record End(String name, int handle, String linkName, int link) {}

  private final AbstractExactLru lru;
  private final ChainDrawing chains;

  private LruDrawing(AbstractExactLru lru) {
    this.lru = lru;
    Keyspace keys = lru.keyspace;
    chains =
        new ChainDrawing(
            keys.highestRecord(), at -> keys.isRecord(at), at -> keys.key(at, new Slice()));
  }

  static String of(AbstractExactLru lru) {
    var drawing = new LruDrawing(lru);
    var newest = new End("newest", lru.newest, "newer", Stamps.NEWER);
    var oldest = new End("oldest", lru.oldest, "older", Stamps.OLDER);
    var rows = new ArrayList<String>();
    rows.add(drawing.row(newest, oldest));
    rows.add(drawing.row(oldest, newest));
    drawing.chains.unreachable().ifPresent(rows::add);
    return String.join("\n", rows);
  }

  private String row(End from, End to) {
    ChainDrawing.Rule rule =
        (before, handle) -> {
          int back = lru.records.get(handle, from.link());
          if (back != before) {
            return "its " + from.linkName() + " is " + name(back);
          }
          boolean isLast = lru.records.get(handle, to.link()) == Keyspace.NONE;
          return isLast && handle != to.handle()
              ? "but " + to.name() + " is " + name(to.handle())
              : "";
        };
    return chains.row(
        to.linkName() + " links: " + from.name(),
        chains.follow(from.handle(), at -> lru.records.get(at, to.link()), rule));
  }

  private static String name(int handle) {
    return handle == Keyspace.NONE ? "NONE" : String.valueOf(handle);
  }
}
