package dev.rediscover.compare;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Starts a server by the given command, gives it a short load and ends it: the run from
/// which the JVM makes a start-up cache.
final class Training {
  private static final int KEYS = 20_000;
  private static final int ROUNDS = 5;
  private static final int DEPTH = 16;

  /// Commands of a log that is replayed: after fewer, the JVM hasn't seen enough to compile that way well.
  private static final int LOGGED = 100_000;

  private static final int REPLAYS = 3;

  /// Keys that are safe on the disk before they are acknowledged; that may take some milliseconds for each batch.
  private static final int SYNCED = 3_200;

  private static final int GRACE_SECONDS = 600;

  /// A later JVM compiles at once what the training has compiled. The first script makes the JDK's
  /// class generator hot, and compiling that would slow down every start.
  private static final String UNCOMPILED = "-XX:CompileCommand=exclude,jdk.internal.classfile.*::*";

  private Training() {}

  /// @param command the server's; `{port}` stands for the port it is to listen on
  static void run(List<String> command, Children children)
      throws IOException, InterruptedException {
    List<String> recording = new ArrayList<>(command);
    recording.add(1, UNCOMPILED);
    Contestant server = new Contestant("The server", recording, Map.of());
    if (!trainAsNode(server, children)) {
      train(server, false, children);
    }
  }

  /// A node of a cluster does all that a server does by itself, and moves slots besides.
  ///
  /// @return false if it can't: one that is made of a learner's layers may know no clusters yet
  private static boolean trainAsNode(Contestant server, Children children)
      throws InterruptedException {
    try {
      train(MoveTraining.node(server), true, children);
      return true;
    } catch (IOException | CannotCompare noNode) {
      System.out.println("Not trained as a node of a cluster: " + noNode.getMessage());
      return false;
    }
  }

  private static void train(Contestant contestant, boolean isNode, Children children)
      throws IOException, InterruptedException {
    try (Server server = Server.start(contestant, children)) {
      try (Connection connection = server.connect()) {
        if (isNode) {
          MoveTraining.begin(connection);
        }
        load(connection);
        replay(connection);
        TrainingCommands.send(connection);
      }
      if (isNode) {
        MoveTraining.run(server, contestant, children);
      }
      // The cache is written at the end of the JVM's life.
      server.end(GRACE_SECONDS);
      server.output().forEach(System.out::println);
    }
  }

  private static void load(Connection connection) throws IOException {
    for (int round = 0; round < ROUNDS; round++) {
      // With a log in every other round, so that neither way is a surprise later.
      attempt(connection, List.of("CONFIG", "SET", "appendonly", round % 2 == 0 ? "no" : "yes"));
      connection.load(KEYS, DEPTH);
      for (int key = 0; key < KEYS; key += DEPTH) {
        for (int i = 0; i < DEPTH; i++) {
          connection.write("GET", String.format(Locale.ROOT, "key:%012d", key + i));
        }
        connection.flush();
        for (int i = 0; i < DEPTH; i++) {
          connection.read();
        }
      }
      variety(connection);
    }
  }

  /// A server that begins with a long log is to be there soon.
  private static void replay(Connection connection) throws IOException {
    attempt(connection, List.of("FLUSHALL"));
    attempt(connection, List.of("CONFIG", "SET", "appendonly", "yes"));
    attempt(connection, List.of("CONFIG", "SET", "appendfsync", "always"));
    connection.load(SYNCED, DEPTH);
    attempt(connection, List.of("CONFIG", "SET", "appendfsync", "everysec"));
    connection.load(LOGGED, DEPTH);
    for (int i = 0; i < REPLAYS; i++) {
      attempt(connection, List.of("DEBUG", "LOADAOF"));
    }
  }

  /// What a client says besides, so that these classes are in the cache too.
  private static void variety(Connection connection) throws IOException {
    List<List<String>> commands =
        List.of(
            List.of("PING"),
            List.of("CLIENT", "SETNAME", "training"),
            List.of("CONFIG", "GET", "save"),
            List.of("INFO"),
            List.of("COMMAND", "COUNT"),
            List.of("INCR", "counter"),
            List.of("INCR", "key:000000000000"),
            List.of("EXPIRE", "counter", "100"),
            List.of("TTL", "counter"),
            List.of("SCAN", "0"),
            List.of("DEL", "counter"),
            // A server that begins with a snapshot or a log is to load it quickly.
            List.of("DEBUG", "RELOAD"),
            List.of("DEBUG", "LOADAOF"),
            List.of("NO-SUCH-COMMAND"));
    for (List<String> command : commands) {
      attempt(connection, command);
    }
  }

  private static void attempt(Connection connection, List<String> command) throws IOException {
    try {
      connection.call(command.toArray(String[]::new));
    } catch (RedisError e) {
      // An error is as good a reply as another here: its way is to be warm as well.
      return;
    }
  }
}
