package dev.rediscover.types.list;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.ListValue;
import dev.rediscover.collection.Listpack;
import dev.rediscover.persistence.KeptValue;
import dev.rediscover.persistence.RdbWriter;
import java.util.function.LongSupplier;

/// The nodes of a long list as they were at one moment. The list itself sees to it that they stay so: it
/// copies a node before it changes it.
///
/// Thread: engine.
final class KeptList implements KeptValue {
  /// The container type of a node that is a listpack.
  static final int PACKED = 2;

  private final ListValue list;
  private final Listpack[] nodes;
  private final LongSupplier copiedBytes;
  private final Slice node = new Slice();
  private int next;

  private KeptList(ListValue list, Listpack[] nodes) {
    this.list = list;
    this.nodes = nodes;
    this.copiedBytes = list.copiedBytes();
  }

  /// @return null if the list has one node only
  static KeptList of(ListValue list) {
    Listpack[] nodes = list.keep();
    return nodes == null ? null : new KeptList(list, nodes);
  }

  @Override
  public boolean writeSome(RdbWriter out) {
    if (next == 0) {
      out.length(nodes.length);
    }
    writeNode(nodes[next].whole(node), out);
    // The list may be gone by now: then this was the last who needed the node.
    nodes[next] = null;
    next++;
    return next < nodes.length;
  }

  static void writeNode(Slice listpack, RdbWriter out) {
    out.length(PACKED);
    out.string(listpack);
  }

  @Override
  public long bytes() {
    return copiedBytes.getAsLong();
  }

  @Override
  public void close() {
    list.letGo();
  }
}
