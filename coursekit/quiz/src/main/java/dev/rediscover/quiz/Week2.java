package dev.rediscover.quiz;

import dev.rediscover.bytes.Slice;
import dev.rediscover.eviction.ExactLru;
import dev.rediscover.net.LocalClient;
import dev.rediscover.store.Keyspace;
import dev.rediscover.store.KeyspaceListener.Removal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// The questions on TTLs and eviction.
@NullMarked
final class Week2 {
  static final List<Generator> GENERATORS =
      List.of(
          new Generator(
              "2.1", "EXPIRE ignored its option", new Form.Numbers(2, List.of()), Week2::ttl),
          new Generator(
              "2.4", "only writes counted as accesses", new Form.Letters(7, false), Week2::lru));

  private static void ttl(Draft draft) {
    var client = new LocalClient();
    var unconditional = new LocalClient();
    long start = client.nowMillis();
    var commands = new ArrayList<String>();
    draft.shuffled(List.of(withTtl(draft), withoutTtl(draft))).forEach(commands::addAll);
    draft.say(
        """
        A SET replaces or clears the key's TTL. A client sends these commands to an empty server, \
        at exactly these times:\
        """);
    var deadlines = new HashSet<Long>();
    for (String command : commands) {
      long second = (client.nowMillis() - start) / 1000;
      draft.row("%2d s   %s", second, command);
      String reply = client.ask(command).substring(1);
      String other = unconditional.ask(command.replaceAll(" [A-Z]{2}$", "")).substring(1);
      long deadline = Long.parseLong(client.ask("PEXPIRETIME k").substring(1));
      String state = deadline < 0 ? "no deadline" : "deadline " + (deadline - start) / 1000 + " s";
      draft.step("%d s: %s replies %s; %s.", second, command, reply, state);
      if (command.startsWith("TTL")) {
        draft.append(second, reply, other);
      } else if (!command.equals("SET k 7")) {
        // No two commands ask for the same deadline.
        draft.require(
            deadlines.add(second + Long.parseLong(command.replaceAll(".* (\\d+).*", "$1"))));
      }
      long pause = 1000L * draft.between(5, 9);
      client.pass(pause);
      unconditional.pass(pause);
    }
    draft.say("What do the two TTL commands reply?");
  }

  /// The first EXPIRE asks for a shorter TTL than SET did, but for a later deadline, because at
  /// least five seconds have passed. The other two are refused, and the key never expires.
  private static List<String> withTtl(Draft draft) {
    int ttl = draft.between(40, 60);
    boolean isGt = draft.between(0, 1) == 0;
    String close = "EXPIRE k " + (ttl - draft.between(1, 3)) + (isGt ? " GT" : " LT");
    String far =
        "EXPIRE k " + (isGt ? draft.between(70, 90) + " LT" : draft.between(10, 12) + " GT");
    List<String> refused = draft.shuffled(List.of(far, expire(draft, "NX")));
    return List.of("SET k 1 EX " + ttl, close, refused.get(0), refused.get(1), "TTL k");
  }

  private static List<String> withoutTtl(Draft draft) {
    return List.of("SET k 7", expire(draft, "XX"), expire(draft, "NX"), "TTL k");
  }

  private static String expire(Draft draft, String option) {
    return "EXPIRE k " + draft.between(20, 60) + " " + option;
  }

  private static void lru(Draft draft) {
    var commands = new ArrayList<String>();
    draft.distinct(4, 0, 6).forEach(key -> commands.add("SET " + Draft.letter(key) + " 1"));
    for (String name : draft.shuffled(List.of("GET GET GET GET SET SET SET SET".split(" ")))) {
      String key = Draft.letter(draft.between(0, 6));
      commands.add(name + " " + key + (name.equals("SET") ? " 1" : ""));
    }
    draft.say(
        """
        A cache with exact LRU has room for four keys, none of which has a TTL. When a SET adds a \
        fifth key, one key is evicted at once. A SET of an existing key counts as an access, and a \
        GET of a missing key stores nothing. The cache starts empty and runs these commands in \
        their numbered order:\
        """);
    for (int i = 0; i < 4; i++) {
      draft.row(
          "%d. %-10s %d. %-10s %2d. %s",
          i + 1, commands.get(i), i + 5, commands.get(i + 4), i + 9, commands.get(i + 8));
    }
    draft.say("Which keys are evicted, from first to last?");
    List<String> writes = commands.stream().filter(each -> each.startsWith("SET")).toList();
    draft.answer.addAll(evicted(commands, step -> draft.step("%s", step)));
    draft.mistaken.addAll(evicted(writes, _ -> {}));
  }

  private static List<String> evicted(List<String> commands, Consumer<String> steps) {
    var client = new LocalClient();
    Keyspace keyspace = client.keyspace();
    var lru = new ExactLru(keyspace, () -> 0);
    keyspace.plugIn(lru);
    Supplier<String> victim = () -> keyspace.key(lru.victim(), new Slice()).toString();
    commands.subList(0, 4).forEach(client::ask);
    var evicted = new ArrayList<String>();
    for (String command : commands.subList(4, commands.size())) {
      String effect = client.ask(command).equals("$-1") ? " misses" : " accesses its key";
      if (keyspace.size() > 4) {
        evicted.add(victim.get());
        effect = " evicts " + victim.get();
        keyspace.remove(lru.victim(), Removal.EVICTED);
      }
      steps.accept(command + effect + "; " + victim.get() + " is the least recently used.");
    }
    return evicted;
  }
}
