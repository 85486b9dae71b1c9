package dev.rediscover.project.raft.program;

import module java.base;

import dev.rediscover.project.raft.host.HostOptions;
import dev.rediscover.project.raft.host.RaftHost;
import org.jspecify.annotations.NullMarked;

/// A server for week 8 whose Raft and state machine are a program in any language.
@NullMarked
public final class ProgramHost {
  private static final int PORT_MAX = 65_535;

  private final List<String> command;

  private ProgramHost(List<String> command) {
    this.command = command;
  }

  /// Takes the program's whole command line, including the flags of week 8.
  public static void main(String[] arguments) {
    try {
      new ProgramHost(List.of(arguments)).run();
    } catch (IOException | IllegalArgumentException e) {
      System.err.println("host: " + e.getMessage());
      Runtime.getRuntime().halt(1);
    }
  }

  private void run() throws IOException {
    if (!required("--raft-host").equals("given")) {
      throw new IllegalArgumentException("the only value of --raft-host is given");
    }
    HostOptions options = options();
    // Binding first keeps a program that ignores --raft-sim from answering the clients itself.
    try (var listener = new ServerSocket()) {
      listener.bind(address("--port"));
      var program = new HostedProgram(command);
      var stateMachine = new LineStateMachine(program);
      var host =
          new RaftHost(options, stateMachine, env -> LineModule.withSnapshotHandles(env, program));
      var commands = new HostCommands(host, stateMachine);
      while (true) {
        Socket client = listener.accept();
        Thread.ofPlatform().start(() -> commands.serve(client));
      }
    }
  }

  private HostOptions options() {
    Map<String, String> routes = flag("--raft-routes").map(ProgramHost::routes).orElse(Map.of());
    String every = "--raft-snapshot-every";
    return new HostOptions(
        required("--raft-id"),
        address("--raft-port"),
        required("--raft-peers"),
        Path.of(required("--dir")),
        command.contains(every) ? number(every, Integer.MAX_VALUE) : Long.MAX_VALUE,
        peer -> routes.getOrDefault(peer, peer));
  }

  private static Map<String, String> routes(String list) {
    var routes = new HashMap<String, String>();
    for (String route : list.split(",", -1)) {
      String[] ends = route.split("=", -1);
      if (ends.length != 2) {
        throw new IllegalArgumentException("--raft-routes takes ADDRESS=PROXY, but got " + route);
      }
      routes.put(ends[0], ends[1]);
    }
    return routes;
  }

  private InetSocketAddress address(String portFlag) {
    return new InetSocketAddress(flag("--bind").orElse("127.0.0.1"), number(portFlag, PORT_MAX));
  }

  private int number(String name, int max) {
    String value = required(name);
    if (!value.matches("[1-9]\\d{0,9}") || Long.parseLong(value) > max) {
      throw new IllegalArgumentException(name + " takes 1 to " + max + ", but got " + value);
    }
    return Integer.parseInt(value);
  }

  private String required(String name) {
    return flag(name).orElseThrow(() -> new IllegalArgumentException(name + " needs a value"));
  }

  private Optional<String> flag(String name) {
    int index = command.lastIndexOf(name);
    return index < 0 ? Optional.empty() : command.stream().skip(index + 1L).findFirst();
  }
}
