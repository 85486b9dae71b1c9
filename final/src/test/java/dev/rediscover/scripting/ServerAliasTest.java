package dev.rediscover.scripting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.RealRedis;
import dev.rediscover.lessons.fixture.RealRedis.Release;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.Replies;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.SameReplies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The global `server` is another name for `redis`, as in Valkey.
final class ServerAliasTest {
  private static final String LIBRARY =
      "#!lua name=counters\n"
          + "server.register_function('add', function(k) return server.call('INCR', k[1]) end)";

  @RegisterExtension final RunningServer ours = new RunningServer();

  @Test
  void scriptsAndFunctions_matchValkey() {
    try (RealRedis valkey = RealRedis.started(Release.VALKEY)) {
      for (int port : new int[] {valkey.port(), ours.port()}) {
        assertThat(Replies.ask(port, "FUNCTION", "LOAD", LIBRARY)).isEqualTo("$8\r\ncounters\r\n");
      }
      SameReplies.assertSame(
          ours.port(),
          valkey.port(),
          """
          EVAL return~server==redis 0
          EVAL return~server.call('INCRBY',KEYS[1],ARGV[1]) 1 n 5
          EVAL_RO return~server.call('GET',KEYS[1]) 1 n
          EVAL return~server.pcall('LLEN',KEYS[1]) 1 n
          EVAL return~{server.sha1hex(''),server.status_reply('DONE'),server.LOG_WARNING} 0
          EVAL return~server.error_reply('MY~error') 0
          EVAL server.setresp(3)~return~server.call('GET','missing')==nil 0
          EVAL local~server=7~return~server 0
          FCALL add 1 n
          """);
    }
  }

  @Test
  void alias_isReadOnly(Wire wire) {
    assertThat(wire.ask("EVAL", "server.call = nil", "0")).contains("readonly table");
    assertThat(wire.ask("EVAL", "server = 1", "0")).contains("readonly table");
    assertThat(wire.ask("FUNCTION", "LOAD", "#!lua name=a\nserver.log = nil"))
        .contains("readonly table");
  }

  @Test
  void topLevelCodeOfALibrary_cannotRunCommands(Wire wire) {
    assertThat(wire.ask("FUNCTION", "LOAD", "#!lua name=a\nserver.call('SET', 'k', 'v')"))
        .contains("nonexistent global variable 'call'");
  }
}
