package dev.rediscover.simulator.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.rediscover.lessons.CheckFailed;
import dev.rediscover.simulator.Boot;
import dev.rediscover.simulator.BrokenInvariant;
import dev.rediscover.simulator.Display;
import dev.rediscover.simulator.Event;
import dev.rediscover.simulator.FaultKind;
import dev.rediscover.simulator.Invariant;
import dev.rediscover.simulator.Machine;
import dev.rediscover.simulator.NodeView;
import dev.rediscover.simulator.Parameters;
import dev.rediscover.simulator.Requests;
import dev.rediscover.simulator.Scenario;
import dev.rediscover.simulator.Simulation;
import dev.rediscover.simulator.Time;
import dev.rediscover.simulator.Violation;
import dev.rediscover.simulator.World;
import dev.rediscover.simulator.run.Run;
import dev.rediscover.simulator.run.RunResult;
import dev.rediscover.simulator.search.ShortestFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TraceViewerTest {
  private static final String RULE = "the count stays below its limit";

  private record Count(int value) {}

  /// Two nodes pass a count back and forth, until it reaches a limit that the seed chooses.
  private static class Rally implements Scenario {
    final int[] counts = new int[2];
    private final int limitMin;
    private final int limitMax;
    private int limit;

    Rally(int limitMin, int limitMax) {
      this.limitMin = limitMin;
      this.limitMax = limitMax;
    }

    @Override
    public String name() {
      return "rally";
    }

    @Override
    public int nodes(Parameters parameters) {
      limit = parameters.pick("limit", limitMin, limitMax);
      return counts.length;
    }

    @Override
    public Machine boot(Boot boot) {
      return (_, event, effects) -> {
        if (event instanceof Event.Message(int from, Count(int value))) {
          counts[boot.node()] = value;
          effects.send(from, new Count(value + 1));
        } else if (boot.node() == 0) {
          effects.send(1, new Count(1));
        }
      };
    }

    @Override
    public void requests(Requests requests) {}

    @Override
    public Set<FaultKind> faults() {
      return Set.of();
    }

    @Override
    public long faultTime() {
      return 200 * Time.SECOND;
    }

    @Override
    public List<Invariant> invariants() {
      return List.of(Invariant.always(RULE, _ -> check()));
    }

    Violation check() {
      return Math.max(counts[0], counts[1]) < limit ? null : new Violation("less", "" + limit);
    }

    @Override
    public String owner(String rule, World world) {
      return "7.3";
    }

    @Override
    public Display display() {
      return new Display() {
        @Override
        public NodeView view(World world, int node) {
          return new NodeView("player", detail(node), List.of());
        }
      };
    }

    String detail(int node) {
      return "count " + counts[node];
    }
  }

  private static BrokenInvariant failure(Simulation simulation) {
    return catchThrowableOfType(BrokenInvariant.class, simulation::run);
  }

  private static Trace trace(Scenario scenario) {
    var trace = new Trace(scenario.display());
    new Run(scenario, 1, null, trace).go();
    return trace;
  }

  @Test
  void failure_namesTheViolatingEventAndTheOwner() throws IOException {
    BrokenInvariant broken = failure(Simulation.of(() -> new Rally(3, 3)).seeds(1, 1));

    assertThat(broken.rows())
        .contains(new CheckFailed.Row("event", "node 1 receives Count(value 3) from node 0"));
    assertThat(broken.owner()).isEqualTo("7.3");
    assertThat(Files.readString(broken.page())).contains("exercise 7.3", "count 3");
  }

  @Test
  void lastStep_isTheViolation_andLinksToItsSender() {
    List<TraceStep> steps = trace(new Rally(3, 3)).steps();

    assertThat(steps.getLast().views).containsOnlyKeys(1);
    assertThat(steps.getLast().views.get(1).detail()).isEqualTo("count 3");
    assertThat(steps.getLast().cause).isEqualTo(steps.get(steps.size() - 2).id);
  }

  @Test
  void messageOnAConnection_isDeliveredOrLostWithItsReceiver() {
    Trace trace =
        trace(
            new Rally(3, 3) {
              @Override
              public Machine boot(Boot boot) {
                return (_, event, effects) -> {
                  switch (event) {
                    case Event.Started() when boot.node() == 0 -> effects.connect(1);
                    case Event.Opened opened when opened.isMine() -> {
                      effects.write(opened.connection(), "first");
                      effects.write(opened.connection(), "second");
                    }
                    case Event.Received _ -> effects.stop("one message is enough");
                    default -> {}
                  }
                };
              }
            });

    assertThat(trace.steps().stream().flatMap(step -> step.messages.stream()))
        .extracting(message -> message.fate)
        .containsExactly(TraceStep.Fate.DELIVERED, TraceStep.Fate.LOST);
    assertThat(trace.steps()).filteredOn(step -> step.causeRow == 1).hasSize(1);
  }

  @Test
  void notableMessage_isNeverRoutine_andOutlastsALongRun() {
    Trace trace =
        trace(
            new Rally(10_000, 10_000) {
              @Override
              public Display display() {
                return new Display() {
                  @Override
                  public boolean isNotable(Object message) {
                    return message.equals(new Count(7));
                  }
                };
              }
            });

    assertThat(trace.steps())
        .filteredOn(step -> !step.isRoutine())
        .extracting(step -> step.rows.getFirst().sentence())
        .containsExactlyInAnyOrder(
            "node 0 starts",
            "node 1 starts",
            "node 0 receives Count(value 6) from node 1",
            "node 1 receives Count(value 7) from node 0");
  }

  @Test
  void shortestFailure_isReported() {
    long[] events =
        LongStream.rangeClosed(1, 20)
            .map(seed -> new Run(new Rally(5, 500), seed, null, null).go().events())
            .toArray();
    long seed = failure(Simulation.of(() -> new Rally(5, 500)).seeds(1, 20)).seed();

    assertThat(events[(int) seed - 1])
        .isEqualTo(LongStream.of(events).min().orElseThrow())
        .isLessThan(events[0]);
  }

  @Test
  void shortestFailure_hasABoundedCost() {
    var events = new AtomicLong();
    RunResult first = new Run(new Rally(900, 900), 1, null, null).go();
    ShortestFailure.find(
        () ->
            new Rally(900, 900) {
              @Override
              Violation check() {
                events.incrementAndGet();
                return super.check();
              }
            },
        first,
        10_000);

    assertThat(events).hasValue(ShortestFailure.EVENTS_MAX);
  }

  @Test
  void longRun_dropsRoutineStepsFirst() {
    Trace trace =
        trace(
            new Rally(10_000, 10_000) {
              @Override
              String detail(int node) {
                return "thousands " + counts[node] / 1_000;
              }
            });

    assertThat(trace.steps()).hasSize(Trace.STEPS_MAX);
    assertThat(trace.omitted()).isEqualTo(10_002 - Trace.STEPS_MAX);
    assertThat(trace.steps())
        .filteredOn(step -> step.views.containsKey(0))
        .extracting(step -> step.views.get(0).detail())
        .hasSize(11)
        .startsWith("thousands 0", "thousands 1");
  }

  @Test
  void longRun_withoutRoutineSteps_startsWithTheStateOfAllNodes() {
    TraceStep first = trace(new Rally(10_000, 10_000)).steps().getFirst();

    assertThat(first.views.values())
        .extracting(NodeView::detail)
        .containsExactly("count 6000", "count 6001");
  }

  @Test
  void unreadableState_doesNotHideTheViolation() {
    var simulation =
        Simulation.of(() ->
            new Rally(3, 3) {
              @Override
              String detail(int node) {
                throw new IndexOutOfBoundsException("corrupt log");
              }
            });

    assertThat(failure(simulation.seeds(1, 1)).rule()).isEqualTo(RULE);
  }
}
