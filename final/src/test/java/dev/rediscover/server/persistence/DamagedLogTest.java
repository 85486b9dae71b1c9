package dev.rediscover.server.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.testing.RunningServer;
import dev.rediscover.server.testing.ShakyDisk;
import dev.rediscover.simulator.SimulatedFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A whole server starts with an append only file that is cut somewhere, or has a byte that has changed: it
/// holds what some first part of the commands makes, or says in a sentence why it does not start.
///
/// Each look is a start of its own, so only some bytes have their turn: `-Drediscover.everyByte=true` looks at
/// all of them, `-Drediscover.seed=…` at others.
final class DamagedLogTest {
  private static final boolean EVERY_BYTE = Boolean.getBoolean("rediscover.everyByte");
  private static final long SEED = Long.getLong("rediscover.seed", 20_265);
  private static final int STRIDE = 16;
  private static final String INCREMENT = "appendonly.aof.2.incr.aof";
  private static final String[][] BEFORE_THE_REWRITE = {
    {"SET", "a", "1"}, {"RPUSH", "list", "x", "y"}, {"ZADD", "scores", "1.5", "m"}
  };
  private static final String[][] BEHIND_IT = {
    {"SET", "a", "23456789"},
    {"SET", "mortal", "v", "PX", "100000"},
    {"LPOP", "list"},
    {"MULTI"},
    {"INCRBY", "b", "5"},
    {"DECRBY", "a", "5"},
    {"EXEC"},
    {"SELECT", "3"},
    {"HSET", "hash", "field", "value"},
  };

  @TempDir private Path folder;

  /// What the server held after each command behind the rewrite, and before them.
  private final List<String> states = new ArrayList<>();

  private final Map<String, byte[]> files = new TreeMap<>();

  private RunningServer start(ShakyDisk disk) {
    return new RunningServer("dir", folder.toString(), "appendonly", "yes").on(disk).begun();
  }

  @BeforeEach
  void write() throws IOException {
    ShakyDisk disk = new ShakyDisk();
    try (RunningServer server = start(disk);
        Wire wire = server.connect()) {
      for (String[] command : BEFORE_THE_REWRITE) {
        wire.ask(command);
      }
      wire.ask("BGREWRITEAOF");
      server.awaitIdle();
      states.add(server.digest());
      for (String[] command : BEHIND_IT) {
        wire.ask(command);
        states.add(server.digest());
      }
    }
    var log = disk.disk(folder.resolve("appendonlydir"));
    for (String name : log.list()) {
      files.put(name, log.bytes(name));
    }
    assertThat(files.keySet()).contains(INCREMENT);
  }

  /// Starts with other bytes in a file.
  ///
  /// @return what the server holds, or why it does not start
  private String startWith(String file, byte[] bytes) throws IOException {
    ShakyDisk disk = new ShakyDisk();
    for (Map.Entry<String, byte[]> each : files.entrySet()) {
      try (SimulatedFile made = disk.disk(folder.resolve("appendonlydir")).create(each.getKey())) {
        made.append(each.getKey().equals(file) ? bytes : each.getValue());
      }
    }
    RunningServer server;
    try {
      server = start(disk);
    } catch (UncheckedIOException refused) {
      return refused.getCause().getMessage();
    }
    try (server) {
      return server.digest();
    }
  }

  /// Places in a file, in their order, the end among them.
  private static int[] places(int length) {
    Random random = new Random(SEED);
    return IntStream.rangeClosed(0, length)
        .filter(at -> EVERY_BYTE || at == length || random.nextInt(STRIDE) == 0)
        .toArray();
  }

  @Test
  @Timeout(300)
  void cutAnywhere_keepsAllThatIsWholeBefore() throws IOException {
    byte[] whole = files.get(INCREMENT);
    int state = 0;
    for (int cut : places(whole.length)) {
      String found = startWith(INCREMENT, Arrays.copyOf(whole, cut));
      int now = states.lastIndexOf(found);
      assertThat(now).as("cut at byte %d: %s", cut, found).isGreaterThanOrEqualTo(state);
      state = now;
    }
    assertThat(state).as("with the whole file").isEqualTo(states.size() - 1);
  }

  @Test
  void changedValue_isRefused_withARemedyThatWorks() throws IOException {
    byte[] changed = files.get(INCREMENT).clone();
    changed[new String(changed, StandardCharsets.ISO_8859_1).indexOf("23456789")] = '7';
    String refusal = startWith(INCREMENT, changed);
    assertThat(refusal).contains("truncate the file to ");
    int length = Integer.parseInt(refusal.replaceAll(".*truncate the file to (\\d+) .*", "$1"));
    assertThat(startWith(INCREMENT, Arrays.copyOf(changed, length))).isIn(states);
  }

  @Test
  @Timeout(300)
  void anyByteChanged_inAnyFile_isNeverServed() throws IOException {
    for (String name : files.keySet()) {
      byte[] whole = files.get(name);
      for (int at : places(whole.length - 1)) {
        byte[] changed = whole.clone();
        changed[at] ^= (byte) (1 << at % 8);
        String found = startWith(name, changed);
        boolean isRefusal = !found.startsWith("+");
        assertThat(isRefusal || states.contains(found))
            .as("%s, bit %d of byte %d has changed: %s", name, at % 8, at, found)
            .isTrue();
        if (isRefusal) {
          assertThat(found).containsAnyOf("aof", "manifest").doesNotContain("\n", "Exception");
        }
      }
    }
  }
}
