package dev.rediscover.compare;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Puts both servers through the same trials, by turns, round after round.
///
/// A server that can't do what a trial wants is not an end of it all: its figures are "not there", and a note
/// says why.
///
/// @param notes what a reader must know of the trials
record TrialSection(String title, List<Trial.Kind> kinds, List<String> notes) implements Section {

  @Override
  public Report run(Lab lab) throws IOException, InterruptedException {
    MachineLoad before = MachineLoad.now();
    List<Finding> findings = new ArrayList<>();
    List<String> allNotes = new ArrayList<>();
    allNotes.add(
        String.format(
            Locale.ROOT,
            "Medians of %d alternating rounds, with the range in parentheses; a ratio divides the medians.",
            lab.options().pairs()));
    allNotes.addAll(notes);
    for (Trial.Kind kind : kinds.stream().filter(k -> isWanted(lab, k)).toList()) {
      try (Runner ours = new Runner(lab, kind, lab.ours());
          Runner redis = new Runner(lab, kind, lab.redis())) {
        for (int round = 0; round < lab.options().pairs(); round++) {
          int current = round;
          lab.guard()
              .run(() -> {
                (current % 2 == 0 ? ours : redis).run(current);
                (current % 2 == 0 ? redis : ours).run(current);
              });
        }
        for (int i = 0; i < kind.quantities().size(); i++) {
          findings.add(new Finding(kind.quantities().get(i), ours.figures(i), redis.figures(i)));
        }
        allNotes.addAll(ours.complaints);
        allNotes.addAll(redis.complaints);
      }
    }
    // All servers have ended, so the system counts their time as that of this program's children.
    double foreign = MachineLoad.now().foreignCores(before, 0);
    allNotes.add(
        String.format(Locale.ROOT, "Background load: %s cores.", Figure.fixed(foreign, 2)));
    return new Report(
        title,
        allNotes,
        Finding.table(findings),
        Map.of("foreignCores", foreign, "rows", findings.stream().map(Finding::figures).toList()),
        findings);
  }

  private static boolean isWanted(Lab lab, Trial.Kind kind) {
    return kind.name().contains(lab.options().only());
  }

  /// One server's trial, and what came out of it.
  private static final class Runner implements AutoCloseable {
    private final Lab lab;
    private final Trial.Kind kind;
    private final Contestant contestant;
    private final List<double[]> rounds = new ArrayList<>();
    private final List<String> complaints = new ArrayList<>();
    private Trial trial;

    Runner(Lab lab, Trial.Kind kind, Contestant contestant)
        throws IOException, InterruptedException {
      this.lab = lab;
      this.kind = kind;
      this.contestant = contestant;
      lab.say(kind.name() + ", " + contestant.name() + " ...");
      attempt(() -> trial = kind.start().of(lab, contestant));
    }

    /// Runs a round, and replaces its figures if it has run before.
    void run(int round) throws IOException, InterruptedException {
      if (trial != null) {
        attempt(() -> {
          rounds.subList(round, rounds.size()).clear();
          rounds.add(trial.run());
          lab.say(
              String.format(
                  Locale.ROOT, "  %-5s %s", contestant.name(), Arrays.toString(rounds.getLast())));
        });
      }
    }

    private void attempt(LoadGuard.Step step) throws IOException, InterruptedException {
      try {
        step.take();
      } catch (CannotCompare | RedisError why) {
        if (lab.children().areEnding()) {
          throw why;
        }
        close();
        rounds.clear();
        String reason = why.getMessage().replace('\n', ' ');
        complaints.add(
            String.format(
                Locale.ROOT, "%s, %s: not measured. %s", kind.name(), contestant.name(), reason));
      }
    }

    double[] figures(int quantity) {
      return rounds.stream().mapToDouble(round -> round[quantity]).toArray();
    }

    @Override
    public void close() throws IOException {
      if (trial != null) {
        trial.close();
        trial = null;
      }
    }
  }
}
