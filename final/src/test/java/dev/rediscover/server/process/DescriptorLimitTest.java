package dev.rediscover.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.ServerProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs ulimit")
final class DescriptorLimitTest {
  private static final List<String> LIMITED =
      List.of("sh", "-c", "ulimit -n 256 && exec \"$@\"", "sh");

  @Test
  void limitWithoutRoomForAClient_preventsTheStart(@TempDir Path folder) {
    try (var server = ServerProcess.startIn(LIMITED, folder, "--raft-shards", "4")) {
      assertThat(server.exitCode()).isOne();
      assertThat(server.output()).contains("only 256 files", "ulimit -n");
    }
  }

  @Test
  void moreClientsThanDescriptors_leaveEnoughForSaving(@TempDir Path folder) {
    var crowd = new ArrayList<Wire>();
    try (var server = ServerProcess.startIn(LIMITED, folder, "--bind", "127.0.0.1");
        Wire wire = Wire.to(server.port())) {
      assertThat(wire.ask("SET", "a", "1")).isEqualTo("+OK\r\n");
      for (int i = 0; i < 300; i++) {
        crowd.add(Wire.to(server.port()));
      }

      assertThat(crowd.getLast().readLine()).isEqualTo("-ERR max number of clients reached\r\n");
      assertThat(wire.ask("SAVE")).isEqualTo("+OK\r\n");
      assertThat(wire.ask("CONFIG", "SET", "maxclients", "300")).contains("-ERR", "try with");
      assertThat(wire.ask("CONFIG", "SET", "maxclients", "10")).isEqualTo("+OK\r\n");
      assertThat(server.output()).contains("Lowered maxclients from 10000", "only 256 files");
    } finally {
      crowd.forEach(Wire::close);
    }
  }
}
