package dev.rediscover.playground;

import static dev.rediscover.playground.WalkData.tryAsk;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.playground.LivePlayground.Answer;
import dev.rediscover.playground.LivePlayground.Node;
import dev.rediscover.playground.LivePlayground.Page;
import dev.rediscover.server.testing.ProcessSignals;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Acts on a [LivePlayground], and checks after each action that its page has told the truth.
final class Walk implements AutoCloseable {
  private static final int KEYS = Integer.getInteger("walkKeys", 1_500);

  /// How long a node takes to load its share of the keys, at least.
  private static final int LOAD_MICROS = 2_000_000;

  private static final Pattern ADDRESS = Pattern.compile("127\\.0\\.0\\.1:(\\d+)");

  final boolean isRaft;
  private final LivePlayground playground;
  private final WalkData data = new WalkData(KEYS, this::portsWithData);
  private final List<String> history = new ArrayList<>();
  private final Map<Integer, ProcessHandle> suspended = new HashMap<>();
  private WalkLedger ledger;
  private Page page;

  /// Whether a failover may have lost writes since the data was last written.
  private boolean mayHaveLostWrites;

  Walk(Path folder, boolean isRaft) {
    this.isRaft = isRaft;
    int delay = LOAD_MICROS / (isRaft ? KEYS : KEYS / 3);
    List<String> flags = new ArrayList<>(List.of("--key-load-delay", "" + delay));
    flags.addAll(
        isRaft
            ? List.of("--raft", "3", "--raft-election-timeout", "1000")
            : List.of("--cluster", "3", "--cluster-replicas", "0"));
    playground = new LivePlayground(folder, flags);
  }

  /// Starts the playground, fills it, and runs the actions. A failure lists all that has happened.
  void run(Runnable actions) {
    try {
      start();
      data.write();
      if (isRaft) {
        ledger.members.forEach(port -> tryAsk(port, "RAFT", "SNAPSHOT"));
      }
      actions.run();
      settle();
      restart();
    } catch (AssertionError | RuntimeException failure) {
      throw new AssertionError(String.join("\n", history) + "\n" + page, failure);
    }
  }

  private void start() {
    playground.start();
    page = playground.look();
    ledger = new WalkLedger(ports(node -> !node.is("outsider")));
  }

  /// Ends the playground, whatever it is doing, and starts it again with its data.
  void restart() {
    history.add("> restart");
    resume();
    look();
    playground.end();
    start();
    settle();
  }

  Page look() {
    page = playground.look();
    int known = ledger.events.size();
    try {
      ledger.read(page.log());
    } finally {
      history.addAll(ledger.events.subList(known, ledger.events.size()));
    }
    mayHaveLostWrites |= ledger.events.stream().skip(known).anyMatch(e -> e.contains("promoted"));
    assertThat(page.headline() + page.detail()).doesNotContain("unassigned");
    return page;
  }

  Page await(String what, Predicate<Page> condition) {
    Poll.eventually(what, () -> condition.test(look()));
    return page;
  }

  void awaitFault(int port, String fault) {
    await(
        port + " is " + fault,
        now -> now.node(port).filter(node -> fault.equals(node.fault())).isPresent());
  }

  /// Waits for an event, and returns it.
  String awaitEvent(String regex) {
    await("an event matches " + regex, _ -> !events(regex).isEmpty());
    return events(regex).getLast();
  }

  List<String> events(String regex) {
    return ledger.events.stream().filter(event -> event.matches(regex)).toList();
  }

  /// The nodes of the latest look, in ascending order.
  List<Integer> ports(Predicate<Node> test) {
    return page.nodes().stream().filter(test).map(Node::port).sorted().toList();
  }

  /// An unfinished node of a cluster is not a member, but serves the slots that it has received.
  private List<Integer> portsWithData() {
    return isRaft ? List.copyOf(ledger.members) : ports(_ -> true);
  }

  /// Presses a button in a node's row.
  Answer press(String button, int port) {
    String id = page.node(port).orElseThrow().id();
    Answer answer = post(button + " " + port, "playground/" + button, Map.of("node", id));
    if (answer.error() == null) {
      switch (button) {
        case "add", "join" -> ledger.openAdditions++;
        case "remove" -> ledger.doomed.add(port);
        case "write" -> data.expect(answer.outcome());
        default -> {}
      }
    }
    look();
    return answer;
  }

  Answer addNode() {
    Answer answer = post("add", "playground/add", Map.of());
    ledger.openAdditions += answer.error() == null ? 1 : 0;
    look();
    return answer;
  }

  void move(int slot, int port) {
    String id = page.node(port).orElseThrow().id();
    post("move " + slot + " to " + port, "slots/move", Map.of("slot", slot, "to", id));
    look();
  }

  private Answer post(String name, String path, Map<String, ?> body) {
    Answer answer = playground.post(path, body);
    history.add("> " + name + ": " + answer);
    return answer;
  }

  /// Removes a follower behind the playground's back.
  void raftRemove(int port) {
    history.add("> RAFT REMOVE " + port);
    ledger.doomed.add(port);
    await(
        port + " has left",
        _ -> {
          ledger.members.forEach(each -> tryAsk(each, "RAFT", "REMOVE", "127.0.0.1:" + port));
          return !membersByTheNodes().contains(port);
        });
  }

  /// Returns false if the node has no process that answers.
  boolean suspend(int port) {
    playground
        .process(port)
        .ifPresent(process -> {
          history.add("> suspend " + port);
          ProcessSignals.send(process.pid(), "STOP");
          suspended.put(port, process);
        });
    return suspended.containsKey(port);
  }

  void resume() {
    suspended.forEach((port, process) -> {
      history.add("> resume " + port);
      if (process.isAlive()) {
        ProcessSignals.send(process.pid(), "CONT");
      }
    });
    suspended.clear();
  }

  /// Repairs every fault, waits until nothing changes, and compares all messages with the result.
  void settle() {
    history.add("> settle");
    resume();
    await("every node is connected", _ -> repair() && !playground.isChanging());
    Poll.until(
        () -> "the events' members " + ledger.members + " are the nodes' " + membersByTheNodes(),
        Poll.limit(3),
        () -> {
          look();
          Set<Integer> actual = membersByTheNodes();
          if (!isRaft) {
            // An unfinished node may have met the others.
            ports(node -> node.is("outsider")).forEach(actual::remove);
          }
          return actual.equals(ledger.members)
              && ledger.openAdditions == 0
              && ports(node -> !node.is("outsider")).equals(List.copyOf(ledger.members));
        });
    assertThat(ledger.gone).noneMatch(playground::hasFolder);
    assertThat(ports(_ -> true)).allMatch(playground::hasFolder);
    data.checkNothingIsInvented();
    if (mayHaveLostWrites) {
      mayHaveLostWrites = false;
      data.write();
    }
    data.checkNothingIsLost();
  }

  /// Returns whether there was nothing to repair.
  private boolean repair() {
    look();
    ports(node -> node.is("stopped")).forEach(port -> pressIfShown("start", port));
    ports(node -> node.is("cut")).forEach(port -> pressIfShown("heal", port));
    return ports(node -> node.fault() != null).isEmpty()
        && !page.headline().matches(".*(down|recovering|rejoining|leader|majority).*");
  }

  private void pressIfShown(String button, int port) {
    if (page.node(port).isPresent()) {
      press(button, port);
    }
  }

  /// Every node that any member of a cluster knows, or the members according to a Raft leader.
  private Set<Integer> membersByTheNodes() {
    Set<Integer> ports = new TreeSet<>();
    for (int port : ledger.members) {
      String reply = isRaft ? tryAsk(port, "RAFT", "NODES") : tryAsk(port, "CLUSTER", "NODES");
      if (!isRaft || reply.contains(port + "\r\n$6\r\nleader")) {
        ADDRESS.matcher(reply).results().forEach(at -> ports.add(Integer.valueOf(at.group(1))));
      }
    }
    return ports;
  }

  @Override
  public void close() {
    playground.close();
  }
}
