package dev.rediscover.playground;

import dev.rediscover.bytes.Slice;
import dev.rediscover.sharding.Slots;
import dev.rediscover.web.ClusterModel;
import dev.rediscover.web.ClusterModel.LostWrite;
import dev.rediscover.web.NodeClient;
import dev.rediscover.web.NodeClient.Credentials;
import dev.rediscover.web.NodeState;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Sends the page's test writes, which increment a counter, and checks that the last acknowledged
/// one survives each failover.
///
/// Thread: any.
@NullMarked
final class TestWrites {
  private static final String KEY = "page:writes";
  private static final int SLOT = Slots.of(Slice.of(KEY));

  /// Less than the time that the admin port gives a request.
  private static final int REPLY_TIMEOUT_MILLIS = 15_000;

  /// The last acknowledged write.
  ///
  /// @param holder the port of the last primary that is known to have had it
  /// @param lost null unless it is known to be lost
  record Acknowledged(long counter, int port, int holder, @Nullable LostWrite lost) {}

  private final Credentials credentials;
  private final AtomicReference<@Nullable Acknowledged> last = new AtomicReference<>();

  TestWrites(Credentials credentials) {
    this.credentials = credentials;
  }

  /// Writes as a client that knows only this node.
  TestWrite send(ClusterModel model, NodeState node) {
    int port = node.port();
    try (var client = new NodeClient(Operator.HOST, port, credentials, REPLY_TIMEOUT_MILLIS)) {
      long counter = Long.parseLong(client.pipeliningLogin().ask("INCR", KEY));
      // A primary that has been replaced discards its data, whatever the successor's counter is.
      LostWrite lost =
          model
              .owner(SLOT)
              .filter(owner -> model.quorums().isEmpty() && owner.port() != port)
              .filter(_ -> node.line().owns(SLOT))
              .map(owner -> new LostWrite(counter, port, owner.port()))
              .orElse(null);
      last.set(new Acknowledged(counter, port, port, lost));
      return TestWrite.succeeded(port, counter, !model.quorums().isEmpty());
    } catch (IOException failed) {
      return TestWrite.failed(port, failed);
    }
  }

  @Nullable Acknowledged last() {
    return last.get();
  }

  /// Returns the write if the owner of its key does not have it, until the node that acknowledged
  /// it has rejoined.
  ///
  /// @param write acknowledged before the model was observed
  @Nullable LostWrite check(@Nullable Acknowledged write, ClusterModel model) {
    if (write != null && write.lost() != null) {
      if (model.nodes().stream()
          .noneMatch(
              node -> node.port() == write.port() && (!node.isConnected() || node.leads()))) {
        last.compareAndSet(write, null);
      }
      return write.lost();
    }
    NodeState owner = model.owner(SLOT).filter(NodeState::isConnected).orElse(null);
    // A Raft leader without a majority would hold the reply.
    if (write == null || owner == null || (!model.quorums().isEmpty() && !model.leads(owner))) {
      return null;
    }
    try (var client = new NodeClient(Operator.HOST, owner.port(), credentials)) {
      String text = client.ask("GET", KEY);
      boolean isKept = text.matches("\\d{1,18}") && Long.parseLong(text) >= write.counter();
      if (!isKept && owner.port() == write.holder()) {
        // No failover is to blame: a client has changed the key.
        last.compareAndSet(write, null);
        return null;
      }
      LostWrite lost = isKept ? null : new LostWrite(write.counter(), write.port(), owner.port());
      last.compareAndSet(
          write, new Acknowledged(write.counter(), write.port(), owner.port(), lost));
      return lost;
    } catch (IOException _) {
      // The owner does not serve the key yet.
      return null;
    }
  }
}
