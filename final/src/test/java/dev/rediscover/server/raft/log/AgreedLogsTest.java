package dev.rediscover.server.raft.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Apache Ratis as the server uses it: real groups on this machine.
@Timeout(120)
class AgreedLogsTest {
  @TempDir Path folder;

  @Test
  void manyGroups_shareOneServer_andGoOnAfterARestart() throws IOException {
    try (var three = new ThreeServers(folder, LogSettings.DEFAULT)) {
      for (int server = 0; server < 3; server++) {
        three.start(server);
        for (int group = 0; group < 3; group++) {
          three.log(server, group);
        }
      }
      for (int group = 0; group < 3; group++) {
        three.append(group, group, "grape " + group);
      }
      three.stop(1);
      three.append(2, 7, "melon");
      AgreedLogs again = three.start(1);
      assertThat(again.groups()).containsExactly(0, 1, 2);
      Poll.until(
          "server 1 has it", () -> three.text(1, 2).words().equals(List.of("grape 2", "melon")));
      assertThat(three.text(1, 0).words()).containsExactly("grape 0");
      assertThat(three.log(1, 0).members()).containsExactlyInAnyOrderElementsOf(three.members());
      again.leave(0);
      assertThat(again.groups()).containsExactly(1, 2);
    }
  }
}
