package dev.rediscover.server.raft;

import dev.rediscover.consensus.Member;
import dev.rediscover.replication.CommandBytes;
import dev.rediscover.resp.Words;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.server.core.NodeCredentials;
import dev.rediscover.server.process.Environment;
import dev.rediscover.server.tls.Encryption;
import dev.rediscover.web.NodeClient;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// RAFT CHECK: compares the members' data at one log index, like etcd's corruption check.
///
/// The leader appends a marker to the log. Every member computes the digest of its data when it
/// reaches the marker, and the leader collects the results with RAFT DIGEST.
///
/// Thread: engine; each member is queried by a virtual thread.
@NullMarked
final class RaftConsistencyCheck {
  /// @param index the log index at which the members computed their digests
  /// @param errors why the other members gave none
  record CheckResult(long index, Map<Member, String> digests, Map<Member, String> errors) {}

  /// The marker is `PING <id>`, which changes no data.
  static final String MARKER = "PING";

  private static final int DIGESTS_KEPT = 16;
  private static final int TIMEOUT_MILLIS = 60_000;
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final NodeContext context;
  private final Encryption encryption;
  private final SequencedMap<String, String> digests = new LinkedHashMap<>();

  RaftConsistencyCheck(NodeContext context, Encryption encryption) {
    this.context = context;
    this.encryption = encryption;
  }

  void onMarker(String id) {
    digests.put(id, MemberDigest.of(context.engine().databases()));
    if (digests.size() > DIGESTS_KEPT) {
      digests.pollFirstEntry();
    }
  }

  /// This member's digest at a marker, or null if it has not reached the marker.
  @Nullable String digest(String id) {
    return digests.get(id);
  }

  /// Runs a check on the leader. The future completes on any thread.
  CompletableFuture<CheckResult> run(RaftSession session, Member self, List<Member> members) {
    String id = UUID.randomUUID().toString();
    String own = MemberDigest.of(context.engine().databases());
    session.onWrite(0, new CommandBytes().of(Words.of(MARKER, id)));
    NodeClient.Credentials credentials = NodeCredentials.of(context.config(), encryption);
    return session
        .position()
        .thenCompose(at -> {
          Map<Member, CompletableFuture<String>> answers = new LinkedHashMap<>();
          for (Member member : members) {
            answers.put(
                member,
                member.equals(self)
                    ? CompletableFuture.completedFuture(own)
                    : fetch(member, id, credentials));
          }
          return CompletableFuture.allOf(answers.values().toArray(CompletableFuture<?>[]::new))
              .handle((_, _) -> result(at, answers));
        });
  }

  private static CheckResult result(TermIndex at, Map<Member, CompletableFuture<String>> answers) {
    Map<Member, String> digests = new LinkedHashMap<>();
    Map<Member, String> errors = new LinkedHashMap<>();
    answers.forEach((member, answer) -> {
      if (answer.isCompletedExceptionally()) {
        errors.put(member, String.valueOf(answer.exceptionNow().getMessage()));
      } else {
        digests.put(member, answer.resultNow());
      }
    });
    return new CheckResult(at.getIndex(), digests, errors);
  }

  private static CompletableFuture<String> fetch(
      Member member, String id, NodeClient.Credentials credentials) {
    CompletableFuture<String> digest = new CompletableFuture<>();
    Thread.ofVirtual()
        .start(() -> {
          try (var client =
              new NodeClient(member.host(), member.port(), credentials, TIMEOUT_MILLIS)) {
            digest.complete(awaitDigest(client, id));
          } catch (IOException | RuntimeException failure) {
            digest.completeExceptionally(failure);
          }
        });
    return digest;
  }

  private static String awaitDigest(NodeClient client, String id) throws IOException {
    long deadline = Environment.uptimeMillis() + TIMEOUT_MILLIS;
    while (Environment.uptimeMillis() < deadline) {
      List<String> answer = client.list("RAFT", "DIGEST", id);
      if (!answer.isEmpty()) {
        return answer.getFirst();
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
    throw new IOException("the member did not apply this log index in time");
  }
}
