package dev.rediscover.server.testing.faults;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// A network of its own for each of some processes, whose links can be cut. Clients reach all of them all the time.
///
/// These are network namespaces of Linux on a bridge, so it takes root. Without that, all is on the loopback address,
/// and nothing can be cut.
///
/// Thread: one.
public final class Links implements AutoCloseable {
  private static final int SUBNETS = 250;

  private final boolean areReal;
  private final int nodes;
  private final String name;
  private final String subnet;
  private boolean isClosed;

  private Links(int nodes, boolean areReal, int number) {
    this.nodes = nodes;
    this.areReal = areReal;
    name = "rdnet" + number;
    subnet = "10.77." + number + ".";
  }

  /// All on the loopback address.
  public static Links none(int nodes) {
    return new Links(nodes, false, 0);
  }

  /// Those that can be cut, if this machine lets us.
  public static Links made(int nodes) {
    Links links = none(nodes);
    try {
      links = reserve(nodes);
      Runtime.getRuntime().addShutdownHook(new Thread(links::close));
      links.make();
      return links;
    } catch (IOException notAllowed) {
      System.out.println("Links can't be cut here: " + notAllowed.getMessage());
      links.close();
      return none(nodes);
    }
  }

  /// Only one process can create the bridge of a subnet, so concurrent runs never share one.
  private static Links reserve(int nodes) throws IOException {
    for (int number = 1; ; number++) {
      Links links = new Links(nodes, true, number);
      try {
        ip("link add " + links.name + " type bridge");
        return links;
      } catch (IOException failed) {
        if (number == SUBNETS || !failed.getMessage().contains("File exists")) {
          throw failed;
        }
      }
    }
  }

  private void make() throws IOException {
    ip("addr add " + subnet + "254/24 dev " + name);
    ip("link set " + name + " up");
    for (int i = 0; i < nodes; i++) {
      String space = space(i);
      ip("netns add " + space);
      ip("link add " + space + " type veth peer name eth0 netns " + space);
      ip("link set " + space + " master " + name + " up");
      ip("-n " + space + " addr add " + host(i) + "/24 dev eth0");
      ip("-n " + space + " link set eth0 up");
      ip("-n " + space + " link set lo up");
    }
  }

  private String space(int node) {
    return name + "n" + node;
  }

  private static void ip(String words) throws IOException {
    Disks.run(("ip " + words).split(" "));
  }

  boolean canCut() {
    return areReal;
  }

  /// The address of a process.
  String host(int node) {
    return areReal ? subnet + (node + 1) : "127.0.0.1";
  }

  /// What a process is to be started by.
  List<String> program(int node) {
    return areReal ? List.of("ip", "netns", "exec", space(node)) : List.of();
  }

  /// From now on nothing that `from` sends arrives at `to`.
  void cut(int from, int to) throws IOException {
    ip("-n " + space(from) + " route replace blackhole " + host(to) + "/32");
  }

  void heal() throws IOException {
    for (int from = 0; areReal && from < nodes; from++) {
      ip("-n " + space(from) + " route flush type blackhole");
    }
  }

  @Override
  public synchronized void close() {
    if (!areReal || isClosed) {
      return;
    }
    // By the time of a second call, the names may belong to another run.
    isClosed = true;
    List<String> all = new ArrayList<>();
    for (int i = 0; i < nodes; i++) {
      all.add("link del " + space(i));
      all.add("netns del " + space(i));
    }
    all.add("link del " + name);
    for (String words : all) {
      try {
        ip(words);
      } catch (IOException gone) {
        // It was not there, or somebody else has taken it away.
      }
    }
  }
}
