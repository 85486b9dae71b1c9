package dev.rediscover.tools.serve;

import dev.rediscover.lessons.course.CourseCommand;
import dev.rediscover.lessons.project.ServerError;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Three processes on the Raft of week 7, which the learner kills and restarts by their ports.
@NullMarked
public final class OwnRaftCluster implements AutoCloseable {
  private static final int SIZE = 3;

  private final OwnRaftOptions options;
  private final Function<List<String>, ProcessBuilder> java;
  private final Consumer<String> out;
  private final List<Integer> clientPorts;
  private final List<Integer> raftPorts;
  private final List<OwnRaftProcess> nodes = new ArrayList<>();
  private final FileChannel lockFile;

  /// Chooses the ports.
  ///
  /// @param java makes a node's command line from the arguments of its main class
  /// @param out prints a line, on any thread
  public OwnRaftCluster(
      OwnRaftOptions options, Function<List<String>, ProcessBuilder> java, Consumer<String> out)
      throws IOException {
    this.options = options;
    this.java = java;
    this.out = out;
    List<Integer> ports = options.freePorts(2 * SIZE);
    clientPorts = ports.subList(0, SIZE);
    raftPorts = ports.subList(SIZE, 2 * SIZE);
    Path file = Files.createDirectories(options.directory()).resolve("in_use.lock");
    lockFile = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  public List<Integer> clientPorts() {
    return clientPorts;
  }

  /// Starts the nodes, and returns when they accept clients.
  public void start() throws IOException {
    // The nodes' own locks would let a second cluster take over the folder of a killed node.
    if (lockFile.tryLock() == null) {
      throw new ServerError(
          "A cluster is already running on " + options.directory() + ". Stop it with Ctrl-C.");
    }
    boolean hasData = Files.exists(log(0));
    for (int id = 0; id < SIZE; id++) {
      nodes.add(launch(id));
    }
    for (OwnRaftProcess node : nodes) {
      node.awaitStart();
    }
    if (hasData) {
      out.accept(
          "Continuing with the data in " + options.directory() + ". Delete it to start empty.");
    }
    IntStream.range(options.port(), clientPorts.getLast())
        .filter(port -> !clientPorts.contains(port))
        .limit(SIZE)
        .forEach(port -> out.accept("Port " + port + " is not available, so it is skipped."));
    for (int id = 0; id < SIZE; id++) {
      out.accept("Node " + id + " is on port " + clientPorts.get(id) + " and prints to " + log(id));
    }
    out.accept(
        "In a second terminal: " + CourseCommand.of("lab", "connect", "" + clientPorts.getFirst()));
    out.accept("Here, type kill PORT or start PORT. Ctrl-C stops all nodes.");
    nodes.forEach(node -> node.relayTo(out));
  }

  private Path folder(int id) {
    return options.directory().resolve("node" + id);
  }

  private Path log(int id) {
    return folder(id).resolve("output.txt");
  }

  private OwnRaftProcess launch(int id) throws IOException {
    Files.createDirectories(folder(id));
    var arguments =
        new ArrayList<>(List.of("" + id, folder(id).toString(), "" + clientPorts.get(id)));
    raftPorts.forEach(port -> arguments.add("" + port));
    return new OwnRaftProcess(java.apply(arguments), clientPorts.get(id), log(id));
  }

  /// Executes each line of the input, and then waits for as long as a node runs.
  public void control(InputStream input) throws IOException {
    var lines = new BufferedReader(new InputStreamReader(input, StandardCharsets.UTF_8));
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      if (!line.isBlank()) {
        out.accept(execute(line));
      }
    }
    nodes.forEach(OwnRaftProcess::awaitEnd);
  }

  /// Executes `kill PORT` or `start PORT`, and returns the answer.
  public String execute(String line) throws IOException {
    String command = line.strip().toLowerCase(Locale.ROOT);
    int port =
        command.matches("(kill|start)\\s+\\d{1,5}")
            ? Integer.parseInt(command.replaceAll("\\D", ""))
            : 0;
    int id = clientPorts.indexOf(port);
    if (id < 0) {
      return "Type kill or start, and one of the ports "
          + clientPorts
          + ". Ctrl-C stops all nodes.";
    }
    if (command.startsWith("kill")) {
      nodes.get(id).kill();
      return port + " is down";
    }
    return nodes.get(id).isAlive() ? port + " is already up" : restart(id);
  }

  private String restart(int id) throws IOException {
    nodes.set(id, launch(id));
    try {
      nodes.get(id).awaitStart();
    } catch (ServerError e) {
      return String.valueOf(e.getMessage());
    }
    nodes.get(id).relayTo(out);
    return clientPorts.get(id) + " is up";
  }

  @Override
  public void close() throws IOException {
    nodes.forEach(OwnRaftProcess::kill);
    lockFile.close();
  }
}
