package dev.rediscover.compare;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/// Runs BullMQ jobs against a server with Node.js, which finds the packages through `NODE_PATH`.
@NullMarked
final class BullMqLoad {
  private static final String PROGRAM = "bullmq-jobs.js";

  private BullMqLoad() {}

  static boolean isInstalled() {
    String modules = System.getenv("NODE_PATH");
    return modules != null && Files.isDirectory(Path.of(modules, "bullmq"));
  }

  /// The version of the installed package.
  static String version() throws IOException {
    Path manifest =
        Path.of(Objects.requireNonNull(System.getenv("NODE_PATH")), "bullmq", "package.json");
    return JsonParser.parseString(Files.readString(manifest))
        .getAsJsonObject()
        .get("version")
        .getAsString();
  }

  /// Returns the server's CPU nanoseconds per job.
  static double cpuNanosPerJob(Lab lab, Server server, int jobs)
      throws IOException, InterruptedException {
    Path program = lab.newFolder().resolve(PROGRAM);
    try (InputStream source = BullMqLoad.class.getResourceAsStream(PROGRAM)) {
      Files.copy(Objects.requireNonNull(source), program);
    }
    Path output = program.resolveSibling("output.txt");
    ProcessBuilder node =
        new ProcessBuilder("node", program.toString(), "" + server.port(), "" + jobs)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    CpuClock.Sample before = server.cpu();
    if (lab.children().start(node).waitFor() != 0) {
      throw new CannotCompare(
          "BullMQ failed against " + server.name() + ": " + Files.readString(output).strip());
    }
    return (double) server.cpu().since(before) / jobs;
  }
}
