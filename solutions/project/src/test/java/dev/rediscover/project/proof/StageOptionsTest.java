package dev.rediscover.project.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.project.harness.ServerCommand;
import dev.rediscover.tools.runner.SelectedTests;
import dev.rediscover.tools.workspace.Workspace;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which options of `./course test` have an effect on which stages.
class StageOptionsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          stage=p7.2                            | seed seeds
          stage=p7.2 server=node                | seed seeds timeout
          stage=p8.2                            | seed repeat timeout
          week=7,8                              | seed seeds repeat timeout
          from=p8.1                             | seed repeat timeout
          test=RaftElectionStageTest#simul*     | seed seeds
          test=RaftElectionStageTest#candidate* | ''
          """)
  void selection_readsTheseOptions(String selection, String expected) {
    Map<String, String> options =
        Stream.of(selection.split(" "))
            .map(option -> option.split("=", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    var tests =
        new SelectedTests(
            new Workspace(ServerCommand.repository(), SourceTree.module(), List.of(), options));
    assertThat(tests.isEmpty()).isFalse();
    String read =
        (tests.readsSeed() ? " seed" : "")
            + (tests.readsSeeds() ? " seeds" : "")
            + (tests.startsServer() ? " repeat" : "")
            + (tests.readsTimeout() ? " timeout" : "");
    assertThat(read.strip()).isEqualTo(expected);
  }
}
