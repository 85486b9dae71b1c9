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
import java.util.HashMap;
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

  static final List<Generator> GENERATORS =
      List.of(
          new Generator("6.2", "the target already owned the slot", Week6::redirects),
          new Generator("6.6", "a primary never had to wait between votes", Week6::votes));

  private static void redirects(Draft draft) {
    List<String> keys = draft.distinct(5, 1, 5).stream().map(n -> "{t}" + n).toList();
    draft.say(
        """
        In a healthy cluster, the slot of the tag {t} is migrating from primary a to primary b. \
        Node a still has %s and %s, node b has %s and %s, and %s does not exist. No key moves \
        while these requests arrive, each on a new connection:\
        """,
        keys.toArray());
    for (int number = 1; number <= 4; number++) {
      boolean atSource = draft.between(0, 1) == 0;
      boolean asking = !atSource && draft.between(0, 2) > 0;
      String node = atSource ? "a" : "b";
      List<String> here = atSource ? keys.subList(0, 2) : keys.subList(2, 4);
      List<String> named = draft.shuffled(keys).subList(0, draft.between(1, 2));
      String command = (asking ? "ASKING, then " : "") + (named.size() == 1 ? "GET " : "MGET ");
      draft.row("%d. to %s: %s%s", number, node, command, String.join(" ", named));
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
      long present = named.stream().filter(here::contains).count();
      draft.step("The %s has %d of %d keys: %s", role, present, named.size(), reply);
    }
    draft.say("For each read, write SERVED or the first word of the error.");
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
    var lastVotes = new HashMap<Character, String>();
    draft.step("A vote needs FAIL, a current and unused epoch, and a 2000 ms gap per primary.");
    long now = 3000;
    for (int i = 0; i < 6; i++) {
      String name = Draft.letter(i);
      String replica = draft.oneOf(REPLICAS);
      char primary = replica.charAt(0);
      now += 100L * draft.between(3, 15);
      epoch += draft.oneOf(List.of(-1, 0, 0, 1, 1, 2));
      draft.row("%s: at %5d ms, %s asks in epoch %d", name, now, replica, epoch);
      String epochs = "currentEpoch " + Internals.read(node.map(), "currentEpoch");
      epochs += ", votedEpoch " + Internals.read(node.map(), "votedEpoch");
      String state = primary == 'z' ? "only PFAIL" : lastVotes.getOrDefault(primary, "FAIL");
      boolean isGranted = grants(node, now, replica, epoch);
      String outcome = isGranted ? "granted" : "refused";
      draft.step("%s finds %s; %s is %s: %s", name, epochs, primary, state, outcome);
      if (isGranted) {
        lastVotes.put(primary, "FAIL, voted on at " + now + " ms");
      }
      draft.include(name, isGranted, grants(unhurried, 100 * now, replica, epoch));
    }
    draft.say("Which requests get your vote?");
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
