package dev.rediscover.tools.serve;

import dev.rediscover.lessons.course.CourseCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The files and JVM options of one run of the learner's server. Each run has its own copy of the
/// classes, so an edit or a second server cannot change them under it.
@NullMarked
public final class ServerRun implements AutoCloseable {
  private final Path root;
  private final Path folder;
  private final InputStream faults;
  private final Consumer<String> onFault;
  private final ScheduledExecutorService printer =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());

  /// Writes the classes.
  ///
  /// @param onFault receives what [FaultReport] writes from now on, on another thread
  public ServerRun(Path root, ClassSet classes, Consumer<String> onFault) throws IOException {
    this.root = root;
    this.onFault = onFault;
    Path runs = Files.createDirectories(root.resolve("target/serve"));
    folder = Files.createTempDirectory(runs, "run");
    classes.writeJar(jar());
    faults = Files.newInputStream(Files.createFile(faultFile()));
    // The JVM deletes these in reverse order, after the shutdown hook has stopped the server.
    Stream.of(folder, jar(), faultFile()).forEach(path -> path.toFile().deleteOnExit());
    var _ = printer.scheduleWithFixedDelay(this::printFaults, 0, 100, TimeUnit.MILLISECONDS);
  }

  public Path jar() {
    return folder.resolve("mine.jar");
  }

  private Path faultFile() {
    return folder.resolve("faults.txt");
  }

  /// The JVM options of `./serve` and the main class. The AOT cache holds the reference's classes,
  /// so it is left out.
  public List<String> javaArguments(ServedProgram program, Map<String, String> environment) {
    var words = new ArrayList<String>();
    words.add("@" + root.resolve("final/jvm-flags"));
    words.add("-XX:-OmitStackTraceInFastThrow");
    words.add("-D" + FaultReport.FILE_PROPERTY + "=" + faultFile());
    words.add("-Drediscover.data=" + root.resolve("data/mine"));
    words.add("-Drediscover.command=" + CourseCommand.PROGRAM.replace("course", "serve"));
    // The server's own subclass would bypass the learner's Dict in large tables.
    words.add("-Drediscover.plainDict=true");
    if (program == ServedProgram.OWN_RAFT) {
      // Three nodes that allocate in an endless loop must not exhaust the machine's memory.
      words.add("-Xmx256m");
    }
    for (String variable : List.of("JAVA_OPTS", "REDISCOVER_JVM_OPTS")) {
      for (String option : environment.getOrDefault(variable, "").split("\\s+", -1)) {
        if (option.matches("-XX:\\+Use(Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC")) {
          // The JVM refuses to start with two collectors.
          Stream.of("Serial", "Parallel", "G1", "Z", "Shenandoah")
              .forEach(other -> words.add("-XX:-Use" + other + "GC"));
        }
        words.add(option);
      }
    }
    words.removeIf(String::isEmpty);
    words.add(program.mainClass());
    return words;
  }

  private void printFaults() {
    try {
      onFault.accept(new String(faults.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      System.err.println("Cannot read " + faultFile() + ": " + e);
      printer.shutdown();
    }
  }

  @Override
  public void close() throws IOException {
    printer.close();
    printFaults();
    faults.close();
  }
}
