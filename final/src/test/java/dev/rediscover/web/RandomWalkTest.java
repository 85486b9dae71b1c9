package dev.rediscover.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.web.ClusterModel.Mode;
import dev.rediscover.web.NodeState.Membership;
import dev.rediscover.web.SimulatedPlayground.Node;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Presses random buttons, and checks that no headline or event contradicts the processes.
final class RandomWalkTest {
  private static final int SEEDS = 20;
  private static final int STEPS = 200;

  private static final Pattern PORT = Pattern.compile("\\d{4}");
  private static final Pattern FAULT =
      Pattern.compile(
          "((?:\\d{4}(?:, and |, | and )?)+|(\\d) nodes)"
              + " (?:is|are) (stopped|starting|loading data|partitioned)");
  private static final Pattern COUNT =
      Pattern.compile("(\\d) of (\\d) members? (?:is|are) (?:running|ready)");
  private static final Pattern LEADER = Pattern.compile("(\\d{4}) leads term");

  private static final Map<String, Predicate<Node>> FAULTS =
      Map.of(
          "stopped", node -> node.pid == 0,
          "starting", node -> node.pid != 0 && !node.isReady() && !node.isCut && !node.isLoading,
          "loading data", node -> node.isLoading && !node.isCut,
          "partitioned", node -> node.isCut);

  private final Set<String> promotionsTold = new HashSet<>();
  private final StringBuilder everythingSaid = new StringBuilder();

  @ParameterizedTest
  @EnumSource(names = {"CLUSTER", "GROUP"})
  void nothingContradictsTheProcesses(Mode mode) {
    for (long seed = 0; seed < SEEDS; seed++) {
      walk(mode, seed);
    }
    assertThat(everythingSaid.toString())
        .contains("Healthy", "still believes", "has joined", "was removed")
        .contains(
            mode == Mode.GROUP
                ? List.of("No majority", "No leader", "0 of 3", "was elected")
                : List.of("The cluster is down", "Every node is stopped", "was promoted", "FAIL"));
  }

  private void walk(Mode mode, long seed) {
    var playground = new SimulatedPlayground(mode, seed);
    Random random = new Random(~seed);
    promotionsTold.clear();
    List<String> history = new ArrayList<>();
    for (int step = 0; step < STEPS; step++) {
      // Phases of damage alternate with phases of repair, so that the walk reaches both extremes.
      List<String> facts = press(playground, random, step / 40 % 2 == 0);
      Narration narration = playground.narrate();
      history.add(facts + " -> " + narration.events() + " " + narration.headline());
      everythingSaid.append(history.getLast());
      try {
        checkHeadline(playground, narration.headline());
        checkEvents(playground, narration.events(), facts);
        for (Node node : playground.members()) {
          assertThat(narration.shards()).containsEntry("id" + node.port, node.shard);
        }
      } catch (AssertionError wrong) {
        String last = String.join("\n", history.subList(Math.max(0, step - 8), step + 1));
        throw new AssertionError("seed " + seed + ", step " + step + ":\n" + last, wrong);
      }
    }
  }

  /// Presses a button or lets time pass, and returns the events that must report it.
  private static List<String> press(SimulatedPlayground playground, Random random, boolean harms) {
    List<Node> members = playground.members();
    Node node = members.get(random.nextInt(members.size()));
    boolean isWhole = playground.nodes.stream().allMatch(Node::isConnected);
    int button = random.nextInt(10);
    String event;
    if (button < 3 && node.pid != 0 && (harms || random.nextInt(10) == 0)) {
      playground.stop(node);
      event = "has stopped";
    } else if (button < (harms ? 1 : 6) && node.pid == 0) {
      playground.start(node);
      event = "is starting";
    } else if (button < 6 && node.pid != 0 && (harms || node.isCut)) {
      node.isCut = !node.isCut;
      event = node.isCut ? "is partitioned" : "is no longer partitioned";
    } else if (button == 6 && isWhole && playground.nodes.size() < 8) {
      playground.add();
      return List.of();
    } else if (button == 7 && isWhole && members.size() > 3 && playground.isRemovable(node)) {
      playground.nodes.remove(node);
      event = "was removed";
    } else {
      List<Node> joining = new ArrayList<>(playground.nodes);
      joining.removeAll(members);
      playground.tick();
      return joining.stream()
          .filter(each -> each.membership == Membership.MEMBER)
          .map(each -> each.port + " has joined")
          .toList();
    }
    return List.of(node.port + " " + event);
  }

  private static void checkHeadline(SimulatedPlayground playground, Headline headline) {
    String text = headline.title() + ". " + headline.detail();
    List<Node> nodes = playground.nodes;
    List<Node> named = new ArrayList<>();
    for (MatchResult claim : FAULT.matcher(text).results().toList()) {
      List<Node> faulty = nodes.stream().filter(FAULTS.get(claim.group(3))).toList();
      named.addAll(faulty);
      if (claim.group(2) == null) {
        assertThat(PORT.matcher(claim.group(1)).results().map(MatchResult::group))
            .containsExactlyElementsOf(faulty.stream().map(node -> "" + node.port).toList());
      } else {
        assertThat(faulty).hasSize(Integer.parseInt(claim.group(2)));
      }
    }
    if (text.contains("Every node is stopped")) {
      assertThat(nodes).allMatch(node -> node.pid == 0);
    } else {
      assertThat(nodes).allMatch(node -> node.isConnected() || named.contains(node));
    }
    for (MatchResult count : COUNT.matcher(text).results().toList()) {
      assertThat(playground.members())
          .hasSize(Integer.parseInt(count.group(2)))
          .filteredOn(Node::isReady)
          .hasSize(Integer.parseInt(count.group(1)));
      assertThat(text.startsWith("No majority")).isEqualTo(!playground.hasMajority());
    }
    for (MatchResult leader : LEADER.matcher(text).results().toList()) {
      assertThat(playground.node(Integer.parseInt(leader.group(1))).isConnected()).isTrue();
    }
    if (text.contains("All slots are served") || text.startsWith("Healthy")) {
      assertThat(nodes.stream().filter(Node::isConnected).map(node -> node.shard))
          .containsAll(nodes.stream().map(node -> node.shard).toList());
    }
    if (nodes.stream().allMatch(Node::isConnected)) {
      assertThat(text).doesNotContain("is down", "No majority");
    }
    assertThat(text).doesNotContain("not responding");
  }

  private void checkEvents(
      SimulatedPlayground playground, List<String> events, List<String> facts) {
    assertThat(events).containsAll(facts).doesNotHaveDuplicates();
    for (String event : events.stream().filter(each -> !facts.contains(each)).toList()) {
      Node node = playground.node(Integer.parseInt(event.substring(0, 4)));
      if (event.contains("was promoted") || event.contains("was elected")) {
        long epoch = Long.parseLong(event.substring(event.lastIndexOf(' ') + 1));
        assertThat(playground.promotions).contains(List.of((long) node.port, epoch));
        assertThat(promotionsTold.add(event)).as("%s is told once", event).isTrue();
      } else if (event.contains("FAIL")) {
        assertThat(node.isConnected()).as(event).isFalse();
      } else {
        assertThat(event).containsPattern("is a (primary|replica|follower)|still believes");
        assertThat(node.isReady()).as(event).isTrue();
      }
    }
  }
}
