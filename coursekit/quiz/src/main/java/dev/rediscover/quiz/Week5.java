package dev.rediscover.quiz;

import dev.rediscover.sharding.Answers;
import dev.rediscover.sharding.Circle;
import dev.rediscover.sharding.Consistency;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.NullMarked;

/// The questions on consistent hashing and quorums.
@NullMarked
final class Week5 {
  static final List<Generator> GENERATORS =
      List.of(
          new Generator(
              "5.2",
              "a token owned the keys that follow it",
              new Form.Letters(8, true),
              Week5::join),
          new Generator(
              "5.5",
              "a repeated response counted again",
              new Form.Numbers(2, List.of("response", "version")),
              Week5::quorum));

  private static void join(Draft draft) {
    List<Integer> positions = draft.distinct(16, 0, 99);
    List<Integer> tokens = positions.subList(0, 8);
    List<Integer> hashes = positions.subList(8, 16);
    // A key wraps around to n4, and would otherwise stay with the node that has the last token.
    int last = Collections.max(tokens);
    draft.require(tokens.indexOf(Collections.min(tokens)) >= 6 && tokens.indexOf(last) < 6);
    draft.require(Collections.max(hashes) > last);
    draft.say("A hash ring has the positions 0 to 99, and three nodes with two tokens each:");
    Circle ring = Circle.EMPTY;
    Circle mirrored = Circle.EMPTY;
    for (int i = 0; i < 8; i += 2) {
      String node = "n" + (i / 2 + 1);
      ring = ring.with(node, tokens.get(i), tokens.get(i + 1));
      mirrored = mirrored.with(node, 99 - tokens.get(i), 99 - tokens.get(i + 1));
      if (i < 6) {
        draft.row("%s at %d and %d", node, tokens.get(i), tokens.get(i + 1));
      }
    }
    var keys = new StringJoiner("   ");
    for (int i = 0; i < hashes.size(); i++) {
      String key = Draft.letter(i);
      int hash = hashes.get(i);
      keys.add(key + " " + hash);
      String before = ring.without("n4").ownerOf(hash);
      String after = ring.ownerOf(hash);
      draft.step("%s at %d: the next token was %s's, and is now %s's.", key, hash, before, after);
      draft.include(key, !before.equals(after), mirrored.ownerOf(99 - hash).equals("n4"));
    }
    draft.say("Eight keys hash to these positions:");
    draft.row("%s", keys);
    draft.say(
        "Node n4 joins with tokens at %d and %d. Which keys move?", tokens.get(6), tokens.get(7));
  }

  private static void quorum(Draft draft) {
    // N is even, so half of the replicas are never a quorum.
    int replicas = draft.oneOf(List.of(4, 6));
    int needed = Consistency.QUORUM.of(replicas);
    var senders = new ArrayList<>(draft.distinct(replicas, 1, replicas));
    while (senders.size() < 9) {
      senders.add(senders.get(draft.between(0, 2)));
    }
    List<Integer> versions = draft.distinct(replicas, 11, 29);
    draft.say(
        """
        A key has N = %d replicas, and a client reads it at the level QUORUM, without read \
        repair. The network can duplicate a message. These responses reach the coordinator:\
        """,
        replicas);
    draft.step("A quorum of %d replicas is %d.", replicas, needed);
    var answers = new Answers(needed);
    var messages = new Answers(needed);
    int number = 0;
    List<Integer> arrivals = draft.shuffled(senders);
    // The result is neither the first nor the last version that counts, nor the highest of all.
    var counted = arrivals.stream().distinct().limit(needed).map(n -> versions.get(n - 1)).toList();
    int newest = Collections.max(counted);
    draft.require(newest != counted.getFirst() && newest != counted.getLast());
    draft.require(newest < Collections.max(versions));
    for (int sender : arrivals) {
      int version = versions.get(sender - 1);
      draft.row("%d. n%d has version %d", ++number, sender, version);
      if (messages.add("message " + number, version)) {
        draft.mistaken.addAll(List.of(number, messages.newest()));
      }
      if (draft.answer.isEmpty()) {
        boolean completes = answers.add("n" + sender, version);
        Object from = Internals.read(answers, "from");
        draft.step("After %d: %s count, with versions up to %d.", number, from, answers.newest());
        draft.answer.addAll(completes ? List.of(number, answers.newest()) : List.of());
      }
    }
    draft.say("Which response, by its number, completes the read, and which version is returned?");
  }
}
