package dev.rediscover.launcher;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/// A server of the AOT cache's training run, as `record-cache.sh` starts it. A recorder that
/// is killed cannot clean up, so this server does when its standard input, a pipe from the
/// recorder, ends.
@NullMarked
public final class TrainingServer {
  /// Names the temporary folder of the recording.
  private static final String FOLDER_PROPERTY = "rediscover.training";

  private TrainingServer() {}

  public static void main(String[] arguments) {
    String folder = Objects.requireNonNull(System.getProperty(FOLDER_PROPERTY), FOLDER_PROPERTY);
    Thread.ofPlatform().daemon().name("recorder").start(() -> endWithRecorder(folder));
    Main.main(arguments);
  }

  /// Even `Runtime.halt` would first spend many seconds on the cache, in a child JVM that may be
  /// running already. So a shell kills both, and deletes the folder once they have ended.
  private static void endWithRecorder(String folder) {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
      ProcessHandle self = ProcessHandle.current();
      var command = new ArrayList<>(List.of("sh", "-c", "kill -9 \"$@\"; rm -rf \"$0\"", folder));
      command.add(Long.toString(self.pid()));
      self.descendants().forEach(child -> command.add(Long.toString(child.pid())));
      // A message to a pipe of this process would end the shell with SIGPIPE.
      new ProcessBuilder(command).inheritIO().start();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
