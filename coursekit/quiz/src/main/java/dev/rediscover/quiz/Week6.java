package dev.rediscover.quiz;

import dev.rediscover.bytes.Slice;
import dev.rediscover.cluster.BusMessage;
import dev.rediscover.cluster.Flags;
import dev.rediscover.cluster.Link;
import dev.rediscover.cluster.Membership;
import dev.rediscover.cluster.MembershipEffects;
import dev.rediscover.cluster.MembershipSettings;
import dev.rediscover.sharding.Redirects;
import dev.rediscover.sharding.SlotOwner;
import dev.rediscover.sharding.SlotSet;
import dev.rediscover.sharding.SlotTable;
import dev.rediscover.sharding.Slots;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.NullMarked;

/// The questions on Redis Cluster.
@NullMarked
final class Week6 {
  private static final int SLOT = Slots.of(Slice.of("{t}"));
  private static final SlotOwner SOURCE = new SlotOwner("a", "a", 7000);
  private static final SlotOwner TARGET = new SlotOwner("b", "b", 7000);
  private static final List<String> REPLICAS = List.of("x1", "x2", "y1", "y2", "z1");

  /// A read of so many keys that the node has, and so many that the other node has.
  private record Read(boolean atSource, boolean asking, int here, int elsewhere) {}

  /// The rule that a vote request is drawn to break. It satisfies all the others.
  private enum Rule {
    NONE,
    CURRENT_EPOCH,
    ONE_VOTE,
    FAIL,
    GAP
  }

  static final List<Generator> GENERATORS =
      List.of(
          new Generator(
              "6.2",
              "the target already owned the slot",
              new Form.Words(6, List.of("ASK", "MOVED", "SERVED", "TRYAGAIN")),
              Week6::redirects),
          new Generator(
              "6.6",
              "a primary never had to wait between votes",
              new Form.Letters(7, true),
              Week6::votes));

  private static void redirects(Draft draft) {
    List<String> keys = draft.distinct(4, 1, 9).stream().map(n -> "{t}" + n).toList();
    draft.say(
        """
        In a healthy cluster, the slot of the tag {t} is migrating from primary a to primary b. \
        Node a still has %s and %s, and node b has %s and %s. No key moves while these requests \
        arrive, each on a new connection:\
        """,
        keys.toArray());
    List<Read> reads =
        List.of(
            new Read(true, false, draft.between(1, 2), 0),
            new Read(true, false, 1, 1),
            new Read(true, false, 0, 1),
            new Read(false, false, draft.between(1, 2), 0),
            new Read(false, true, draft.between(1, 2), 0),
            new Read(false, true, 1, 1));
    int number = 0;
    for (Read read : draft.shuffled(reads)) {
      boolean atSource = read.atSource();
      boolean asking = read.asking();
      String node = atSource ? "a" : "b";
      List<String> here = atSource ? keys.subList(0, 2) : keys.subList(2, 4);
      List<String> elsewhere = atSource ? keys.subList(2, 4) : keys.subList(0, 2);
      var chosen = new ArrayList<>(draft.shuffled(here).subList(0, read.here()));
      chosen.addAll(draft.shuffled(elsewhere).subList(0, read.elsewhere()));
      List<String> named = draft.shuffled(chosen);
      String command = (asking ? "ASKING, then " : "") + (named.size() == 1 ? "GET " : "MGET ");
      draft.row("%d. to %s: %s%s", ++number, node, command, String.join(" ", named));
      List<Slice> words = named.stream().map(Slice::of).toList();
      var request =
          new Redirects.Request(words, key -> here.contains(key.toString()), false, asking, false);
      SlotTable table = table(node, SOURCE);
      if (atSource) {
        table.migrateTo(SLOT, TARGET);
      } else {
        table.importFrom(SLOT, SOURCE);
      }
      String reply = reply(table, request);
      draft.append(reply, reply(table(node, TARGET), request));
      String role = atSource ? "source" : asking ? "target (ASKING)" : "target (no ASKING)";
      draft.step(
          "%d. The %s has %d of %d keys: %s", number, role, read.here(), named.size(), reply);
    }
    draft.say("Is each read served, and if not, with which error does the node reply?");
  }

  private static SlotTable table(String node, SlotOwner owner) {
    var table = new SlotTable();
    table.self(node);
    table.owner(SLOT, owner);
    table.serving(true);
    return table;
  }

  private static String reply(SlotTable table, Redirects.Request request) {
    String error = new Redirects(table).refusal(request);
    return error == null ? "SERVED" : error.split(" ")[0];
  }

  private static void votes(Draft draft) {
    int epoch = draft.between(5, 9);
    draft.say(
        """
        You are a primary with slots in Redis Cluster, and have never voted. Your currentEpoch is \
        %d, and any request with a higher epoch raises it. The node timeout is 1000 ms. You have \
        marked the primaries x and y as FAIL and z as PFAIL, and this does not change. Their \
        replicas, such as x1 of x, send you these vote requests. None is forced, and every slot \
        claim is up to date.\
        """,
        epoch);
    Membership node = voter(epoch);
    Membership unhurried = voter(epoch);
    draft.step("A vote needs FAIL, a current and unused epoch, and a 2000 ms gap per primary.");
    long now = 1000;
    long votedAt = 0;
    String primary = "";
    String replica = "";
    int index = 0;
    for (Rule rule : brokenRules(draft)) {
      switch (rule) {
        case ONE_VOTE -> {
          now += 100L * draft.between(3, 9);
          primary = primary.equals("x") ? "y" : "x";
          replica = primary + draft.between(1, 2);
        }
        case GAP -> {
          now += 100L * draft.between(11, 18);
          replica = primary + (replica.endsWith("1") ? 2 : 1);
        }
        default -> {
          now += 100L * draft.between(22, 30);
          primary = rule == Rule.FAIL ? "z" : draft.oneOf(List.of("x", "y"));
          replica = primary + (rule == Rule.FAIL ? 1 : draft.between(1, 2));
        }
      }
      // A rise of two leaves an epoch that is old, but later than the last vote.
      epoch +=
          switch (rule) {
            case NONE -> draft.between(1, 2);
            case FAIL, GAP -> 2;
            case ONE_VOTE, CURRENT_EPOCH -> 0;
          };
      int asked = rule == Rule.CURRENT_EPOCH ? epoch - 1 : epoch;
      String name = Draft.letter(index++);
      draft.row("%s: at %5d ms, %s asks in epoch %d", name, now, replica, asked);
      boolean isGranted = grants(node, now, replica, asked);
      String reason =
          switch (rule) {
            case NONE ->
                "epoch " + asked + " is new, and " + primary + " is FAIL with no recent vote";
            case CURRENT_EPOCH -> "epoch " + asked + " is older than your currentEpoch, " + epoch;
            case ONE_VOTE -> "you have already voted in epoch " + asked;
            case FAIL -> primary + " is only PFAIL";
            case GAP -> "you voted to replace " + primary + " only " + (now - votedAt) + " ms ago";
          };
      draft.step("%s is %s: %s.", name, isGranted ? "granted" : "refused", reason);
      votedAt = isGranted ? now : votedAt;
      draft.include(name, isGranted, grants(unhurried, 100 * now, replica, asked));
    }
    draft.say("Which requests get your vote?");
  }

  /// Three valid requests, and one that breaks each rule.
  private static List<Rule> brokenRules(Draft draft) {
    List<List<Rule>> runs =
        List.of(
            List.of(Rule.NONE),
            List.of(Rule.NONE, Rule.ONE_VOTE),
            List.of(Rule.NONE, Rule.GAP),
            List.of(Rule.FAIL));
    var rules = new ArrayList<Rule>();
    draft.shuffled(runs).forEach(rules::addAll);
    int after = draft.oneOf(List.of(-1, rules.indexOf(Rule.GAP), rules.indexOf(Rule.FAIL)));
    rules.add(after + 1, Rule.CURRENT_EPOCH);
    return rules;
  }

  /// The primary of the question, as it starts from its `nodes.conf`. Its effects do nothing.
  private static Membership voter(int epoch) {
    String nodes =
        line("me", "myself,master -", " 0")
            + line("x", "master,fail -", " 1")
            + line("y", "master,fail -", " 2")
            + line("z", "master,fail? -", " 3");
    for (String replica : REPLICAS) {
      nodes += line(replica, "slave " + id(replica.substring(0, 1)), "");
    }
    nodes += "vars currentEpoch " + epoch + " lastVoteEpoch 0\n";
    Class<?>[] type = {MembershipEffects.class};
    var effects =
        (MembershipEffects) Proxy.newProxyInstance(type[0].getClassLoader(), type, (_, _, _) -> 0L);
    var settings = new MembershipSettings(1000, false, false, 10, 1000, 1, false, "", 1, 2, "");
    return new Membership(1, nodes, new SlotTable(), settings, effects, new Random(0));
  }

  private static String line(String node, String role, String slot) {
    return id(node) + " :1@2 " + role + " 0 0 1 connected" + slot + "\n";
  }

  private static String id(String node) {
    return node + "0".repeat(40 - node.length());
  }

  private static boolean grants(Membership node, long now, String replica, int epoch) {
    long before = (long) Internals.read(node.map(), "votedEpoch");
    String primary = id(replica.substring(0, 1));
    var header =
        new BusMessage.Header(
            id(replica), epoch, 1, 0, new SlotSet(), primary, "", 1, 2, Flags.REPLICA, true, 0);
    var request = new BusMessage(header, new BusMessage.VoteRequest());
    node.received(now, Link.accepted(now, "", ""), request);
    return (long) Internals.read(node.map(), "votedEpoch") > before;
  }
}
