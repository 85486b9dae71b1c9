package dev.rediscover.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/// What `./course test` asks for, on the real course.
class TestCommandTest {
  private static final Catalog CATALOG = new Catalog(CoursePages.REAL);

  private static String plan(String line) {
    var command = new TestCommand(new Context(CATALOG, Map.of()));
    new CommandLine(command).parseArgs(line.split(" "));
    return command.plan().entrySet().stream()
        .map(run -> CATALOG.name(run.getKey()) + " " + new TreeMap<>(run.getValue()))
        .collect(Collectors.joining("; "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1.2                        | week01-cache {exercise=1.2}
          4.1 4.2                    | week03-replication {exercise=4.1,4.2}
          1.1,2.1                    | week01-cache {exercise=1.1}; week02-ttl-lru {exercise=2.1}
          week4                      | week03-replication {week=4}
          week08                     | week07-raft {week=8}
          week03-replication/        | week03-replication {}
          .\\week01-cache\\          | week01-cache {}
          skip-list                  | exercises {exercise=skip-list}
          exercises                  | exercises {}
          job-scheduler              | exercises/system-design {exercise=job-scheduler}
          system-design              | exercises/system-design {}
          job-scheduler --reference  | solutions/system-design {exercise=job-scheduler}
          project                    | exercises/project {}
          p2                         | exercises/project {week=2}
          p2.3 --from p2.1           | exercises/project {from=p2.1, stage=p2.3}
          p2.3 --only --keep-going   | exercises/project {exercise=p2.3, keepGoing=true}
          p1.1 --server x --seed -4  | exercises/project {seed=-4, server=x, stage=p1.1}
          1.1 DictTest#find*         | week01-cache {test=DictTest#find*}
          ExactLruTest               | week02-ttl-lru {test=ExactLruTest}
          7.1 --reference -Da.b=c    | solutions/week07-raft {a.b=c, exercise=7.1}
          2.1 --layers mine          | week02-ttl-lru {exercise=2.1, layers=mine}
          5.1 --layers week1,week4   | week05-sharding {exercise=5.1, week01=mine, week03=mine}
          """)
  void words_becomeTheOptionsOfMaven(String line, String expected) {
    assertThat(plan(line)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          4.19                  | There is no exercise 4.19. Week 4 has:
          jobscheduler          | did you mean job-scheduler?
          skiplist              | did you mean skip-list?
          week9                 | the course has weeks 1 to 8
          0                     | There is no week 0
          p2.0                  | There is no stage p2.0
          p1.1 --from p2.1      | must not come after p1.1
          1.1 --keep-going      | apply only to project stages
          1.1 --repeat 2        | apply only to project stages
          p8.2 --repeat 0       | expected at least 1
          p7.1 --seeds -1       | expected at least 1
          p7 --seed 1 --seeds 9 | --seeds has no effect
          p2 --only             | --only has no effect
          p1.1 --server-dir x   | --server is missing
          2.1 --layers mien     | expected mine, solution or one of week01
          """)
  void invalidWords_areExplained(String line, String message) {
    assertThatThrownBy(() -> plan(line))
        .isInstanceOf(UsageError.class)
        .hasMessageContaining(message);
  }
}
