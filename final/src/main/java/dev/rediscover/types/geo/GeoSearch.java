package dev.rediscover.types.geo;

import dev.rediscover.bytes.Slice;
import dev.rediscover.collection.Edge;
import dev.rediscover.collection.SortedSetValue;
import dev.rediscover.geo.Area;
import dev.rediscover.geo.Cell;
import dev.rediscover.geo.Cover;
import dev.rediscover.geo.Distance;
import dev.rediscover.geo.PartialSort;
import dev.rediscover.geo.Position;
import dev.rediscover.types.geo.GeoSearchOptions.Order;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/// A search for places: each cell that the area lies in is one range of scores, and what is found there
/// is looked at one by one.
///
/// Thread: engine.
final class GeoSearch {
  /// At least so many members are looked at before it's asked whether that's enough.
  private static final long STRIDE = 16;

  /// A place in the area.
  ///
  /// @param member points into the sorted set, which must not change
  /// @param haversine see [Area#haversine(Position)]
  record Found(Slice member, double score, Position middle, double haversine)
      implements Comparable<Found> {
    Position position() {
      return Cell.of(score).middle();
    }

    /// The exact distance from the middle, in metres.
    double distance() {
      return Distance.between(middle, position());
    }

    @Override
    public int compareTo(Found other) {
      if (!Distance.areClose(haversine, other.haversine)) {
        return haversine < other.haversine ? -1 : 1;
      }
      return score == other.score ? 0 : Double.compare(distance(), other.distance());
    }
  }

  private final SortedSetValue places;
  private final Area area;
  private final long enough;
  private final List<Found> found = new ArrayList<>();

  /// The scores of a compact sorted set, which is then walked once instead of twice for each cell.
  private final double[] compactScores;

  private GeoSearch(SortedSetValue places, Area area, long enough) {
    this.places = places;
    this.area = area;
    this.enough = enough;
    compactScores = new double[places.isCompact() ? (int) places.size() : 0];
    int[] rank = {0};
    places.range(0, compactScores.length, (_, score) -> compactScores[rank[0]++] = score);
  }

  /// What the client wants, in its order.
  static List<Found> run(SortedSetValue places, GeoSearchOptions options) {
    long enough = options.any ? options.count : Long.MAX_VALUE;
    GeoSearch search = new GeoSearch(places, options.area(), enough);
    Cover.of(search.area).forEach(search::look);
    return ordered(search.found, options);
  }

  private void look(Cell cell) {
    long at = countBefore(cell.first());
    long to = found.size() < enough ? countBefore(cell.end()) : at;
    while (at < to && found.size() < enough) {
      long stride = Math.min(to - at, Math.max(STRIDE, enough - found.size()));
      places.range(at, at + stride, this::see);
      at += stride;
    }
  }

  private long countBefore(double score) {
    int count = 0;
    while (count < compactScores.length && compactScores[count] < score) {
      count++;
    }
    return places.isCompact() ? count : places.countBefore(Edge.ofScore(score, false));
  }

  private void see(Slice member, double score) {
    double haversine =
        found.size() < enough ? area.haversine(Cell.of(score).middle()) : Area.OUTSIDE;
    if (!Double.isNaN(haversine)) {
      found.add(new Found(new Slice().set(member), score, area.middle(), haversine));
    }
  }

  /// A client that wants only some gets the nearest, unless it says otherwise.
  private static List<Found> ordered(List<Found> found, GeoSearchOptions options) {
    boolean isPart = options.count > 0 && options.count < found.size();
    int wanted = isPart ? (int) options.count : found.size();
    boolean nearest = options.order == Order.ANY && options.count > 0 && !options.any;
    if (options.order == Order.ANY && !nearest) {
      return found.subList(0, wanted);
    }
    Comparator<Found> order =
        options.order == Order.FARTHEST_FIRST
            ? Comparator.reverseOrder()
            : Comparator.naturalOrder();
    Found[] sorted = found.toArray(Found[]::new);
    if (isPart) {
      PartialSort.sort(sorted, order, wanted);
    } else {
      Arrays.sort(sorted, order);
    }
    return Arrays.asList(sorted).subList(0, wanted);
  }
}
