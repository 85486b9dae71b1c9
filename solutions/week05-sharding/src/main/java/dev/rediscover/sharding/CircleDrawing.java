package dev.rediscover.sharding;

import dev.rediscover.store.Drawing;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Draws the points of a hash ring in their stored order, without calling an exercise's method.
@NullMarked
record CircleDrawing(int size, IntToLongFunction token, IntFunction<String> owner) {
  /// Draws the points around the first one that is out of order, or else from index 0.
  String draw() {
    return withHeading(Drawing.around(firstFault().orElse(0), size, this::row));
  }

  /// Draws a hash among the points around it, provided that the points are in order.
  String drawAround(long hash) {
    if (firstFault().isPresent()) {
      return draw();
    }
    int at =
        (int)
            IntStream.range(0, size)
                .filter(i -> hex(token.applyAsLong(i)).compareTo(hex(hash)) < 0)
                .count();
    var rows = new ArrayList<>(IntStream.range(0, size).mapToObj(this::row).toList());
    rows.add(at, "> " + hex(hash) + "  the hash");
    // An excerpt starts just before the hash, and wraps around.
    int from = size > Drawing.ROWS ? at - 1 : 0;
    return withHeading(
        Drawing.around(0, rows.size(), i -> rows.get(Math.floorMod(from + i, rows.size()))));
  }

  private String withHeading(List<String> rows) {
    return ("points, clockwise: " + size + "\n" + String.join("\n", rows)).strip();
  }

  private OptionalInt firstFault() {
    return IntStream.range(0, size).filter(this::isOutOfOrder).findFirst();
  }

  private boolean isOutOfOrder(int index) {
    return index > 0 && sortKey(index - 1).compareTo(sortKey(index)) > 0;
  }

  private String sortKey(int index) {
    return hex(token.applyAsLong(index)) + owner.apply(index);
  }

  private String row(int index) {
    return Drawing.row(
        hex(token.applyAsLong(index)) + "  [" + index + "] " + owner.apply(index),
        isOutOfOrder(index) ? "out of order" : "");
  }

  private static String hex(long token) {
    return HexFormat.of().toHexDigits(token);
  }
}
