package dev.rediscover.server.scripting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Loading or deleting a library neither recompiles the other libraries nor lets it reach them.
final class FunctionLoadTest {
  @RegisterExtension final RunningServer server = new RunningServer();

  private static String counter(String name) {
    return "#!lua name="
        + name
        + "\nlocal n = 0 redis.register_function('"
        + name
        + "', function() n = n + 1 return n end)";
  }

  /// Running a library's code again would reset its counter.
  @Test
  void codeOfALibrary_runsOnce(Wire wire) {
    wire.ask("FUNCTION", "LOAD", counter("first"));
    assertThat(wire.ask("FCALL", "first", "0")).isEqualTo(":1\r\n");
    wire.ask("FUNCTION", "LOAD", counter("second"));
    assertThat(wire.ask("FCALL", "first", "0")).isEqualTo(":2\r\n");
    assertThat(wire.ask("FCALL", "second", "0")).isEqualTo(":1\r\n");
    wire.ask("FUNCTION", "LOAD", "REPLACE", counter("second"));
    assertThat(wire.ask("FCALL", "second", "0")).isEqualTo(":1\r\n");
    wire.ask("FUNCTION", "DELETE", "second");
    assertThat(wire.ask("FCALL", "first", "0")).isEqualTo(":3\r\n");
  }

  /// A snapshot keeps the list of libraries from its start.
  @Test
  void laterLoads_leaveEarlierListsUnchanged(Wire wire) {
    List<List<Slice>> lists = new ArrayList<>();
    List<Slice> codes = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      wire.ask("FUNCTION", "LOAD", counter("f" + i));
      codes.add(Slice.of(counter("f" + i)));
      lists.add(server.onEngine(() -> server.node().engine.databases().libraries()));
    }
    wire.ask("FUNCTION", "DELETE", "f9");
    wire.ask("FUNCTION", "LOAD", counter("other"));
    for (int i = 0; i < 10; i++) {
      assertThat(lists.get(i)).isEqualTo(codes.subList(0, i + 1));
    }
  }

  @Test
  void libraries_shareNoVariables(Wire wire) {
    wire.ask("FUNCTION", "LOAD", counter("first"));
    for (String code : new String[] {"n = 5", "redis.n = 5", "local copy = n"}) {
      assertThat(wire.ask("FUNCTION", "LOAD", counter("other").replace("local n = 0", code)))
          .startsWith("-ERR Error registering functions");
    }
    assertThat(wire.ask("FCALL", "first", "0")).isEqualTo(":1\r\n");
  }
}
