package dev.rediscover.resp;

import dev.rediscover.bytes.Slice;
import dev.rediscover.server.testing.ProgramRun;
import java.io.File;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Reads half a million damaged frames in a heap of 64 MB.
///
/// `-Dfuzz.seed=… -Dfuzz.frames=…` reads others, or one of these again.
class RespFuzzTest {
  private static final String FRAMES = System.getProperty("fuzz.frames", "500000");
  private static final long SEED = Long.getLong("fuzz.seed", 20_090_226);

  @Test
  @Timeout(value = 5, unit = TimeUnit.MINUTES)
  void frames_damagedAndCutAnywhere_giveCommandsOrOneError() throws Exception {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx64m", "-XX:+UseSerialGC", "-ea", "-cp", classPath()));
    command.add(RespFuzz.class.getName());
    command.addAll(List.of(FRAMES, "" + SEED));
    String said = ProgramRun.of(new ProcessBuilder(command)).expect(0);
    System.out.print(said);
  }

  /// Where the classes lie that the program needs, and nothing else.
  private static String classPath() {
    return Stream.of(Slice.class, RespReader.class, RespFuzz.class)
        .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
        .map(url -> Path.of(URI.create(url.toString())).toString())
        .distinct()
        .collect(Collectors.joining(File.pathSeparator));
  }
}
