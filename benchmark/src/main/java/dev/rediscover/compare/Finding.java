package dev.rediscover.compare;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/// What both servers showed of one quantity, round by round.
///
/// @param ours empty if our server can't do it
/// @param redis as `ours`, for the other one
record Finding(Quantity quantity, double[] ours, double[] redis) {
  private static final String NOT_THERE = "not there";

  /// Measures a quantity on both servers in pairs of runs, whose order alternates.
  static Finding alternating(
      Lab lab, Quantity quantity, LoadGuard.Run<Double> ours, LoadGuard.Run<Double> peer)
      throws IOException, InterruptedException {
    return alternating(
            lab,
            List.of(quantity),
            () -> new double[] {ours.run()},
            () -> new double[] {peer.run()})
        .getFirst();
  }

  /// The same for runs that return one value for each of several quantities.
  static List<Finding> alternating(
      Lab lab,
      List<Quantity> quantities,
      LoadGuard.Run<double[]> ours,
      LoadGuard.Run<double[]> peer)
      throws IOException, InterruptedException {
    int pairs = lab.options().pairs();
    List<Finding> findings =
        quantities.stream()
            .map(each -> new Finding(each, new double[pairs], new double[pairs]))
            .toList();
    for (int round = 0; round < pairs; round++) {
      boolean isOursFirst = round % 2 == 0;
      List<double[]> pair =
          lab.guard()
              .measure(() ->
                  isOursFirst
                      ? List.of(ours.run(), peer.run())
                      : List.of(peer.run(), ours.run()).reversed());
      for (int i = 0; i < findings.size(); i++) {
        findings.get(i).ours[round] = pair.getFirst()[i];
        findings.get(i).redis[round] = pair.getLast()[i];
      }
    }
    return findings;
  }

  static Table table(List<Finding> findings) {
    Table table = new Table("what", "ours", "Redis", "ours / Redis", "target");
    findings.forEach(finding -> finding.addTo(table));
    return table;
  }

  private void addTo(Table table) {
    table.row(
        quantity.what(),
        text(ours),
        text(redis),
        ratio().text(2),
        quantity.goal().judge(Spread.of(ours).median(), ratio().median()));
  }

  private String text(double[] values) {
    return values.length == 0 ? NOT_THERE : Spread.of(values).text(quantity.decimals());
  }

  Spread ratio() {
    return Spread.ratio(ours, redis);
  }

  Map<String, Object> figures() {
    return Map.of(
        "what", quantity.what(),
        "ours", Arrays.stream(ours).boxed().toList(),
        "redis", Arrays.stream(redis).boxed().toList());
  }
}
