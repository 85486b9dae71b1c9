package dev.rediscover.sharding;

import java.util.List;

/// Maglev's table (Eisenbud and others, 2016): nodes take turns in choosing free cells, each in an order of
/// its own. A lookup is one look into the table. When a node comes or goes some keys move between the others.
///
/// Thread: any.
public final class Maglev implements Placement {
  /// Cells of the table: a prime number, much larger than the number of nodes.
  public static final int CELLS = 65_537;

  private final List<String> nodes;
  private final String[] table;

  public Maglev(List<String> nodes) {
    this(nodes, CELLS);
  }

  /// @param cells a prime number
  Maglev(List<String> nodes, int cells) {
    this.nodes = nodes.stream().sorted().toList();
    table = fill(this.nodes, cells);
  }

  /// Exercise 5.6: the lookup table. The nodes take turns in list order, and each claims the first
  /// free cell of its permutation, which begins at [#start(String, int)] and advances by
  /// [#skip(String, int)], modulo `cells`.
  static String[] fill(List<String> nodes, int cells) {
    // exercise 5.6 begin: return a lookup table in which every cell has a node
    String[] table = new String[cells];
    int[] next = nodes.stream().mapToInt(node -> start(node, cells)).toArray();
    int[] skip = nodes.stream().mapToInt(node -> skip(node, cells)).toArray();
    for (int taken = 0; taken < cells && next.length > 0; taken++) {
      int turn = taken % next.length;
      while (table[next[turn]] != null) {
        next[turn] = (next[turn] + skip[turn]) % cells;
      }
      table[next[turn]] = nodes.get(turn);
    }
    return table;
    // exercise 5.6 end
  }

  /// The first cell that a node wants.
  static int start(String node, int cells) {
    return (int) Long.remainderUnsigned(KeyHash.of(node), cells);
  }

  /// How far it is to the next cell that it wants: 1 to `cells - 1`.
  static int skip(String node, int cells) {
    return (int) Long.remainderUnsigned(KeyHash.of(node + "#skip"), cells - 1) + 1;
  }

  @Override
  public String ownerOf(long hash) {
    return table[(int) Long.remainderUnsigned(hash, table.length)];
  }

  @Override
  public List<String> nodes() {
    return nodes;
  }
}
