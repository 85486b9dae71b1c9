package dev.rediscover.sharding;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/// Draws your ring: four nodes; then one of them leaves; then another one comes. What has moved is drawn in
/// capitals. The same as a picture is in `target/ring.svg`.
///
/// ```
/// ./course lab ring-show 8
/// ```
///
/// The argument is how many places a node has; 8 if there is none.
public final class RingShow {
  private static final int RADIUS = 9;
  private static final double THICKNESS = .8;
  private static final long[] HASHES = Keys.hashes(100_000);

  private RingShow() {}

  public static void main(String[] args) throws IOException {
    int places = args.length > 0 ? Integer.parseInt(args[0]) : 8;
    Circle four = Keys.circle(places, List.of("a", "b", "c", "d"));
    Circle three = four.without("b");
    Circle again = three.with("e", VirtualNodes.places("e", places));

    System.out.printf(
        Locale.ROOT, "%nFour nodes with %d tokens each. Clockwise from the top:%n", places);
    show(null, four);
    System.out.println("\nb leaves. Its ranges have new owners, in capitals:");
    show(four, three);
    System.out.println("\ne joins. Its ranges are in capitals:");
    show(three, again);

    Path file = Path.of("target", "ring.svg").toAbsolutePath();
    Files.createDirectories(file.getParent());
    Files.writeString(file, RingSvg.draw(four, three, again));
    System.out.println("\nThe same rings in color: " + file);
  }

  private static void show(Circle before, Circle now) {
    for (int y = -RADIUS; y <= RADIUS; y++) {
      StringBuilder line = new StringBuilder("    ");
      for (int x = -2 * RADIUS; x <= 2 * RADIUS; x++) {
        line.append(letter(before, now, x / 2.0, y));
      }
      System.out.println(line.toString().stripTrailing());
    }
    for (String node : now.nodes()) {
      int percent = 0;
      for (long hash : HASHES) {
        percent += now.ownerOf(hash).equals(node) ? 1 : 0;
      }
      percent = Math.round(100f * percent / HASHES.length);
      System.out.printf(Locale.ROOT, "    %s %3d %% %s%n", node, percent, "#".repeat(percent / 2));
    }
    if (before != null) {
      Moves moves = Moves.between(before, now, HASHES);
      System.out.printf(
          Locale.ROOT,
          "    %.1f %% of the keys moved, %.1f %% needlessly%n",
          100 * moves.share(),
          100.0 * moves.needless() / moves.keys());
    }
  }

  /// The owner of a place in the picture, or a blank beside the ring.
  private static String letter(Circle before, Circle now, double x, double y) {
    if (Math.abs(Math.hypot(x, y) - RADIUS + THICKNESS / 2) > THICKNESS) {
      return " ";
    }
    double turn = Math.atan2(x, -y) / (2 * Math.PI);
    long hash = (long) ((turn < 0 ? turn + 1 : turn) * (1L << 53)) << 11;
    String owner = now.ownerOf(hash);
    boolean moved = before != null && !owner.equals(before.ownerOf(hash));
    return moved ? owner.toUpperCase(Locale.ROOT) : owner;
  }
}
