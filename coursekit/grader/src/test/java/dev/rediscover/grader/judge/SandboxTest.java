package dev.rediscover.grader.judge;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.lessons.fixture.RealRedis;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(600)
class SandboxTest {
  @Test
  void server_cannotCopyThePeerThatItsTestRuns(@TempDir Path folder) throws Exception {
    Sandbox sandbox = Sandbox.ofThisMachine();
    assumeTrue(sandbox.isolates() && RealRedis.isInstalled(), "needs namespaces and Redis");
    Launch.open(folder);
    // The namespace ends with this script, and the peer with it.
    String test =
        """
        mkfifo log
        redis-server --port 0 --unixsocket peer >log &
        exec 3<log
        grep -qi 'ready to accept' <&3
        read='for file; do echo "$(head -c 4 "$file" 2>/dev/null | tail -c 3)."; done'
        files="/peers/bin/redis-server /proc/$!/exe /proc/$!/root/peers/bin/redis-server /bin/sh"
        echo test $(sh -c "$read" sh $files)
        echo server $("$@" sh -c "$read" sh $files)
        """;
    var command = new ArrayList<>(List.of("sh", "-c", test, "sh"));
    command.addAll(sandbox.serverPrefix());

    Process process =
        new ProcessBuilder(
                sandbox.around(command, folder.toRealPath(), List.of(), Sandbox.Role.STAGES, 1))
            .redirectErrorStream(true)
            .start();

    assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
        .isEqualTo("test ELF. ELF. ELF. ELF.\nserver . . . ELF.\n");
  }
}
