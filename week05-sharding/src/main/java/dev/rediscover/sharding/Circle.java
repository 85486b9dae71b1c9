package dev.rediscover.sharding;

import java.util.Arrays;
import java.util.List;
import java.util.Map;

/// The circle of all hashes, and the points that nodes have on it. A key belongs to the first point at its
/// hash or after it; after the last point comes the first one again.
///
/// A circle never changes. A node that comes or goes gives a new one, so that those who read the old one are
/// not disturbed.
///
/// To find a point quickly, the circle is cut into equal sections, about as many as there are points. Of each
/// it is known which point is the first in it or after it.
///
/// Thread: any.
public final class Circle implements Placement {
  /// The one without points.
  public static final Circle EMPTY = new Circle();

  private final Point[] points;
  private final long[] places;
  private final String[] owners;

  /// The index of the first point that is in a section or after it; as many as there are points for none.
  private final int[] sections;

  /// A place, shifted to the right by so much, is the number of its section.
  private final int shift;

  /// @param points in their order
  private Circle(Point... points) {
    this.points = points;
    places = Arrays.stream(points).mapToLong(Point::place).toArray();
    owners = Arrays.stream(points).map(Point::owner).toArray(String[]::new);
    sections = new int[2 * Math.max(1, Integer.highestOneBit(points.length))];
    shift = Long.SIZE - Integer.numberOfTrailingZeros(sections.length);
    int first = 0;
    for (int section = 0; section < sections.length; section++) {
      while (first < places.length && places[first] >>> shift < section) {
        first++;
      }
      sections[section] = first;
    }
  }

  /// A circle with the places of some nodes.
  static Circle of(Map<String, long[]> places) {
    return new Circle(
        places.entrySet().stream()
            .flatMap(node ->
                Arrays.stream(node.getValue()).mapToObj(place -> new Point(place, node.getKey())))
            .sorted()
            .toArray(Point[]::new));
  }

  /// Exercise 5.2: a new circle with this one's points and one point for each of a node's tokens,
  /// which may be in any order. This circle is not modified.
  public Circle with(String owner, long... more) {
    throw new UnsupportedOperationException(
        "exercise 5.2: return a new circle that also has these tokens");
  }

  /// Exercise 5.2: a new circle without any point of a node, which may be unknown. This circle is
  /// not modified.
  public Circle without(String owner) {
    throw new UnsupportedOperationException(
        "exercise 5.2: return a new circle without this node's tokens");
  }

  /// Exercise 5.2: the index of the first point whose token is at or after the hash, wrapping
  /// around to index 0. The circle is not empty.
  int find(long hash) {
    throw new UnsupportedOperationException(
        "exercise 5.2: return the index of the point that owns the hash");
  }

  /// The index of the point after another one.
  int next(int index) {
    return index + 1 == owners.length ? 0 : index + 1;
  }

  /// Who owns a point.
  String owner(int index) {
    return owners[index];
  }

  /// Where a point is.
  long place(int index) {
    return places[index];
  }

  /// How many points there are.
  public int size() {
    return points.length;
  }

  @Override
  public String ownerOf(long hash) {
    return owners.length == 0 ? null : owners[find(hash)];
  }

  @Override
  public List<String> nodes() {
    return Arrays.stream(owners).distinct().sorted().toList();
  }

  /// Draws the points.
  @Override
  public String toString() {
    return new CircleDrawing(size(), this::place, this::owner).draw();
  }
}
