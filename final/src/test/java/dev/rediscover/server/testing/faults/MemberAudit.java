package dev.rediscover.server.testing.faults;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.testing.faults.WriteAttempt.Outcome;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The check that ends each round of the Raft, replication and cluster fault tests. Once a member
/// has applied a final marker write, it must hold this round's writes ([WorkloadCheck]), the keys
/// of earlier rounds must be unchanged, and its DEBUG DIGEST must equal that of the other members.
///
/// The keys of a round are deleted ten rounds later, which bounds the data set. From then on they
/// must stay deleted.
///
/// Thread: one.
public final class MemberAudit {
  private static final int ROUNDS_KEPT = 10;

  /// Digests are read one after another, so a write that a client gave up on may come in between.
  private static final Duration DIGEST_LIMIT = Duration.ofSeconds(20);

  private final String namespace;
  private final Deque<String> keptPrefixes = new ArrayDeque<>();

  /// The fingerprint of each key of the earlier rounds.
  private Map<String, String> earlier = new TreeMap<>();

  private int rounds;

  /// @param namespace the prefix of all audited keys; in a cluster, it contains a hash tag
  public MemberAudit(String namespace) {
    this.namespace = namespace;
  }

  /// Starts the workload of the next round.
  ///
  /// @param replicas that must confirm a write through WAIT before it counts as acknowledged
  public MixedWorkload startRound(List<String> servers, long seed, int replicas) {
    return MixedWorkload.start(namespace + ++rounds + ":", servers, seed, replicas);
  }

  /// Stops the workload and checks every member.
  ///
  /// @param members the servers that must hold the data; one of them accepts writes
  /// @throws AssertionError with all violations, by member
  public void check(MixedWorkload workload, List<String> members) {
    workload.stop();
    List<MemberReader> readers = members.stream().map(MemberReader::new).toList();
    try (var writer =
        new WorkloadConnection(members, new SplittableRandom(rounds), Duration.ofSeconds(10), 0)) {
      writeMarker(workload.prefix(), writer, readers);
      List<String> violations = new ArrayList<>();
      Map<String, String> keys = Map.of();
      for (MemberReader member : readers) {
        keys = fingerprints(member);
        Stream.concat(
                WorkloadCheck.violations(workload.attempts(), workload.prefix(), member).stream(),
                changesToEarlierRounds(keys, workload.prefix()).stream())
            .forEach(violation -> violations.add(member.address() + " " + violation));
      }
      violations.addAll(digestViolations(readers, violations.isEmpty()));
      if (!violations.isEmpty()) {
        throw new AssertionError("round " + rounds + ":\n  " + String.join("\n  ", violations));
      }
      earlier = keys;
      keptPrefixes.add(workload.prefix());
      if (keptPrefixes.size() > ROUNDS_KEPT) {
        delete(keptPrefixes.remove(), writer);
      }
    } finally {
      readers.forEach(MemberReader::close);
    }
  }

  /// Waits until the short TTLs have run out and every member has applied all writes.
  private static void writeMarker(
      String prefix, WorkloadConnection writer, List<MemberReader> readers) {
    for (MemberReader member : readers) {
      Poll.within(DIGEST_LIMIT, () -> member.read("KEYS", prefix + "short:*").isEmpty());
    }
    String marker = prefix + "marker";
    write(writer, "SET", marker, "1");
    for (MemberReader member : readers) {
      Poll.eventually(
          member.address() + " has " + marker, () -> !member.read("GET", marker).isEmpty());
    }
  }

  private static void write(WorkloadConnection writer, String... command) {
    Poll.eventually(
        command[0] + " succeeds", () -> writer.send(command).outcome() == Outcome.ACKNOWLEDGED);
  }

  private Map<String, String> fingerprints(MemberReader member) {
    List<String> keys = member.read("KEYS", namespace + "*");
    List<String> deadlines = member.readEach("PEXPIRETIME", keys);
    List<String> digests =
        member.pipeline(
            keys.stream().map(key -> new String[] {"DEBUG", "DIGEST-VALUE", key}).toList());
    Map<String, String> fingerprints = new TreeMap<>();
    for (int i = 0; i < keys.size(); i++) {
      fingerprints.put(keys.get(i), digests.get(i) + " " + deadlines.get(i));
    }
    return fingerprints;
  }

  private List<String> changesToEarlierRounds(Map<String, String> keys, String currentPrefix) {
    List<String> changed =
        Stream.concat(earlier.keySet().stream(), keys.keySet().stream())
            .distinct()
            .filter(key -> !key.startsWith(currentPrefix))
            .filter(key -> !earlier.getOrDefault(key, "").equals(keys.get(key)))
            .toList();
    return changed.isEmpty()
        ? List.of()
        : List.of(WorkloadCheck.describe("keys of earlier rounds lost or changed", changed));
  }

  private void delete(String prefix, WorkloadConnection writer) {
    List<String> keys = earlier.keySet().stream().filter(key -> key.startsWith(prefix)).toList();
    write(writer, Stream.concat(Stream.of("DEL"), keys.stream()).toArray(String[]::new));
    keys.forEach(earlier::remove);
  }

  /// Waits until the servers have the same DEBUG DIGEST.
  ///
  /// @throws AssertionError if they do not converge
  static void checkDigests(List<String> members) {
    List<MemberReader> readers = members.stream().map(MemberReader::new).toList();
    try {
      for (String violation : digestViolations(readers, true)) {
        throw new AssertionError(violation);
      }
    } finally {
      readers.forEach(MemberReader::close);
    }
  }

  private static List<String> digestViolations(List<MemberReader> readers, boolean waits) {
    Map<String, List<String>> digests = new TreeMap<>();
    boolean areEqual =
        Poll.within(
            waits ? DIGEST_LIMIT : Duration.ZERO,
            () -> {
              readers.forEach(one -> digests.put(one.address(), one.read("DEBUG", "DIGEST")));
              return digests.values().stream().distinct().count() == 1;
            });
    return areEqual ? List.of() : List.of("the digests differ: " + digests);
  }
}
