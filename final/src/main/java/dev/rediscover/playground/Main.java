package dev.rediscover.playground;

import static java.util.Comparator.comparingInt;

import dev.rediscover.acl.Visitors;
import dev.rediscover.config.SecretArguments;
import dev.rediscover.ops.CacheRecorder;
import dev.rediscover.ops.Logging;
import dev.rediscover.ops.ProcessLocale;
import dev.rediscover.web.Access;
import dev.rediscover.web.AdminPort;
import dev.rediscover.web.ClusterApi;
import dev.rediscover.web.ClusterModel;
import dev.rediscover.web.NodeLine;
import dev.rediscover.web.NodeState;
import dev.rediscover.web.Routes;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/// Starts the playground: `./serve --cluster 3` or `./serve --raft 3`.
public final class Main {
  private static final int CANNOT_START = 1;
  private static final int BAD_USAGE = 2;
  private static final int ENDED = 0;

  /// A clean end is 0, whoever asked for it: the JVM's own would be 143 or 130.
  private static volatile int exitCode = ENDED;

  private Main() {}

  public static void main(String[] arguments) {
    ProcessLocale.install();
    if (PlaygroundFlags.printIfAsked(
        arguments, new PrintWriter(System.out, true, StandardCharsets.UTF_8))) {
      return;
    }
    Logging.install();
    try {
      String[] words = SecretArguments.reveal(arguments);
      ProcessLocale.requireDecoded(words);
      PlaygroundOptions options = PlaygroundOptions.parse(words);
      Playground playground =
          options.agrees() ? new RaftPlayground(options) : new ClusterPlayground(options);
      Runtime.getRuntime().addShutdownHook(new Thread(() -> end(playground), "end"));
      System.out.println("Starting the nodes ...");
      boolean isNew = playground.start();
      ClusterModel model = playground.awaitMembers();
      int page = openPage(options, playground);
      show(options, model, isNew, page);
      CacheRecorder.start();
      Thread.currentThread().join();
    } catch (IllegalArgumentException wrong) {
      fail(wrong, BAD_USAGE);
    } catch (IOException cannotStart) {
      fail(cannotStart, CANNOT_START);
    } catch (InterruptedException interrupted) {
      System.exit(ENDED);
    }
  }

  private static void fail(Exception why, int code) {
    System.err.println("rediscover: " + why.getMessage());
    exitCode = code;
    System.exit(code);
  }

  private static void end(Playground playground) {
    playground.end();
    CacheRecorder.stop();
    Runtime.getRuntime().halt(exitCode);
  }

  /// @return its port, or 0 if nobody wants one
  private static int openPage(PlaygroundOptions options, Playground playground) throws IOException {
    if (options.adminPort() == 0) {
      return 0;
    }
    int port = options.adminPort();
    while (!Ports.isFree(port)) {
      port++;
    }
    Access access = new Access();
    access.visitors(Visitors.withPassword(options.setting("requirepass")));
    Routes routes = new Routes();
    ClusterApi.addTo(routes, playground.watch());
    Buttons.addTo(routes, new Controls(playground));
    AdminPort.onLoopback(port, routes, access, playground.watch());
    playground.watch().observeContinuously();
    return port;
  }

  /// The nodes, and what to type next.
  private static void show(PlaygroundOptions options, ClusterModel model, boolean isNew, int page) {
    List<NodeState> nodes = model.nodes().stream().sorted(comparingInt(NodeState::port)).toList();
    List<NodeLine> lines = nodes.stream().filter(model::isMember).map(NodeState::line).toList();
    String them = options.agrees() ? "Raft group" : "cluster";
    StringBuilder text = new StringBuilder();
    text.append(
        isNew
            ? String.format(Locale.ROOT, "\nA new %s is ready.%n%n", them)
            : String.format(Locale.ROOT, "\nThe existing %s has been restarted.%n%n", them));
    text.append("  node             role      slots\n");
    for (NodeLine line : lines) {
      String what =
          line.isReplica() ? "follows " + port(lines, line.of()) : line.slotCount() + " of 16384";
      text.append(
          String.format(
              Locale.ROOT, "  %-15s  %-8s  %s%n", line.name(), role(line, options), what));
    }
    for (NodeState node : nodes) {
      if (!model.isMember(node)) {
        String name = node.line().name();
        text.append(
            String.format(Locale.ROOT, "  %-15s  no member: add or remove it on the page%n", name));
      }
    }
    String password = options.setting("requirepass").isEmpty() ? "" : " -a <password>";
    int first = lines.getFirst().port();
    text.append("\nTry this in another terminal:\n\n");
    text.append(
        String.format(Locale.ROOT, "  redis-cli -c -p %d%s set grape 414%n", first, password));
    text.append(
        String.format(
            Locale.ROOT,
            "  redis-cli -p %d%s %s%n",
            first,
            password,
            options.agrees() ? "raft nodes" : "cluster info"));
    if (page > 0) {
      text.append(
          String.format(
              Locale.ROOT,
              "\nWatch the nodes and inject faults in a browser: http://localhost:%d/%n",
              page));
    }
    text.append(
        String.format(
            Locale.ROOT,
            "\nCtrl-C stops all nodes. Their data is kept in %s; delete it to start a new %s.%n",
            options.folder(),
            them));
    System.out.println(text);
  }

  private static String role(NodeLine line, PlaygroundOptions options) {
    return options.agrees()
        ? line.isReplica() ? "follower" : "leader"
        : line.isReplica() ? "replica" : "primary";
  }

  private static String port(List<NodeLine> lines, String id) {
    return lines.stream()
        .filter(line -> line.id().equals(id))
        .map(NodeLine::name)
        .findFirst()
        .orElse("an unknown node");
  }
}
