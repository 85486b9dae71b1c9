package dev.rediscover.net;

import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Cohort;
import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.fixture.Wire;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/// Two nodes that send a client to each other.
@Exercise("6.0")
class FirstClusterTest {
  @Test
  void moved_namesTheNodeThatHasTheKey() {
    int port = Cohort.vary("6.0/port", 7_001, 7_002, 9_999);
    rule("a redirect has three words: MOVED, the slot, and host:port of the node that has the key")
        .did("moved(" + port + ")")
        .expect("MOVED 0 127.0.0.1:" + port)
        .got(FirstCluster.moved(port));
  }

  @Test
  void client_thatFollowsTheRedirect_findsItsKey() throws IOException {
    // A node would answer an exercise that is not done with an error of its own.
    FirstCluster.moved(7001);
    try (FirstCluster cluster = new FirstCluster(0);
        Wire first = Wire.to(cluster.port(0));
        Wire second = Wire.to(cluster.port(1))) {
      rule("a node that does not own the key redirects the client to the owner")
          .did("SET zebra 1 on the first node, which has a to m")
          .expect("-MOVED 0 127.0.0.1:" + cluster.port(1) + "\r\n")
          .got(first.ask("SET", "zebra", "1"));
      rule("the owner serves the key")
          .did("SET zebra 1 on the second node")
          .expect("+OK\r\n")
          .got(second.ask("SET", "zebra", "1"));
    }
  }
}
