package dev.rediscover.design.scheduler;

import dev.rediscover.design.support.SequenceDiagram;
import dev.rediscover.design.support.SteppedCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Crashes a worker after each of its steps in turn, and counts the charges after the recovery. It
/// draws the first crash with a wrong count, or else the crash right after the charge.
public final class SchedulerLab {
  private record Trial(boolean crashed, String lastStep, int charges, SequenceDiagram diagram) {
    boolean crashedAfterTheCharge() {
      return lastStep.equals(FakePayments.REQUEST);
    }
  }

  private SchedulerLab() {}

  /// Runs the lab.
  public static void main(String[] args) {
    var trials = new ArrayList<Trial>();
    try (var workers = new Workers()) {
      do {
        trials.add(crashAfter(trials.size() + 1, workers));
      } while (trials.getLast().crashed());
    }
    long lost = trials.stream().filter(trial -> trial.charges() == 0).count();
    long repeated = trials.stream().filter(trial -> trial.charges() > 1).count();
    trials.stream()
        .filter(trial -> trial.charges() != 1)
        .findFirst()
        .or(() -> trials.stream().filter(Trial::crashedAfterTheCharge).findFirst())
        .ifPresent(trial -> trial.diagram().print());

    System.out.println("The worker crashes after   Charges");
    int point = 0;
    for (Trial trial : trials) {
      System.out.printf(
          Locale.ROOT, "step %-2d %-18s %d%n", ++point, trial.lastStep(), trial.charges());
    }
    System.out.println("Jobs lost: " + lost + ", charged twice: " + repeated);
  }

  private static Trial crashAfter(int point, Workers workers) {
    var diagram = new SequenceDiagram(Scheduler.class, "A", "Redis", "Bank", "B");
    diagram.replace("\\[\\d{10}, \\d{1,6}]", "<time>");
    String account = "u" + point;
    workers.healthy.schedule("j" + point, account, Duration.ZERO);
    boolean crashed;
    List<String> steps;
    try (var run = SteppedCall.start(diagram.as("A", workers.start()::runNext))) {
      crashed = run.advance(point);
      steps = run.steps();
    }
    diagram.crash("A");
    diagram.note("15 minutes pass");
    diagram.run("B", workers::recover);
    String last = steps.isEmpty() ? "nothing" : steps.getLast().split(" ", 2)[0];
    return new Trial(crashed, last, workers.payments.charges(account), diagram);
  }
}
