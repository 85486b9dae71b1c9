package dev.rediscover.net;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.LargeTest;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.Step;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.persistence.CommandBase;
import dev.rediscover.persistence.FsyncPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The whole node, with sockets and real files.
@Timeout(20)
@Exercise("3.3")
@Step(2)
@SeeHint(4)
@LargeTest
class DurableNodeTest {
  private final AtomicReference<Throwable> bug = new AtomicReference<>();

  @TempDir Path folder;

  /// A node, a client, and both gone again; the files stay.
  private String life(FsyncPolicy policy, String... commands) throws IOException {
    StringBuilder replies = new StringBuilder();
    try (DurableNode durable = new DurableNode(folder, policy, CommandBase.FORMAT);
        RespServer server = RespServer.start(durable.node(), 0, 10, bug::set);
        Wire client = Wire.to(server.port())) {
      for (String command : commands) {
        replies.append(client.ask(command.split(" ")).strip()).append(' ');
      }
    }
    rule("the server throws no exception while it serves a client").expect(null).got(bug.get());
    return replies.toString().strip();
  }

  @Test
  @Step(1)
  @SeeHint(2)
  void node_startsAgain_keysAreThere() throws IOException {
    for (FsyncPolicy policy : FsyncPolicy.values()) {
      life(policy, "SET k " + policy, "SELECT 3", "SET other 7", "INCR other");

      rule("a restart recovers the keys of every database")
          .did("SET k " + policy, "in database 3: SET other 7, INCR other", "restart")
          .expect("$" + policy.name().length() + "\r\n" + policy + " +OK $1\r\n8")
          .got(life(policy, "GET k", "SELECT 3", "GET other"));
    }
  }

  @Test
  void rewrite_startsAgain_keysAreThere() throws IOException {
    life(FsyncPolicy.ALWAYS, "SET a 1", "SET b 2 EX 1000", "BGREWRITEAOF", "INCR a", "DEL b");

    rule("a restart after an AOF rewrite recovers the same keys")
        .did("SET a 1", "SET b 2 EX 1000", "BGREWRITEAOF", "INCR a", "DEL b", "restart")
        .expect("$1\r\n2 :0")
        .got(life(FsyncPolicy.ALWAYS, "GET a", "EXISTS b"));
  }
}
