package dev.rediscover.server.allocation;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.engine.admission.RequestAdmission;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.server.allocation.AllocationPoints.Point;
import dev.rediscover.server.allocation.Cases.Case;
import dev.rediscover.server.allocation.TrialServer.Run;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/// Runs each case of a group once per allocation point, and returns the violations. It must be
/// loaded by an [InstrumentingLoader].
///
/// To save time, a site in a loop fails only at its first and its last visit, and a point that has
/// cost a new server is not tried again in the group's later cases, except as the last point of a
/// case. With `-Dallocations=all` every visit in every case fails.
public final class AllocationSweep implements Function<String, List<String>> {
  private static final boolean IS_EXHAUSTIVE = "all".equals(System.getProperty("allocations"));

  private final Path folder;
  private final List<String> violations = new ArrayList<>();
  private final Set<Point> costly = new HashSet<>();
  private TrialServer server;
  private int failures;
  private int stops;

  /// The states before and after a run without a failure.
  private record Expected(List<String> before, List<String> after) {}

  public AllocationSweep(Path folder) {
    this.folder = folder;
  }

  @Override
  public List<String> apply(String group) {
    List<Case> cases = Cases.of(group);
    try {
      cases.forEach(this::sweep);
    } finally {
      discardServer();
    }
    System.out.println(
        group + ": " + cases.size() + " cases, " + failures + " failures, " + stops + " stops");
    assertThat(failures).as("injected failures").isGreaterThan(cases.size());
    return violations;
  }

  private void sweep(Case test) {
    // The first run also initializes classes, which a failure would leave unusable.
    prepare(test);
    assertThat(server.run(test, null).reply()).as("%s", test).doesNotStartWith("-");
    List<String> after = server.state(test);
    prepare(test);
    if (test.command().equals("EXEC")) {
      server.requireAll(List.of("DISCARD"));
    }
    Expected expected = new Expected(server.state(test), after);
    prepare(test);
    for (Point point : select(server.run(test, null).reached())) {
      try {
        trial(test, point, expected);
      } catch (AssertionError | RuntimeException wrong) {
        Throwable cause = wrong;
        while (cause.getCause() != null) {
          cause = cause.getCause();
        }
        violations.add(test + " failing at " + point + ": " + cause);
        discardServer();
      }
    }
  }

  private List<Point> select(List<Point> reached) {
    if (IS_EXHAUSTIVE) {
      return reached;
    }
    Map<String, Integer> last =
        reached.stream().collect(toMap(Point::place, Point::visit, Math::max));
    return reached.stream()
        .filter(point -> point.visit() == 1 || point.visit() == last.get(point.place()))
        .filter(point -> !costly.contains(point) || point.equals(reached.getLast()))
        .toList();
  }

  private void trial(Case test, Point point, Expected expected) {
    prepare(test);
    Run run = server.run(test, point);
    // Hash seeds and random picks differ between runs, so a point may not be reached again.
    failures += run.reached().contains(point) ? 1 : 0;
    if (server.hasStopped() || test.needsNewServer()) {
      costly.add(point);
    }
    if (server.hasStopped()) {
      stops++;
      assertThat(test.mayStop()).as("the server has stopped").isTrue();
      return;
    }
    List<String> state = server.state(test);
    if (state.equals(expected.before())) {
      boolean isAcknowledged = !run.reply().startsWith("-") && !run.reply().contains("\n-");
      assertThat(isAcknowledged && !state.equals(expected.after()))
          .as("nothing has changed, but the reply is %s", run.reply())
          .isFalse();
      retry(test, expected);
    } else {
      assertThat(state).as("the state after the reply %s", run.reply()).isEqualTo(expected.after());
      assertThat(run.reply())
          .as("the reply to a command that has taken effect")
          .doesNotStartWith("-" + RequestAdmission.NO_MEMORY)
          .doesNotStartWith("-ERR CONFIG");
    }
    assertThat(server.hasStopped()).as("a later command has stopped the server").isFalse();
  }

  /// A command that has changed nothing works when it is sent again.
  private void retry(Case test, Expected expected) {
    if (test.command().equals("EXEC")) {
      server.requireAll(test.commands());
    } else {
      assertThat(server.run(test, null).reply()).as("a second attempt").doesNotStartWith("-");
    }
    assertThat(server.state(test)).as("after a second attempt").isEqualTo(expected.after());
  }

  private void prepare(Case test) {
    if (server != null && (server.hasStopped() || test.needsNewServer())) {
      discardServer();
    }
    if (server == null) {
      boolean isCluster = test.fixture() == Fixture.CLUSTER;
      server = new TrialServer(isCluster ? newFolder() : folder, isCluster);
    }
    server.prepare(test);
  }

  private Path newFolder() {
    return Unchecked.get(() -> Files.createTempDirectory(folder, "node"));
  }

  private void discardServer() {
    if (server != null) {
      server.close();
      server = null;
    }
  }
}
