package dev.rediscover.net;

import dev.rediscover.client.ClientException;
import dev.rediscover.client.GroupClient;
import dev.rediscover.consensus.Member;
import dev.rediscover.lessons.fixture.ReservedPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;

/// Three nodes of yours agree, and a client counts. Kill the leader, and watch what the client sees of it:
///
/// ```
/// ./course lab agreed-show
/// ```
///
/// The nodes listen on three free ports. `7101` chooses the base port, `kill` kills
/// the leader automatically, and `7101 kill` does both.
public final class AgreedShow {
  private static final int NODES = 3;

  /// The other ports, from the base port. Each node also listens 10,000 higher, for Raft.
  private static final int[] PORT_OFFSETS = {1, 2, 10_000, 10_001, 10_002};

  private static final int BASE_PORT_MAX = 65_535 - 10_000 - (NODES - 1);

  private static final String KILL =
      System.getProperty("os.name").startsWith("Windows") ? "taskkill /F /PID " : "kill -9 ";

  private static final long ROW_MILLIS = 500;

  private final List<Process> nodes = new ArrayList<>();
  private final String[] members = new String[NODES];

  private final int basePort;

  /// The command line.
  ///
  /// @param basePort 0 if the user gave none
  record Options(int basePort, boolean kills) {
    /// @throws IllegalArgumentException with a message for the user
    static Options parse(String... arguments) {
      int basePort = 0;
      boolean kills = false;
      for (String argument : arguments) {
        int port = argument.matches("\\d{1,5}") ? Integer.parseInt(argument) : 0;
        if (argument.equals("kill")) {
          kills = true;
        } else if (basePort == 0 && port >= 1 && port <= BASE_PORT_MAX) {
          basePort = port;
        } else {
          throw new IllegalArgumentException(
              String.format(
                  Locale.ROOT,
                  "Unexpected argument '%s'. Give one base port (1 to %d), kill, or both: ./course lab agreed-show 7101 kill",
                  argument,
                  BASE_PORT_MAX));
        }
      }
      return new Options(basePort, kills);
    }
  }

  private AgreedShow(int basePort) {
    this.basePort = basePort;
  }

  /// Runs for twenty seconds from the first acknowledgement, and fails if the client gives up.
  ///
  /// @param arguments a base port, `kill` to kill the leader after four seconds, or both
  public static void main(String... arguments)
      throws IOException, InterruptedException, ExecutionException {
    Options options;
    try {
      options = Options.parse(arguments);
    } catch (IllegalArgumentException wrong) {
      throw Terminal.refuse(wrong.getMessage());
    }
    int named = options.basePort();
    var show = new AgreedShow(named == 0 ? ReservedPorts.next(PORT_OFFSETS) : named);
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> show.nodes.forEach(Process::destroyForcibly)));
    show.start(Files.createTempDirectory("agreed"));
    show.run(options.kills());
  }

  private void start(Path folder) throws IOException {
    for (int i = 0; i < NODES; i++) {
      members[i] = "127.0.0.1:" + (basePort + i);
      requireFree(basePort + i);
      requireFree(new Member("127.0.0.1", basePort + i).raftPort());
    }
    for (int i = 0; i < NODES; i++) {
      List<String> command =
          new ArrayList<>(
              List.of(
                  ProcessHandle.current().info().command().orElse("java"),
                  "-XX:+UseSerialGC",
                  "-XX:TieredStopAtLevel=1",
                  "--enable-native-access=ALL-UNNAMED",
                  "--sun-misc-unsafe-memory-access=allow",
                  "-cp",
                  System.getProperty("java.class.path"),
                  AgreedNode.class.getName(),
                  members[i],
                  folder.resolve("" + (basePort + i)).toString()));
      command.addAll(List.of(members));
      nodes.add(
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(folder.resolve(basePort + i + ".log").toFile())
              .start());
      System.out.println("node " + members[i] + "   " + KILL + nodes.get(i).pid());
    }
    System.out.println("Their logs are in " + folder + ".");
  }

  private static void requireFree(int port) {
    try (var free = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      free.getLocalPort();
    } catch (IOException taken) {
      throw Terminal.refuse(
          "Port " + port + " is in use. Stop the program that uses it, or give another port.");
    }
  }

  private void run(boolean kills) throws InterruptedException, ExecutionException {
    try (GroupClient client = GroupClient.of(members)) {
      new CountingShow(client::call, this::leader, System.out)
          .run(
              ROW_MILLIS,
              kills ? this::kill : _ -> System.out.println("        now kill the leader"));
    } catch (ClientException e) {
      throw Terminal.refuse("The client gave up: " + e.getMessage());
    }
  }

  private void kill(String leader) {
    for (int i = 0; i < NODES; i++) {
      if (members[i].equals(leader)) {
        nodes.get(i).destroyForcibly();
        System.out.println("        " + leader + " is killed");
      }
    }
  }

  /// Asks the nodes that live who leads.
  private String leader() {
    for (int i = 0; i < NODES; i++) {
      if (nodes.get(i).isAlive()) {
        String leader = LeaderQuestion.ask(basePort + i);
        if (!leader.isEmpty()) {
          return leader;
        }
      }
    }
    return "";
  }
}
