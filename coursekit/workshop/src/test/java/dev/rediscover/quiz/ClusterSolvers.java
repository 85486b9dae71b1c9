package dev.rediscover.quiz;

import dev.rediscover.quiz.Attempt.Row;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Solves the questions of weeks 5 to 8 from their text alone, without the reference solution.
final class ClusterSolvers {
  private ClusterSolvers() {}

  static List<?> join(Attempt a) {
    int strict = a.none("a key exactly on a token belongs to the next one") ? 1 : 0;
    boolean stopsAtEnd = a.all("a key after the last token does not wrap around");
    var ring = new TreeMap<Integer, String>();
    for (Row row : a.rows("(n\\d)[ a-z]* at (\\d+) and (\\d+)")) {
      ring.put(row.number(2), row.word(1));
      ring.put(row.number(3), row.word(1));
    }
    ring.put(100, (stopsAtEnd ? ring.lastEntry() : ring.firstEntry()).getValue());
    return a.rows("\\b([A-H]) (\\d+)").stream()
        .filter(key -> ring.ceilingEntry(key.number(2) + strict).getValue().equals("n4"))
        .map(key -> key.word(1))
        .toList();
  }

  static List<?> quorum(Attempt a) {
    int replicas = a.row("N = (\\d)").number(1);
    int needed = replicas / 2 + 1;
    needed = a.all("half of the replicas, rounded up, are a quorum") ? (replicas + 1) / 2 : needed;
    needed = a.none("N / 2 is rounded up before 1 is added") ? (replicas + 1) / 2 + 1 : needed;
    boolean takesLast = a.all("the last response gives the version");
    boolean takesFirst = a.all("the first response gives the version");
    boolean takesLate = a.all("responses after the quorum count");
    List<Row> responses = a.rows("(\\d)\\. (n\\d) has version (\\d+)");
    var versions = new LinkedHashMap<String, Integer>();
    int number = 0;
    while (versions.size() < needed) {
      Row response = responses.get(number++);
      versions.put(response.word(2), response.number(3));
    }
    if (takesLate) {
      responses.forEach(response -> versions.put(response.word(2), response.number(3)));
    }
    var seen = List.copyOf(versions.values());
    return List.of(
        number, takesLast ? seen.getLast() : takesFirst ? seen.getFirst() : Collections.max(seen));
  }

  static List<?> redirects(Attempt a) {
    String moved = a.all("the source replies MOVED for a migrated key") ? "MOVED" : "ASK";
    String split = a.all("the source replies ASK if it has some of the keys") ? "ASK" : "TRYAGAIN";
    String whole = a.all("the source redirects keys that it still has") ? "ASK" : "SERVED";
    boolean needsNoAsking = a.all("the target serves its keys without ASKING");
    boolean servesSplit = a.all("the target serves any MGET after ASKING");
    boolean refusesOne = a.none("the target refuses one missing key after ASKING");
    boolean retriesTwo = a.none("the source replies TRYAGAIN if it has neither of two keys");
    boolean servesUnknown = a.none("the source serves a key that exists nowhere");
    Row nodes = a.row("a still has (\\S+ and \\S+), (?:and )?node b has (\\S+ and \\S+)");
    var replies = new ArrayList<String>();
    for (Row row : a.rows("to ([ab]): (ASKING)?.*GET (.*)")) {
      boolean atSource = row.word(1).equals("a");
      List<String> keys = List.of(row.word(3).split(" "));
      long here = keys.stream().filter(nodes.word(atSource ? 1 : 2)::contains).count();
      boolean hasAll = here == keys.size();
      if (atSource) {
        boolean exists = keys.stream().anyMatch(nodes.match().group()::contains);
        boolean isSplit = here > 0 || (retriesTwo && keys.size() > 1);
        replies.add(hasAll || (servesUnknown && !exists) ? whole : isSplit ? split : moved);
      } else if (row.word(2) == null) {
        replies.add(needsNoAsking && hasAll ? "SERVED" : "MOVED");
      } else {
        replies.add(
            hasAll || (keys.size() > 1 ? servesSplit : !refusesOne) ? "SERVED" : "TRYAGAIN");
      }
    }
    return replies;
  }

  static List<?> votes(Attempt a) {
    return verdicts(a).stream()
        .filter(v -> v.endsWith("granted"))
        .map(v -> v.substring(0, 1))
        .toList();
  }

  /// For each request, its letter, and `granted` or words for the rule that refuses it.
  static List<String> verdicts(Attempt a) {
    boolean onlyGrantsRaise = a.stated("any request with a higher epoch raises it");
    boolean acceptsOld = a.all("an old epoch is accepted");
    boolean votesTwice = a.all("a primary may vote twice in an epoch");
    boolean acceptsPfail = a.all("PFAIL is enough");
    boolean waitsPerReplica = a.all("the gap applies to each replica separately");
    boolean waitsForAll = a.none("the gap applies to all failed primaries together");
    boolean refusalRestarts = a.none("a refused request restarts the gap");
    int higher = a.none("the epoch must exceed currentEpoch") ? 1 : 0;
    int gap = a.all("the gap is one node timeout") ? 1000 : 2000;
    gap = a.all("the gap never ends") ? 100_000 : gap;
    gap += a.none("a gap of exactly two node timeouts is too short") ? 1 : 0;
    int current = a.row("currentEpoch is (\\d+)").number(1);
    int voted = 0;
    var votedAt = new HashMap<String, Integer>();
    var verdicts = new ArrayList<String>();
    for (Row row : a.rows("(\\w): at +(\\d+) ms, ((\\w)\\d) asks in epoch (\\d+)")) {
      int epoch = row.number(5);
      String timer = waitsForAll ? "" : row.word(waitsPerReplica ? 3 : 4);
      String verdict = "granted";
      if (epoch < current + higher && !acceptsOld) {
        verdict = "older than your currentEpoch";
      } else if (epoch <= voted && !votesTwice) {
        verdict = "already voted";
      } else if (row.word(4).equals("z") && !acceptsPfail) {
        verdict = "only PFAIL";
      } else if (row.number(2) - votedAt.getOrDefault(timer, -gap) < gap) {
        verdict = "ms ago";
      }
      boolean isGranted = verdict.equals("granted");
      voted = isGranted ? epoch : voted;
      current = isGranted || !onlyGrantsRaise ? Math.max(current, epoch) : current;
      if (isGranted || refusalRestarts) {
        votedAt.put(timer, row.number(2));
      }
      verdicts.add(row.word(1) + " " + verdict);
    }
    return verdicts;
  }

  static List<?> election(Attempt a) {
    int needed = a.stated("A candidate votes for itself") ? 3 : 2;
    int least = a.none("a node with an equal log refuses its vote") ? 1 : 0;
    boolean ignoresLength = a.all("the length does not matter if the last terms are equal");
    Comparator<Row> order =
        Comparator.comparingInt((Row log) -> log.number(3))
            .thenComparingInt(log -> ignoresLength ? 0 : log.word(2).length());
    List<Row> logs = a.rows("([A-E]): ([ \\d]*(\\d))");
    var winners = new ArrayList<String>();
    for (Row own : logs) {
      Stream<Row> others = logs.stream().filter(log -> !log.equals(own));
      if (others.filter(log -> order.compare(own, log) >= least).count() >= needed) {
        winners.add(own.word(1));
      }
    }
    return winners;
  }

  static List<?> commit(Attempt a) {
    int followers = a.all("the leader's own log does not count") ? 3 : 2;
    followers = a.all("two nodes are a majority") ? 1 : followers;
    boolean commitsUniversal = a.none("an old entry on all five nodes is committed");
    int firstOwn = a.row("term   (.*)").word(1).indexOf(a.row("leads term (\\d)").word(1)) / 2 + 1;
    var commits = new ArrayList<Integer>();
    for (Row row : a.rows("case \\d +(.*)")) {
      var matched = Stream.of(row.word(1).split(" ")).map(Integer::valueOf).sorted().toList();
      int index = matched.get(4 - followers);
      commits.add(index >= firstOwn ? index : commitsUniversal ? matched.getFirst() : 0);
    }
    return commits;
  }

  static List<?> timestamps(Attempt a) {
    boolean incrClears = a.stated("INCR keeps a key's TTL");
    boolean staysExpired = a.stated("with the value 1 and no TTL");
    int early = a.none("a key has expired exactly at its deadline") ? 1 : 0;
    boolean neverExpires = a.all("no key expires on a follower");
    var values = new HashMap<String, Integer>();
    var deadlines = new HashMap<String, Integer>();
    for (Row row : a.rows("(\\d+) ms +\\d+ ms +PSETEX (\\w) (\\d+) (\\d+)")) {
      values.put(row.word(2), row.number(4));
      deadlines.put(row.word(2), row.number(1) + row.number(3) - early);
    }
    var results = new ArrayList<Integer>();
    for (Row row : a.rows("(\\d+) ms +\\d+ ms +INCR (\\w)")) {
      String key = row.word(2);
      boolean isExpired = !neverExpires && row.number(1) > deadlines.getOrDefault(key, 9999);
      if (isExpired ? !staysExpired : incrClears) {
        deadlines.remove(key);
      }
      results.add(values.merge(key, 1, (old, one) -> isExpired ? one : old + one));
    }
    return results;
  }

  static List<?> sessions(Attempt a) {
    boolean repeats = a.all("a duplicate is executed again");
    boolean answersCurrent = a.all("a duplicate gets the current value");
    boolean ignoresClient = a.all("the clients share their sequence numbers");
    int value = a.row("the value (\\d+)").number(1);
    var saved = new HashMap<String, Integer>();
    var replies = new ArrayList<Integer>();
    for (Row row : a.rows("(?m)^ +([AB]) +(\\d+)$")) {
      String request = (ignoresClient ? "" : row.word(1)) + row.word(2);
      if (repeats || !saved.containsKey(request)) {
        saved.put(request, ++value);
      }
      replies.add(answersCurrent ? value : saved.getOrDefault(request, 0));
    }
    return replies.subList(replies.size() - 4, replies.size());
  }
}
