package dev.rediscover.compare;

import dev.rediscover.compare.Copies.Elections;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/// What it costs that a write is in several places before it's acknowledged: by agreement, by WAIT, and in etcd.
final class RaftSection implements Section {
  private static final int CLIENTS = 64;

  /// Rounds before the first that counts, at most. One that is hardly faster than those before it is the last.
  private static final int WARM_UP_MAX = 8;

  private static final double HARDLY_FASTER = 1.05;

  private interface Start {
    Copies of(Lab lab, Elections elections) throws IOException, InterruptedException;
  }

  /// One of the compared systems and its measurements, by round. A failed round is absent.
  private record Setup(
      String name, Start start, Map<Integer, Round> rounds, Map<Integer, Double> startSeconds) {
    Setup(String name, Start start) {
      this(name, start, new LinkedHashMap<>(), new LinkedHashMap<>());
    }
  }

  /// A round.
  ///
  /// @param single the load of one client
  /// @param cpuMicros of all servers together, for each write of `load`
  private record Round(WriteLoad single, WriteLoad load, double cpuMicros) {
    static Round of(Copies copies, double seconds) throws IOException, InterruptedException {
      WriteLoad single = WriteLoad.run(copies.clients(), 1, seconds);
      long before = copies.cpuNanos();
      WriteLoad load = WriteLoad.run(copies.clients(), CLIENTS, seconds);
      long cpu = copies.cpuNanos() - before;
      return new Round(single, load, cpu / 1e3 / load.writes());
    }

    static Round ofOneClient(Copies copies, double seconds)
        throws IOException, InterruptedException {
      var unmeasured = new WriteLoad(0, Double.NaN, Double.NaN, Double.NaN);
      return new Round(WriteLoad.run(copies.clients(), 1, seconds), unmeasured, Double.NaN);
    }
  }

  private final Setup raft = new Setup("Raft", Copies::agreeing);
  private final Setup etcd = new Setup("etcd", Copies::etcd);
  private final Setup wait = new Setup("WAIT 1", (lab, _) -> Copies.waiting(lab));
  private final List<String> notes = new ArrayList<>();
  private final Table table = new Table("", "Raft", "etcd", "Raft / etcd", "target", "WAIT 1");
  private final List<Object> figures = new ArrayList<>();
  private final List<Finding> findings = new ArrayList<>();

  @Override
  public Report run(Lab lab) throws IOException, InterruptedException {
    double seconds = lab.options().quick() ? 1 : 3;
    notes.add(
        String.format(
            Locale.ROOT,
            "Each client writes the next value of 32 bytes when the last one is acknowledged, for %s s. Medians of %d alternating rounds.",
            Figure.plain(seconds),
            lab.options().pairs()));
    notes.add("Starts use the default election timeouts and empty folders; loads use 5 s.");
    MachineLoad before = MachineLoad.now();
    measureLoads(lab, seconds);
    measureStarts(lab);
    double foreign = MachineLoad.now().foreignCores(before, 0);
    notes.add(String.format(Locale.ROOT, "Background load: %s cores.", Figure.fixed(foreign, 2)));
    return report(lab.options().pairs());
  }

  private void measureLoads(Lab lab, double seconds) throws IOException, InterruptedException {
    Map<String, Copies> running = new LinkedHashMap<>();
    List<Setup> all = new ArrayList<>();
    try {
      for (Setup setup : List.of(raft, etcd, wait)) {
        try {
          Copies copies = setup.start.of(lab, Elections.RARE);
          running.put(setup.name, copies);
          describe(copies);
          warmUp(copies, seconds);
          all.add(setup);
          lab.say(setup.name + ": warm");
        } catch (CannotCompare missing) {
          notes.add(missing.getMessage());
        }
      }
      for (int round = 0; round < lab.options().pairs(); round++) {
        for (int i = 0; i < all.size(); i++) {
          Setup setup = all.get((round + i) % all.size());
          lab.say(setup.name + ", round " + (round + 1) + " ...");
          int current = round;
          Copies copies = running.get(setup.name);
          lab.guard().run(() -> measureLoad(lab, setup, copies, current, seconds));
        }
      }
    } finally {
      running.values().forEach(Copies::close);
    }
  }

  private void measureLoad(Lab lab, Setup setup, Copies copies, int round, double seconds)
      throws IOException, InterruptedException {
    // The report publishes only the latency of WAIT.
    boolean isOneClient = lab.options().isReport() && setup.equals(wait);
    try {
      setup.rounds.put(
          round, isOneClient ? Round.ofOneClient(copies, seconds) : Round.of(copies, seconds));
    } catch (CannotCompare cut) {
      setup.rounds.remove(round);
      notes.add(setup.name + ": a round is missing. " + cut.getMessage());
    }
  }

  private void describe(Copies copies) throws IOException {
    notes.add(copies.name() + ".");
    try (WriteLoad.Writer writer = copies.clients().open()) {
      if (writer instanceof EtcdWriter member) {
        notes.add(
            String.format(
                Locale.ROOT,
                "etcd %s is accessed through its HTTP API, which costs more than gRPC.",
                member.version()));
      }
    }
  }

  private void warmUp(Copies copies, double seconds) throws IOException, InterruptedException {
    double bestSingle = 0;
    double best = 0;
    for (int i = 0; i < WARM_UP_MAX; i++) {
      try {
        Round round = Round.of(copies, seconds);
        if (round.single.perSecond() < HARDLY_FASTER * bestSingle
            && round.load.perSecond() < HARDLY_FASTER * best) {
          return;
        }
        bestSingle = Math.max(bestSingle, round.single.perSecond());
        best = Math.max(best, round.load.perSecond());
      } catch (CannotCompare cut) {
        notes.add(copies.name() + ": a warm-up round failed. " + cut.getMessage());
      }
    }
  }

  /// Starts one group at a time, with no other server running.
  private void measureStarts(Lab lab) throws IOException, InterruptedException {
    for (int round = 0; round < lab.options().pairs(); round++) {
      for (Setup setup : round % 2 == 0 ? List.of(raft, etcd) : List.of(etcd, raft)) {
        if (!setup.rounds.isEmpty()) {
          lab.say(setup.name + ", start " + (round + 1) + " ...");
          int current = round;
          lab.guard().run(() -> measureStart(lab, setup, current));
        }
      }
    }
  }

  private void measureStart(Lab lab, Setup setup, int round)
      throws IOException, InterruptedException {
    try (Copies copies = setup.start.of(lab, Elections.DEFAULT)) {
      setup.startSeconds.put(round, copies.startSeconds());
    } catch (CannotCompare failed) {
      setup.startSeconds.remove(round);
      notes.add(failed.getMessage());
    }
  }

  private Report report(int rounds) {
    loadRow("1 client: p50, ms", 2, Goal.ratioAtMost(1.2), rounds, r -> r.single.p50Millis());
    loadRow("1 client: p99, ms", 2, Goal.NONE, rounds, r -> r.single.p99Millis());
    String many = CLIENTS + " clients: ";
    loadRow(many + "writes/s", 0, Goal.ratioAtLeast(4), rounds, r -> r.load.perSecond());
    loadRow(many + "p50, ms", 2, Goal.NONE, rounds, r -> r.load.p50Millis());
    loadRow(many + "p99, ms", 1, Goal.NONE, rounds, r -> r.load.p99Millis());
    loadRow(many + "CPU per write, all servers, µs", 0, Goal.NONE, rounds, Round::cpuMicros);
    row(
        "start to first write, s",
        2,
        Goal.NONE,
        rounds,
        (setup, round) -> setup.startSeconds.getOrDefault(round, Double.NaN));
    return new Report("Replicated writes", notes, table, Map.of("rows", figures), findings);
  }

  /// A figure of one round; NaN if it was not measured.
  private interface Reading {
    double of(Setup setup, int round);
  }

  private void loadRow(
      String name, int decimals, Goal goal, int rounds, ToDoubleFunction<Round> value) {
    row(
        name,
        decimals,
        goal,
        rounds,
        (setup, round) ->
            setup.rounds.containsKey(round)
                ? value.applyAsDouble(setup.rounds.get(round))
                : Double.NaN);
  }

  private void row(String name, int decimals, Goal goal, int rounds, Reading reading) {
    List<Double> ours = measured(rounds, round -> reading.of(raft, round));
    List<Double> theirs = measured(rounds, round -> reading.of(etcd, round));
    List<Double> waited = measured(rounds, round -> reading.of(wait, round));
    int[] paired =
        IntStream.range(0, rounds)
            .filter(round -> Double.isFinite(reading.of(raft, round) / reading.of(etcd, round)))
            .toArray();
    var finding =
        new Finding(
            new Quantity(name, decimals, goal),
            IntStream.of(paired).mapToDouble(round -> reading.of(raft, round)).toArray(),
            IntStream.of(paired).mapToDouble(round -> reading.of(etcd, round)).toArray());
    Spread ratio = finding.ratio();
    table.row(
        name,
        spread(ours).text(decimals),
        spread(theirs).text(decimals),
        ratio.text(2),
        goal.judge(spread(ours).median(), ratio.median()),
        spread(waited).text(decimals));
    figures.add(Map.of("name", name, "raft", ours, "etcd", theirs, "wait", waited));
    findings.add(finding);
    findings.add(
        new Finding(
            new Quantity(wait.name + ", " + name, decimals),
            waited.stream().mapToDouble(x -> x).toArray(),
            new double[0]));
  }

  private static List<Double> measured(int rounds, IntToDoubleFunction value) {
    return IntStream.range(0, rounds).mapToDouble(value).filter(Double::isFinite).boxed().toList();
  }

  private static Spread spread(List<Double> values) {
    return Spread.of(values, Double::doubleValue);
  }
}
