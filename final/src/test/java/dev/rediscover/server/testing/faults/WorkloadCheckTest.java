package dev.rediscover.server.testing.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.faults.WriteAttempt.Kind;
import dev.rediscover.server.testing.faults.WriteAttempt.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The check of the fault tests accepts correct data and reports each kind of damage.
class WorkloadCheckTest {
  @RegisterExtension final RunningServer server = new RunningServer();

  private final List<WriteAttempt> attempts = new ArrayList<>();
  @AutoClose private MemberReader member;

  @BeforeEach
  void writeCorrectData() {
    member = new MemberReader("127.0.0.1:" + server.port());
    run("SET counter 2; RPUSH queue b; XADD stream 1-1 id a; XADD stream 2-1 id b");
    run("XGROUP CREATE stream group 0; XREADGROUP GROUP group c STREAMS stream >");
    run("XACK stream group 1-1; XADD stream 3-1 id d; SET long:a a PXAT 4102444800000");
    run("RPUSH eval-list a; HSET eval-hash a 1; RPUSH multi-list a; HSET multi-hash a 1");
    acknowledged(Kind.INCR, "a", "1");
    acknowledged(Kind.INCR, "b", "2");
    acknowledged(Kind.RPUSH, "a", "1");
    acknowledged(Kind.RPUSH, "b", "2");
    acknowledged(Kind.BLPOP, "c", "queue", "a");
    acknowledged(Kind.XADD, "a", "1-1");
    acknowledged(Kind.XADD, "b", "2-1");
    acknowledged(Kind.XADD, "d", "3-1");
    acknowledged(Kind.XREADGROUP, "e", "stream", "1-1", "id", "a");
    acknowledged(Kind.XREADGROUP, "f", "stream", "2-1", "id", "b");
    acknowledged(Kind.XACK, "1-1", "1");
    acknowledged(Kind.EVAL, "a", "1");
    acknowledged(Kind.MULTI, "a", "1");
    acknowledged(Kind.LONG_TTL, "a", "OK", "4102444800000");
    for (Kind kind : List.of(Kind.INCR, Kind.RPUSH, Kind.EVAL, Kind.MULTI)) {
      attempts.add(new WriteAttempt(kind, "c", "refused", Outcome.REFUSED, List.of()));
      attempts.add(new WriteAttempt(kind, "c", "unknown", Outcome.UNKNOWN, List.of()));
    }
  }

  @Test
  void writesWithUnknownOutcome_mayBeAbsentOrPresent() {
    assertThat(WorkloadCheck.violations(attempts, "", member)).isEmpty();
    run("INCR counter; RPUSH queue unknown; RPUSH eval-list unknown; HSET eval-hash unknown 1");
    assertThat(WorkloadCheck.violations(attempts, "", member)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          DECR counter                              | INCR: the counter is 1
          INCRBY counter 2                          | INCR: the counter is 4
          LPOP queue                                | RPUSH: acknowledged but lost
          RPUSH queue a                             | RPUSH: applied twice
          RPUSH queue refused                       | RPUSH: refused but applied
          RPUSH queue other                         | RPUSH: never sent
          XDEL stream 3-1                           | XADD: acknowledged but lost
          XDEL stream 3-1; XADD stream 4-1 id d     | XADD: stored under another entry ID
          XACK stream group 2-1                     | XREADGROUP: not pending for its consumer
          XREADGROUP GROUP group c STREAMS stream > | XREADGROUP: pending but never delivered
          XCLAIM stream group c 0 1-1 FORCE         | XACK: still pending
          DEL eval-list eval-hash                   | EVAL: acknowledged but lost
          RPUSH multi-list unknown                  | MULTI: only the first half applied
          HSET eval-hash unknown 1                  | EVAL: only the second half applied
          DEL long:a                                | LONG_TTL: acknowledged but lost
          PERSIST long:a                            | LONG_TTL: has another expiry time
          SET short:a a                             | SHORT_TTL: not expired
          """)
  void damage_isReported(String damage, String violation) {
    run(damage);
    assertThat(WorkloadCheck.violations(attempts, "", member))
        .singleElement()
        .asString()
        .startsWith(violation);
  }

  private void acknowledged(Kind kind, String id, String... reply) {
    attempts.add(new WriteAttempt(kind, "c", id, Outcome.ACKNOWLEDGED, List.of(reply)));
  }

  private void run(String commands) {
    for (String command : commands.split("; ", -1)) {
      member.read(command.split(" ", -1));
    }
  }
}
