package dev.rediscover.server.testing.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rediscover.bytes.Slice;
import dev.rediscover.consensus.GroupMap;
import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.raft.shards.ShardSettings;
import dev.rediscover.server.testing.FileTrees;
import dev.rediscover.server.testing.FreePorts;
import dev.rediscover.server.testing.ProcessSignals;
import dev.rediscover.server.testing.RespValues;
import dev.rediscover.server.testing.ScriptedLeader;
import dev.rediscover.server.testing.ServerBuild;
import dev.rediscover.sharding.Slots;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/// A Raft group of three server processes that can be killed, frozen, partitioned and wiped. A
/// fourth address is spare, for membership changes. Nodes are numbered from 0 to 3.
///
/// With `raft-shards`, faults hit whole processes, but addresses, commands and leaders are those of
/// the **selected shard**.
///
/// Thread: one.
public final class RaftProcessGroup implements AutoCloseable {
  public static final int NODES = 4;

  private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(2);

  /// Administrative commands are sent again if they have had no effect after this time.
  private static final Duration RETRY = Duration.ofSeconds(1);

  private static final int LOG_LINES = 25;
  private static final int SEGMENT_HEADER_BYTES = 8;

  private final Disks disks;
  private final Links links;
  private final List<String> flags;
  private final List<Integer> ports = new ArrayList<>();
  private final List<String> hashTags;
  private final List<Integer> members = new ArrayList<>(List.of(0, 1, 2));
  private final Process[] processes = new Process[NODES];
  private final Thread cleanup = new Thread(this::killAll);

  /// The nodes that each one was last started with as `raft-members`; empty for `raft-join`.
  private final List<List<Integer>> initialMembers = new ArrayList<>();

  private final ServerBuild build;
  private final Class<?> main;
  private int probes;
  private int shard;

  /// Chooses the addresses, but starts no process.
  ///
  /// @param main the servers' main class
  /// @param flags more flags for every server
  RaftProcessGroup(
      ServerBuild build, Class<?> main, Disks disks, Links links, List<String> flags, int shards) {
    this.main = main;
    // With this property a server takes partition orders on its standard input.
    this.build = build.with("-Xms96m").with("-Drediscover.playground=faults");
    this.disks = disks;
    this.links = links;
    this.flags = flags;
    this.hashTags = shards == 1 ? List.of("") : hashTags(shards);
    while (ports.size() < NODES) {
      ports.add(FreePorts.series(shards, ShardSettings.PORT_DISTANCE));
      initialMembers.add(members());
    }
    Runtime.getRuntime().addShutdownHook(cleanup);
  }

  private static List<String> hashTags(int shards) {
    int[] owners = GroupMap.slots(shards);
    String[] tags = new String[shards];
    for (int n = 0; Arrays.asList(tags).contains(null); n++) {
      String tag = "{" + n + "}";
      tags[owners[Slots.of(Slice.of(tag))]] = tag;
    }
    return List.of(tags);
  }

  int shards() {
    return hashTags.size();
  }

  void select(int newShard) {
    shard = newShard;
  }

  /// Runs a step with each shard selected in turn.
  void inEachShard(Runnable step) {
    int selected = shard;
    for (shard = 0; shard < shards(); shard++) {
      step.run();
    }
    shard = selected;
  }

  /// A key, or a prefix of keys, in the selected shard.
  String key(String name) {
    return hashTags.get(shard) + name;
  }

  /// The current members.
  List<Integer> members() {
    return List.copyOf(members);
  }

  List<Integer> membersExcept(int node) {
    return members.stream().filter(member -> member != node).toList();
  }

  String address(int node) {
    return address(node, shard);
  }

  private String address(int node, int ofShard) {
    return links.host(node) + ":" + (ports.get(node) + ofShard * ShardSettings.PORT_DISTANCE);
  }

  /// Settings and orders name a process by its address in shard 0.
  private String processList(List<Integer> nodes) {
    return String.join(" ", nodes.stream().map(node -> address(node, 0)).toList());
  }

  List<String> addresses(List<Integer> nodes) {
    return nodes.stream().map(this::address).toList();
  }

  List<String> allAddresses() {
    return addresses(IntStream.range(0, NODES).boxed().toList());
  }

  /// Starts a node on its data folder, and does not wait for it.
  void start(int node, String... jvmOptions) throws IOException {
    ServerBuild own = build.with("-D" + RetransmittingMain.FLAG_PROPERTY + "=" + duplicates(node));
    for (String option : jvmOptions) {
      own = own.with(option);
    }
    boolean joins = initialMembers.get(node).isEmpty();
    String peers = processList(joins ? List.of(node) : initialMembers.get(node));
    List<String> command = new ArrayList<>(links.program(node));
    command.addAll(disks.program(node));
    command.addAll(own.command(main));
    command.addAll(List.of("--bind", links.host(node), "--port", "" + ports.get(node)));
    command.addAll(List.of("--dir", Files.createDirectories(disks.folder(node)).toString()));
    command.addAll(List.of("--raft-members", peers, "--raft-shards", "" + shards()));
    command.addAll(List.of("--raft-join", joins ? "yes" : "no", "--save", ""));
    command.addAll(List.of("--protected-mode", "no", "--enable-debug-command", "yes"));
    if (links.canCut()) {
      command.addAll(List.of("--raft-secret-required", "no"));
    }
    command.addAll(flags);
    var output = ProcessBuilder.Redirect.appendTo(log(node).toFile());
    processes[node] =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output).start();
  }

  /// Starts the spare node with an empty folder, ready for RAFT ADD, and returns its number.
  int startSpare() throws IOException {
    int spare = IntStream.range(0, NODES).filter(n -> !members.contains(n)).min().orElseThrow();
    FileTrees.empty(Files.createDirectories(disks.folder(spare)));
    initialMembers.set(spare, List.of());
    start(spare);
    return spare;
  }

  /// Records a completed membership change.
  void setMember(int node, boolean isMember) {
    members.removeIf(member -> member == node);
    if (isMember) {
      members.add(node);
    }
  }

  /// Whether the leader lists a node as a member.
  boolean isListed(int node) {
    String[] nodes = {""};
    await(
        "the leader lists the members",
        () -> {
          nodes[0] = ask(leader(), "RAFT", "NODES");
          return nodes[0].startsWith("*");
        });
    return RespValues.of(nodes[0]).contains(address(node));
  }

  /// Sends `RAFT subcommand node` to the leader until it has had its effect.
  void repeat(String subcommand, int node, BooleanSupplier isDone) {
    await(
        "RAFT " + subcommand + " of node " + node + " takes effect",
        () -> {
          if (isDone.getAsBoolean()) {
            return true;
          }
          ask(leader(), "RAFT", subcommand, address(node));
          return Poll.within(RETRY, isDone);
        });
  }

  /// Empties the folder of a stopped member. Its next start names the current members.
  void wipe(int node) throws IOException {
    FileTrees.empty(disks.folder(node));
    initialMembers.set(node, members());
  }

  /// Sends SIGKILL.
  void kill(int node) {
    Process process = processes[node];
    processes[node] = null;
    process.destroyForcibly().onExit().join();
  }

  /// Kills these nodes at the same moment.
  void kill(List<Integer> nodes) {
    nodes.forEach(node -> processes[node].destroyForcibly());
    nodes.forEach(this::kill);
  }

  /// Kills these nodes at the same moment and removes their unsynced writes.
  void losePower(List<Integer> nodes) throws IOException {
    kill(nodes);
    for (int node : nodes) {
      disks.losePower(node);
    }
  }

  /// Makes the leader send a node every entry twice, until [#heal()]. See [RetransmittingMain].
  void duplicateAppends(int node) throws IOException {
    Files.createFile(duplicates(node));
  }

  private Path duplicates(int node) {
    return disks.state(node).resolve("duplicates");
  }

  /// Sends SIGTERM and expects a clean exit.
  void stop(int node) {
    Process process = processes[node];
    // Process.destroy() would also close the standard input, which is another way to stop it.
    process.toHandle().destroy();
    Poll.eventually("node " + node + " exits after SIGTERM", () -> !process.isAlive());
    processes[node] = null;
    if (process.exitValue() != 0) {
      throw new AssertionError("SIGTERM: node " + node + " exited with " + process.exitValue());
    }
  }

  /// Sends a signal such as `STOP` or `CONT`.
  void signal(int node, String name) {
    ProcessSignals.send(pid(node), name);
  }

  long pid(int node) {
    return processes[node].pid();
  }

  /// Drops all Raft messages from `senders` to `receiver`, until [#heal()].
  void cut(List<Integer> senders, int receiver) throws IOException {
    if (links.canCut()) {
      for (int sender : senders) {
        links.cut(sender, receiver);
      }
    } else {
      ignore(receiver, senders);
    }
  }

  /// Partitions one node from all other members.
  void isolate(int node) throws IOException {
    cut(membersExcept(node), node);
    for (int other : membersExcept(node)) {
      cut(List.of(node), other);
    }
  }

  /// Ends all partitions and disk faults.
  void heal() throws IOException {
    links.heal();
    disks.heal();
    for (int node = 0; node < NODES; node++) {
      Files.deleteIfExists(duplicates(node));
      ignore(node, List.of());
    }
  }

  private void ignore(int node, List<Integer> senders) throws IOException {
    failIfExited();
    if (processes[node] != null) {
      String order = "hear not " + processList(senders) + "\n";
      processes[node].getOutputStream().write(order.getBytes(UTF_8));
      processes[node].getOutputStream().flush();
    }
  }

  /// Waits until a member acknowledges a write, and returns that member.
  int leader() {
    return leaderAmong(members);
  }

  /// Waits until one of these nodes acknowledges a write, and returns that node.
  int leaderAmong(List<Integer> nodes) {
    int[] leader = {-1};
    await(
        "one of the nodes " + nodes + " leads",
        () -> {
          leader[0] = nodes.stream().filter(this::acceptsWrite).findFirst().orElse(-1);
          return leader[0] >= 0;
        });
    return leader[0];
  }

  boolean acceptsWrite(int node) {
    return ask(node, "SET", key("probe"), "" + ++probes).equals("+OK\r\n");
  }

  /// Waits until every member has applied a write that is sent now.
  void awaitCaughtUp() {
    awaitCaughtUp(members);
  }

  /// Waits until these nodes have applied a write that is sent now, and may vote, in every shard.
  void awaitCaughtUp(List<Integer> nodes) {
    awaitCaughtUp(nodes, () -> {});
  }

  /// The same, and runs a step before each look at a node.
  void awaitCaughtUp(List<Integer> nodes, Runnable meanwhile) {
    inEachShard(() -> {
      leader();
      int written = probes;
      for (int node : nodes) {
        await(
            "node " + node + " catches up",
            () -> {
              meanwhile.run();
              return lastProbe(node) >= written && !withholdsVote(node);
            });
      }
    });
  }

  /// Whether a node has found that its log may be incomplete.
  boolean withholdsVote(int node) {
    return Files.exists(raftFolder(node).resolve("catching-up"));
  }

  /// Whether a node has written an entry to the first segment of its log.
  boolean hasLogEntry(int node) {
    Path group = raftFolder(node).resolve(ScriptedLeader.GROUP.getUuid().toString());
    try (InputStream in = Files.newInputStream(group.resolve("current/log_inprogress_0"))) {
      in.skipNBytes(SEGMENT_HEADER_BYTES);
      return in.read() > 0;
    } catch (IOException notYet) {
      return false;
    }
  }

  private Path raftFolder(int node) {
    return disks.folder(node).resolve(shard == 0 ? "" : "shard-" + shard).resolve("raft");
  }

  private int lastProbe(int node) {
    try (Wire wire = Wire.to(address(node)).patience(REPLY_TIMEOUT)) {
      wire.ask("READONLY");
      return RespValues.of(wire.ask("GET", key("probe"))).stream()
          .mapToInt(Integer::parseInt)
          .sum();
    } catch (UncheckedIOException | AssertionError unavailable) {
      return -1;
    }
  }

  /// Waits for a condition, but fails at once if a server exits by itself.
  void await(String what, BooleanSupplier condition) {
    Poll.eventually(
        what + " in shard " + shard,
        () -> {
          failIfExited();
          return condition.getAsBoolean();
        });
  }

  private void failIfExited() {
    for (int node = 0; node < NODES; node++) {
      if (processes[node] != null && !processes[node].isAlive()) {
        throw new AssertionError("node " + node + " exited with " + processes[node].exitValue());
      }
    }
  }

  /// Returns the reply, or an empty string if there was none.
  String ask(int node, String... words) {
    try (Wire wire = Wire.to(address(node)).patience(REPLY_TIMEOUT)) {
      return wire.ask(words);
    } catch (UncheckedIOException | AssertionError unavailable) {
      return "";
    }
  }

  private Path log(int node) {
    return disks.folder(node).resolveSibling(node + ".log");
  }

  /// INFO raft and the last log lines of each node, for a failure message. Also appends a
  /// thread dump to each log.
  String describe() throws IOException {
    var text = new StringBuilder();
    for (int node = 0; node < NODES; node++) {
      if (Files.exists(log(node))) {
        String info = ask(node, "INFO", "raft").replace("\r\n", " ");
        text.append(String.format(Locale.ROOT, "\n== node %d, %s: %s", node, address(node), info));
        List<String> lines = new String(Files.readAllBytes(log(node)), UTF_8).lines().toList();
        lines.stream()
            .skip(Math.max(0, lines.size() - LOG_LINES))
            .forEach(line -> text.append('\n').append(line));
      }
    }
    for (int node = 0; node < NODES; node++) {
      if (processes[node] != null && processes[node].isAlive()) {
        signal(node, "QUIT");
        // The reply comes after the JVM has paused to print the dump.
        ask(node, "PING");
      }
    }
    return text.toString();
  }

  private void killAll() {
    for (Process process : processes) {
      if (process != null) {
        process.destroyForcibly().onExit().join();
      }
    }
  }

  @Override
  public void close() {
    killAll();
    Runtime.getRuntime().removeShutdownHook(cleanup);
  }
}
