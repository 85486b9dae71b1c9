package dev.rediscover.server.allocation;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.command.Command;
import dev.rediscover.command.CommandFlag;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.traits.CommandTraits;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.resp.Words;
import dev.rediscover.server.testing.RunningServer;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Whichever allocation of a command fails, the command takes effect completely, changes nothing,
/// or stops the server. A server that continues keeps its invariants, and its log matches its data.
@Timeout(600)
final class AllocationFailureTest {
  private static final ClassLoader INSTRUMENTED = new InstrumentingLoader();

  static List<String> groups() {
    return Cases.GROUPS;
  }

  @ParameterizedTest
  @MethodSource("groups")
  @SuppressWarnings("unchecked") // The other loader's class shares only its interface with ours.
  void failedAllocation_changesAllOrNothing_orStopsTheServer(String group, @TempDir Path folder)
      throws ReflectiveOperationException {
    var sweep =
        (Function<String, List<String>>)
            INSTRUMENTED
                .loadClass(AllocationSweep.class.getName())
                .getConstructor(Path.class)
                .newInstance(folder);
    assertThat(sweep.apply(group)).isEmpty();
  }

  @Test
  void everyCommandThatTouchesData_hasACase() {
    try (RunningServer server = RunningServer.started()) {
      CommandTable table = server.node().table;
      Set<String> tested =
          Cases.GROUPS.stream()
              .flatMap(group -> Cases.of(group).stream())
              .map(test -> table.resolve(Words.of(test.command().split(" "))).command().name())
              .collect(toSet());
      List<Command> untested =
          table.all().stream()
              .flatMap(row ->
                  row.subcommands() == null ? Stream.of(row) : row.subcommands().all().stream())
              .map(CommandTable.Row::command)
              .filter(command -> !tested.contains(command.name()) && touchesData(command))
              .toList();
      assertThat(untested).extracting(Command::name).isSubsetOf(Cases.ALWAYS_STOP);
      assertThat(untested).allMatch(AllocationFailureTest::alwaysStops);
    }
  }

  private static boolean touchesData(Command command) {
    return command.group() != CommandGroup.CONNECTION
        && command.group() != CommandGroup.PUBSUB
        && !command.name().endsWith("|help")
        && !Cases.WITHOUT_DATA.contains(command.name())
        && !Cases.WITHOUT_DATA.contains(command.name().replaceFirst("\\|.*", ""));
  }

  private static boolean alwaysStops(Command command) {
    return command.isWrite()
        || (command.is(CommandFlag.ADMIN)
            && !CommandTraits.has(command, Trait.SURVIVES_OUT_OF_MEMORY));
  }
}
