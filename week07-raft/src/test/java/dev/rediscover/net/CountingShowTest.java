package dev.rediscover.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.bytes.Slice;
import dev.rediscover.resp.RespValue;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/// The lab agreed-show reports a result only for an experiment that has taken place.
class CountingShowTest {
  private final RuntimeException givesUp = new IllegalStateException("no reply");
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final List<String> killed = new CopyOnWriteArrayList<>();
  private int hits;

  private RespValue answer(String[] command) {
    return command[0].equals("INCR")
        ? new RespValue.Int(++hits)
        : new RespValue.Bulk(Slice.of("" + hits));
  }

  private void run(Function<String[], RespValue> client, Supplier<String> leader)
      throws InterruptedException, ExecutionException {
    new CountingShow(client, leader, new PrintStream(output, true, UTF_8)).run(0, killed::add);
  }

  @Test
  void noAcknowledgement_killsNoNode_andFails() {
    Function<String[], RespValue> silent =
        _ -> {
          throw givesUp;
        };

    assertThatThrownBy(() -> run(silent, () -> "a")).isSameAs(givesUp);
    assertThatThrownBy(() -> run(_ -> new RespValue.Failure("ERR broken"), () -> "a"))
        .hasMessageContaining("ERR broken");
    assertThat(killed).isEmpty();
    assertThat(output.toString(UTF_8)).isEmpty();
  }

  @Test
  void clientThatGivesUpAfterTheKill_failsTheRun() {
    Function<String[], RespValue> client =
        command -> {
          if (!killed.isEmpty()) {
            throw givesUp;
          }
          return answer(command);
        };

    assertThatThrownBy(() -> run(client, () -> "a")).isSameAs(givesUp);
    assertThat(output.toString(UTF_8)).doesNotContain("acknowledgements");
  }

  @Test
  void electionAtTheTimeOfTheKill_delaysIt() throws Exception {
    var asked = new AtomicInteger();

    run(this::answer, () -> asked.incrementAndGet() == 1 ? "a" : asked.get() < 12 ? "" : "b");

    assertThat(killed).containsExactly("b");
    assertThat(output.toString(UTF_8))
        .contains("got " + hits + " acknowledgements, and the counter is " + hits + ".");
  }
}
