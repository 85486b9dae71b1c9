package dev.rediscover.net;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.Handler;
import dev.rediscover.command.KeySpec;
import dev.rediscover.command.Rows;
import dev.rediscover.resp.RespError;
import java.io.IOException;

/// The smallest cluster: two nodes in one process that share the alphabet. Keys that begin with a letter up
/// to `m` are on the first node, all others on the second. Whoever asks the wrong one for a key is told where
/// to go.
///
/// Only GET and SET know of it. What is wrong with sharing the alphabet is the subject of exercise 6.1.
///
/// Thread: any.
public final class FirstCluster implements AutoCloseable {
  private static final long TICK_MILLIS = 100;

  private final SingleNode[] nodes = new SingleNode[2];
  private final RespServer[] servers = new RespServer[2];

  /// Serves on this machine.
  ///
  /// @param port of the first node, the second has the next one; 0 for free ones
  /// @throws IOException if a port is taken
  FirstCluster(int port) throws IOException {
    for (int i = 0; i < nodes.length; i++) {
      nodes[i] = new SingleNode(System::currentTimeMillis);
      redirect(nodes[i].table(), i);
      servers[i] =
          RespServer.start(
              nodes[i],
              port == 0 ? 0 : port + i,
              RespServer.CLIENTS_MAX,
              Throwable::printStackTrace);
    }
  }

  private void redirect(CommandTable table, int self) {
    Handler get = table.find("get").handler();
    Handler set = table.find("set").handler();
    Rows rows = new Rows(table, CommandGroup.STRING);
    rows.add("GET", 2, KeySpec.ONE, ifOwner(self, get));
    rows.add("SET", -3, KeySpec.ONE, ifOwner(self, set));
  }

  /// Lets a command run only if its key is on this node.
  private Handler ifOwner(int self, Handler handler) {
    return (call, reply) -> {
      int owner = nodeOf(call.word(1));
      if (owner != self) {
        throw new RespError(moved(port(owner)));
      }
      handler.run(call, reply);
    };
  }

  private static int nodeOf(Slice key) {
    return key.isEmpty() || key.at(0) <= 'm' ? 0 : 1;
  }

  /// Exercise 6.0: the MOVED redirect for slot 0 and a node on 127.0.0.1, such as
  /// `MOVED 0 127.0.0.1:7001`.
  ///
  /// @param port of the node that has the key
  static String moved(int port) {
    // exercise 6.0 begin: return a MOVED redirect to this port
    return "MOVED 0 127.0.0.1:" + port;
    // exercise 6.0 end
  }

  /// Where a node listens.
  ///
  /// @param node 0 or 1
  int port(int node) {
    return servers[node].port();
  }

  /// Ends both nodes.
  @Override
  public void close() {
    for (RespServer server : servers) {
      server.close();
    }
  }

  /// Serves until it is interrupted.
  ///
  /// @param arguments the port of the first node, 7000 if there is none
  public static void main(String... arguments) throws IOException, InterruptedException {
    int port = LabPorts.choose(2, arguments);
    FirstCluster cluster = new FirstCluster(port);
    Runtime.getRuntime().addShutdownHook(new Thread(cluster::close));
    System.out.println("Two nodes, on ports " + cluster.port(0) + " and " + cluster.port(1) + ".");
    System.out.println(
        "Ctrl-C stops the nodes. Connect with: ./course lab connect " + cluster.port(0));
    while (true) {
      Thread.sleep(TICK_MILLIS);
      for (SingleNode node : cluster.nodes) {
        node.tick();
      }
    }
  }
}
