package dev.rediscover.compare;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Records the server's missing AOT caches before a measurement. That takes long, so it comes after
/// every check of the arguments.
@NullMarked
final class AotCaches {
  private AotCaches() {}

  /// Does nothing unless `./compare` has started this program and named the recording script.
  static void record(Options options) throws IOException, InterruptedException {
    String script = System.getProperty("rediscover.recorder");
    if (script == null) {
      return;
    }
    boolean needsRaft = options.isReport() || options.sections().contains("raft");
    for (String cache : needsRaft ? List.of("server", "raft") : List.of("server")) {
      // Children would kill the recorder at Ctrl-C, but it ends with this process and cleans up.
      if (new ProcessBuilder("sh", script, cache, "wait").inheritIO().start().waitFor() != 0) {
        System.err.println(
            "Could not record the AOT cache (see final/target/*.aot.log), so the server starts"
                + " without it.");
      }
    }
  }
}
