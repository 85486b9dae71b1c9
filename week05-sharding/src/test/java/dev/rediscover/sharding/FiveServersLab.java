package dev.rediscover.sharding;

import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.simulator.Simulation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/// Starts five [DynamoServer] processes, kills one while a client writes, and reads every
/// acknowledged write back. It then kills a second one. The argument is the first of five ports.
public final class FiveServersLab {
  private static final int SERVERS = 5;
  private static final int KEYS = 2_000;
  private static final int DEFAULT_PORT = 23_000;

  private final int firstPort;
  private final Map<Integer, Process> processes = new HashMap<>();
  private final Map<Integer, Wire> connections = new HashMap<>();
  private final List<Integer> alive = new ArrayList<>();

  private FiveServersLab(int firstPort) {
    this.firstPort = firstPort;
  }

  /// The process of one server, which ends when the lab does.
  static final class Child {
    private Child() {}

    public static void main(String[] args) throws InterruptedException {
      int port = Integer.parseInt(args[0]);
      try {
        var server = new DynamoServer(port, settings(Integer.parseInt(args[1])));
        server.start();
        System.out.println("ready");
        ProcessHandle lab = ProcessHandle.current().parent().orElseThrow();
        while (lab.isAlive()) {
          Thread.sleep(100);
          server.tick();
        }
      } catch (IOException e) {
        System.err.println("Cannot listen on port " + port + ": " + e.getMessage());
      }
      System.exit(1);
    }
  }

  private static DynamoSettings settings(int firstPort) {
    List<String> names =
        IntStream.range(firstPort, firstPort + SERVERS).mapToObj(String::valueOf).toList();
    return new DynamoSettings(Keys.ring(Ring.PLACES, names), 3, 2_000, ReadRepair.BLOCKING);
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    String port = args.length > 0 ? args[0] : String.valueOf(DEFAULT_PORT);
    if (!port.matches("[1-9]\\d{0,4}") || Integer.parseInt(port) > 65_536 - SERVERS) {
      System.err.println("The first port must be a number from 1 to 65531, not \"" + port + "\".");
      System.exit(1);
    }
    // An unsolved handler is easier to recognize here than in the output of five processes.
    Simulation.of(() ->
            new ReadRepairScenario(ReadRepair.BLOCKING, Consistency.QUORUM, new QuorumTally()))
        .seeds(1, 1)
        .run();
    var lab = new FiveServersLab(Integer.parseInt(port));
    boolean isStarted;
    try {
      isStarted = lab.start();
      if (isStarted) {
        lab.run();
      }
    } finally {
      lab.connections.values().forEach(Wire::close);
      lab.processes.values().forEach(Process::destroyForcibly);
    }
    if (!isStarted) {
      System.err.println("To use other ports: ./course lab five-servers FIRST_PORT");
      System.exit(1);
    }
  }

  private boolean start() throws IOException {
    for (int port = firstPort; port < firstPort + SERVERS; port++) {
      Process process =
          new ProcessBuilder(
                  ProcessHandle.current().info().command().orElse("java"),
                  "-XX:TieredStopAtLevel=1",
                  "-XX:+UseSerialGC",
                  "-cp",
                  System.getProperty("java.class.path"),
                  Child.class.getName(),
                  String.valueOf(port),
                  String.valueOf(firstPort))
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
      processes.put(port, process);
      if (process.getInputStream().read() < 0) {
        return false;
      }
      connections.put(port, Wire.to(port));
      alive.add(port);
    }
    say("Five servers on ports %d to %d, with N = 3 and R = W = 2.", firstPort, alive.getLast());
    return true;
  }

  private void run() throws InterruptedException {
    int victim = firstPort + 2;
    var acknowledged = new ArrayList<Integer>();
    for (int i = 0; i < KEYS; i++) {
      if (i == KEYS / 2) {
        kill(victim);
        say("Killed %d after %,d writes.", victim, i);
      }
      if (ask(i, "SET", "key" + i, "value" + i).startsWith("+OK")) {
        acknowledged.add(i);
      }
    }
    say("%,d of %,d writes were acknowledged.", acknowledged.size(), KEYS);
    say(
        "%,d of those keys had a replica on %d.",
        withReplicasOn(acknowledged, victim).size(), victim);
    // Each key is read through another coordinator than the one that wrote it.
    long found =
        acknowledged.stream()
            .filter(i -> ask(i + 1, "GET", "key" + i).endsWith("\nvalue" + i + "\r\n"))
            .count();
    say("%,d were read back, and %,d were not.", found, acknowledged.size() - found);

    int second = firstPort + 3;
    kill(second);
    List<Integer> unavailable = withReplicasOn(withReplicasOn(acknowledged, victim), second);
    say("Killed %d too, which leaves %,d keys with one replica.", second, unavailable.size());
    if (!unavailable.isEmpty()) {
      String key = "key" + unavailable.getFirst();
      say("GET %s: %s", key, ask(0, "GET", key).strip());
    }
  }

  /// Sends a command to the live server whose turn it is.
  private String ask(int turn, String... command) {
    return connections.get(alive.get(turn % alive.size())).ask(command);
  }

  private void kill(int port) throws InterruptedException {
    processes.get(port).destroyForcibly().waitFor();
    alive.remove(Integer.valueOf(port));
  }

  private List<Integer> withReplicasOn(List<Integer> keys, int port) {
    Ring ring = settings(firstPort).ring();
    var result = new ArrayList<Integer>();
    String[] replicas = new String[3];
    for (int i : keys) {
      ring.preferred(KeyHash.of("key" + i), replicas);
      if (List.of(replicas).contains(String.valueOf(port))) {
        result.add(i);
      }
    }
    return result;
  }

  @SuppressWarnings("AnnotateFormatMethod") // Its annotation is not on the learner's class path.
  private static void say(String format, Object... arguments) {
    System.out.println(String.format(Locale.ROOT, format, arguments));
  }
}
