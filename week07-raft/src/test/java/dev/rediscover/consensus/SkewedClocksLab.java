package dev.rediscover.consensus;

import dev.rediscover.lessons.fixture.ManualClock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.ratis.client.RaftClient;

/// Lets a counter expire on three servers. One follower's clock jumps, and the other one replays
/// its log an hour later.
public final class SkewedClocksLab {
  private final LocalGroup servers;
  private final RaftClient client;
  private final Consumer<String> trace;

  private SkewedClocksLab(LocalGroup servers, RaftClient client, Consumer<String> trace) {
    this.servers = servers;
    this.client = client;
    this.trace = trace;
  }

  public static void main(String[] args) throws IOException {
    LabFolder.runAndExit(folder -> {
      List<String> values = run(folder, System.out::println);
      if (Set.copyOf(values).size() > 1) {
        System.out.println("WRONG: the replicas have diverged.");
      } else {
        boolean hasExpired = values.getFirst().equals("1");
        System.out.println(hasExpired ? "The replicas agree." : "WRONG: hits never expired.");
      }
    });
  }

  /// Returns each member's final value of the counter.
  static List<String> run(Path folder, Consumer<String> trace) throws IOException {
    try (var servers = new LocalGroup(folder, Set.of(), "a", "b", "c");
        RaftClient client = servers.client()) {
      return new SkewedClocksLab(servers, client, trace).run();
    }
  }

  private List<String> run() throws IOException {
    var clock = new ManualClock();
    servers.names.forEach(name -> servers.setClock(name, clock));
    String leader = servers.startAll();
    List<String> followers = servers.names.stream().filter(name -> !name.equals(leader)).toList();
    trace.accept("A rate limiter's counter should expire after 3 s.");
    try {
      write("0 s", "PSETEX hits 3000 5");
    } catch (IllegalArgumentException _) {
      trace.accept("Your store has no PSETEX yet.");
      write("0 s", "SET hits 5");
    }
    servers.setClock(followers.getFirst(), () -> clock.getAsLong() + 10_000);
    trace.accept("One follower's clock jumps 10 s ahead.");
    clock.advance(1_000);
    write("1 s", "INCR hits");
    clock.advance(4_000);
    write("5 s", "INCR hits");
    servers.kill(followers.getLast());
    clock.advance(3_600_000);
    servers.start(followers.getLast());
    trace.accept("The other follower is killed, and replays its log an hour later.");
    return show("1 h", "");
  }

  private void write(String time, String command) {
    servers.write(client, command);
    show(time, command);
  }

  private List<String> show(String time, String command) {
    servers.awaitReplication();
    List<String> values =
        servers.names.stream()
            .map(name -> servers.query(name, "GET hits"))
            .map(reply -> reply.equals("_") ? "(nil)" : reply.substring(1))
            .toList();
    trace.accept(
        String.format(Locale.ROOT, "  %s  %-20s hits on a, b, c: %s", time, command, values));
    return values;
  }
}
