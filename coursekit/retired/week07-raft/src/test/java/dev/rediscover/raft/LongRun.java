package dev.rediscover.raft;

import java.util.Arrays;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// A group of three that runs for a week, in a few minutes. Its clients count and read, some messages get lost or come
/// twice, and every few minutes a node loses its power or hears nobody. For each day it prints what the nodes keep: none
/// of that may grow.
///
/// ```
/// mvn -q test-compile -pl week07-raft -Dlab=dev.rediscover.raft.LongRun "-Dargs=7"
/// ```
///
/// Thread: one.
final class LongRun {
  static final int NODES = 3;

  private static final int CLIENTS = 3;
  private static final long SECOND = 1_000;
  private static final long HOUR = 3_600 * SECOND;
  private static final int HOURS = 24;

  /// By how much a day may need more than the first one.
  private static final double GROWTH_MAX = 1.25;

  /// What nodes and files had at most on a day, and the heap at its end.
  private record Day(long entries, long diskBytes, long heapBytes) {
    boolean isMoreThan(Day first) {
      return entries > GROWTH_MAX * first.entries
          || diskBytes > GROWTH_MAX * first.diskBytes
          || heapBytes > GROWTH_MAX * first.heapBytes;
    }
  }

  private final Agenda agenda = new Agenda();
  private final SplittableRandom random;
  private final LongRunNode[] nodes = new LongRunNode[NODES];
  private final LongRunClient[] clients = new LongRunClient[CLIENTS];

  /// Who neither hears the others nor is heard, or nobody.
  private int cutOff = Election.NOBODY;

  private int powerLosses;
  private int cuts;

  LongRun(long seed) {
    random = new SplittableRandom(seed);
    for (int i = 0; i < NODES; i++) {
      nodes[i] = new LongRunNode(i, Members.first(NODES), this, random.split());
      nodes[i].start();
    }
    for (int i = 0; i < CLIENTS; i++) {
      clients[i] = new LongRunClient(i, this, random.split());
      clients[i].ask();
    }
    after(random.nextLong(600 * SECOND), this::trouble);
  }

  long now() {
    return agenda.now();
  }

  void after(long millis, Runnable what) {
    agenda.after(millis, what);
  }

  /// One node at a time, so that a majority is always there.
  private void trouble() {
    int victim = random.nextInt(NODES);
    long length = 1 + random.nextLong(60 * SECOND);
    if (random.nextBoolean()) {
      powerLosses++;
      nodes[victim].losePower();
      after(length, nodes[victim]::start);
    } else {
      cuts++;
      cutOff = victim;
      after(length, () -> cutOff = Election.NOBODY);
    }
    after(length + 10 * SECOND + random.nextLong(600 * SECOND), this::trouble);
  }

  /// Delivers a message, perhaps, and perhaps twice.
  void send(int from, int to, RaftMessage message) {
    int luck = random.nextInt(1_000);
    for (int copies = luck == 0 ? 0 : luck == 1 ? 2 : 1; copies > 0; copies--) {
      after(
          1 + random.nextLong(10),
          () -> {
            if (from != cutOff && to != cutOff) {
              nodes[to].step(machine -> machine.received(now(), from, message));
            }
          });
    }
  }

  /// A client asks a node.
  void ask(int client, long attempt, int node, boolean isReading, long number) {
    long request = attempt * CLIENTS + client;
    nodes[node].step(machine -> {
      if (isReading) {
        machine.read(now(), request, "client" + client);
      } else {
        machine.run(now(), request, client, number, "client" + client);
      }
    });
  }

  void answered(long request, String answer) {
    after(1, () -> clients[(int) (request % CLIENTS)].answered(request / CLIENTS, answer));
  }

  void redirected(long request, int leader) {
    after(1, () -> clients[(int) (request % CLIENTS)].redirected(request / CLIENTS, leader));
  }

  private Day nextDay() {
    long entries = 0;
    long bytes = 0;
    for (int hour = 0; hour < HOURS; hour++) {
      agenda.runUntil(now() + HOUR);
      entries = Math.max(entries, Stream.of(nodes).mapToLong(LongRunNode::entries).max().orElse(0));
      bytes = Math.max(bytes, Stream.of(nodes).mapToLong(LongRunNode::diskBytes).max().orElse(0));
    }
    System.gc();
    Runtime memory = Runtime.getRuntime();
    return new Day(entries, bytes, memory.totalMemory() - memory.freeMemory());
  }

  private void print(int day, Day was) {
    System.out.printf(
        Locale.ROOT,
        "%3d %10d %11d %6d %6d %9d %11d %9d%n",
        day,
        Arrays.stream(clients).mapToLong(LongRunClient::counted).sum(),
        Stream.of(nodes).mapToLong(LongRunNode::term).max().orElse(0),
        powerLosses,
        cuts,
        was.entries(),
        was.diskBytes() / 1024,
        was.heapBytes() / 1024);
  }

  /// @param arguments how many days, and perhaps a seed
  public static void main(String[] arguments) {
    int days = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 7;
    LongRun run = new LongRun(arguments.length > 1 ? Long.parseLong(arguments[1]) : 1);
    System.out.println(
        "day     writes          term crashes  cuts   entries  disk, KiB  heap, KiB");
    Day first = null;
    for (int day = 1; day <= days; day++) {
      Day was = run.nextDay();
      run.print(day, was);
      first = first == null ? was : first;
      if (was.isMoreThan(first)) {
        System.out.println("A node uses more space than on the first day.");
        System.exit(1);
      }
    }
    System.out.println(
        "All replies were correct, and no node uses more space than on the first day.");
  }
}
