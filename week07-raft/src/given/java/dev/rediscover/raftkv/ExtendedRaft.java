package dev.rediscover.raftkv;

import dev.rediscover.project.raft.RaftEnvironment;
import dev.rediscover.project.raft.RaftInput;
import dev.rediscover.project.raft.host.ExtendedModule;
import dev.rediscover.raftnode.ExtensionRpc;
import dev.rediscover.raftnode.PreVote;
import dev.rediscover.raftnode.PreVoteRaft;
import dev.rediscover.raftnode.PreVoteReply;
import dev.rediscover.raftnode.ReadIndexRaft;
import dev.rediscover.raftnode.ReadRpc.Heartbeat;
import dev.rediscover.raftnode.ReadRpc.HeartbeatReply;
import dev.rediscover.raftnode.ReadRpc.Round;
import dev.rediscover.raftnode.Roles;
import dev.rediscover.raftnode.SnapshotRaft;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Runs the last Raft class that the learner has finished, and carries its messages as text.
@NullMarked
final class ExtendedRaft implements ExtendedModule {
  private final RaftEnvironment env;
  private final SnapshotRaft raft;
  private final ReadForwarder reads;
  private BiConsumer<Integer, String> sender = (_, _) -> {};

  /// @param solved the IDs of the optional exercises to run
  ExtendedRaft(RaftEnvironment env, Set<String> solved, ReadForwarder reads) {
    this.env = env;
    this.reads = reads;
    ExtensionRpc.Network network = (to, message) -> sender.accept(to, encode(message));
    if (solved.contains("7.8")) {
      raft = new ReadIndexRaft(env, network, reads);
    } else {
      raft = solved.contains("7.6") ? new PreVoteRaft(env, network) : new SnapshotRaft(env);
    }
  }

  @Override
  public void connect(BiConsumer<Integer, String> hostSender) {
    sender = hostSender;
    reads.connect(hostSender);
  }

  @Override
  public void step(long now, RaftInput input) {
    boolean wasLeader = Roles.isLeader(raft);
    raft.step(now, input);
    if (wasLeader && !Roles.isLeader(raft)) {
      // CheckQuorum keeps the term, so the host would not notice until its next proposal.
      env.reject();
    }
  }

  /// All nodes run the same class, so each receives only the messages that its class handles.
  @Override
  public void receive(long now, int from, String message) {
    String[] words = message.split(" ", 3);
    switch (words[0]) {
      case ReadForwarder.REQUEST ->
          ((ReadIndexRaft) raft).read(now, reads.admit(from, words[1], words[2]));
      case ReadForwarder.REPLY -> reads.complete(words[1], words[2]);
      default -> ((PreVoteRaft) raft).receive(now, from, decode(message));
    }
  }

  private static String encode(ExtensionRpc message) {
    return switch (message) {
      case PreVote m -> text("PreVote", m.nextTerm(), m.lastLogIndex(), m.lastLogTerm());
      case PreVoteReply m -> text("PreVoteReply", m.term(), m.nextTerm(), m.granted() ? 1 : 0);
      case Heartbeat m -> text("Heartbeat", m.term(), m.round().number(), m.round().sentAt());
      case HeartbeatReply m ->
          text("HeartbeatReply", m.term(), m.round().number(), m.round().sentAt());
      default -> throw new IllegalArgumentException("cannot encode " + message);
    };
  }

  private static String text(String type, long first, long second, long third) {
    return type + " " + first + " " + second + " " + third;
  }

  private static ExtensionRpc decode(String message) {
    String[] words = message.split(" ", -1);
    long[] fields = Stream.of(words).skip(1).mapToLong(Long::parseLong).toArray();
    return switch (words[0]) {
      case "PreVote" -> new PreVote(fields[0], fields[1], fields[2]);
      case "PreVoteReply" -> new PreVoteReply(fields[0], fields[1], fields[2] == 1);
      case "Heartbeat" -> new Heartbeat(fields[0], new Round(fields[1], fields[2]));
      case "HeartbeatReply" -> new HeartbeatReply(fields[0], new Round(fields[1], fields[2]));
      default -> throw new IllegalArgumentException("cannot decode " + message);
    };
  }
}
