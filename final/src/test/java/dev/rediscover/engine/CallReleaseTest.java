package dev.rediscover.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.command.Call;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.Handler;
import dev.rediscover.command.KeySpec;
import dev.rediscover.command.Rows;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.resp.Words;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The engine reuses its calls, and must clear each one exactly when its command has ended.
final class CallReleaseTest {
  enum EntryPoint {
    EXECUTE,
    INSIDE,
    ASIDE,
    AGAIN,
    REPEAT
  }

  private final Engine engine = new LoggedEngine().engine();
  private final LoggedSession session = new LoggedSession(engine.waiters());
  private final RespWriter reply = new RespWriter();

  private void addCommand(String name, Handler handler) {
    new Rows(engine.table(), CommandGroup.SERVER).add(name, 1, KeySpec.NONE, handler);
  }

  private void run(EntryPoint entry, String name) {
    Words words = Words.of(name);
    switch (entry) {
      case EXECUTE -> engine.execute(words, session, reply);
      case INSIDE -> engine.executeInside(words, session, reply, List.of());
      case ASIDE -> engine.executeAside(words, session, reply);
      case AGAIN -> engine.runAgain(words, session, reply, CallObserver.NONE);
      case REPEAT -> engine.repeat(words, session, reply);
    }
  }

  @ParameterizedTest
  @EnumSource
  void commandThatThrows_releasesItsRequest(EntryPoint entry) {
    List<Call> calls = new ArrayList<>();
    addCommand(
        "FAIL",
        (call, _) -> {
          calls.add(call);
          throw new IllegalStateException("injected");
        });

    assertThatThrownBy(() -> run(entry, "FAIL")).hasMessage("injected");

    assertThat(calls.getFirst().words()).isNull();
  }

  @Test
  void nestedCommandThatCannotStart_leavesTheEnclosingCallIntact() {
    List<Words> requests = new ArrayList<>();
    addCommand(
        "NEST",
        (call, _) -> {
          try {
            run(EntryPoint.INSIDE, "NEST");
          } finally {
            requests.add(call.words());
          }
        });

    assertThatThrownBy(() -> run(EntryPoint.EXECUTE, "NEST")).hasMessageContaining("nested");

    assertThat(requests).isNotEmpty().doesNotContainNull();
  }
}
