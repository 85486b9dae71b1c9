package dev.rediscover.consensus;

import static dev.rediscover.lessons.Check.rule;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/// Calls one [StoreStateMachine] as Ratis would.
final class StoreFixture {
  static final RaftGroupId GROUP = RaftGroupId.valueOf(new UUID(8, 8));
  static final long TERM = 3;

  final StoreStateMachine machine = new StoreStateMachine();
  private final Path root;

  /// Creates a state machine whose files belong in `root`, without initializing it.
  StoreFixture(Path root) {
    this.root = root;
  }

  /// Creates and initializes a state machine, as a server does at every start.
  static StoreFixture start(Path root) throws IOException {
    var store = new StoreFixture(root);
    store.machine.initialize(RatisArguments.server(), GROUP, RatisArguments.storage(root));
    return store;
  }

  String apply(long index, String command) {
    var entry = RatisArguments.transaction(machine, TERM, index, ByteString.copyFromUtf8(command));
    rule("applyTransaction replies to every entry, and never throws").did(command);
    return text(command, machine.applyTransaction(entry));
  }

  String query(String query) {
    rule("query replies to every request, and never throws").did(query);
    return text(query, machine.query(Message.valueOf(query)));
  }

  private static String text(String request, CompletableFuture<Message> reply) {
    rule("every reply, even an error or a missing value, is a completed future of a Message")
        .did(request)
        .expect("a Message")
        .got(
            reply == null
                ? "null instead of a future"
                : reply
                    .handle((message, failure) ->
                        message == null ? "a future of " + failure : "a Message")
                    .getNow("a pending future"));
    return reply.join().getContent().toStringUtf8();
  }

  /// The applied term and index, as in `(t:3, i:40)`.
  String applied() {
    return String.valueOf(machine.getLastAppliedTermIndex());
  }

  Path snapshotFile(long index) {
    return snapshots().resolve("snapshot." + TERM + "_" + index);
  }

  Path snapshots() {
    return root.resolve("sm");
  }

  /// Replaces this member's snapshot files with the leader's, between `pause` and `reinitialize`.
  void install(StoreFixture leader) throws IOException {
    machine.pause();
    try (Stream<Path> old = Files.list(snapshots());
        Stream<Path> received = Files.list(leader.snapshots())) {
      for (Path file : old.toList()) {
        Files.delete(file);
      }
      for (Path file : received.toList()) {
        Files.copy(file, snapshots().resolve(file.getFileName()));
      }
    }
    machine.reinitialize();
  }
}
