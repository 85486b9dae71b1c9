package dev.rediscover.project.raft.program;

import dev.rediscover.project.raft.LogEntry;
import dev.rediscover.project.raft.LogSnapshot;
import dev.rediscover.project.raft.RaftEnvironment;
import dev.rediscover.project.raft.RaftInput;
import dev.rediscover.project.raft.Rpc;
import dev.rediscover.project.raft.Rpc.AppendEntries;
import dev.rediscover.project.raft.Rpc.AppendEntriesReply;
import dev.rediscover.project.raft.Rpc.InstallSnapshot;
import dev.rediscover.project.raft.Rpc.InstallSnapshotReply;
import dev.rediscover.project.raft.Rpc.RequestVote;
import dev.rediscover.project.raft.Rpc.RequestVoteReply;
import dev.rediscover.project.raft.StableStorage;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/// Writes the input lines of `week7/protocol.md`. `OutputLine` reads the answers.
@NullMarked
final class RaftLines {
  /// The command of a no-op entry.
  static final String NO_OP = "no-op";

  /// The data of a snapshot without commands.
  static final String NO_DATA = "-";

  private RaftLines() {}

  static String start(RaftEnvironment env, int random, UnaryOperator<String> toProgram) {
    StableStorage saved = env.storage();
    return words("start", env.id(), 0, random, env.clusterSize(), env.maxEntries())
        + " "
        + words(saved.currentTerm(), saved.votedFor(), of(saved.snapshot(), toProgram))
        + of(saved.entries());
  }

  static String members(RaftEnvironment env, long now, int random) {
    String ids = words(env.members().stream().sorted().toArray());
    return words("members", env.id(), now, random, ids);
  }

  static String input(
      int node, long now, int random, RaftInput input, UnaryOperator<String> toProgram) {
    return switch (input) {
      case RaftInput.Tick() -> words("tick", node, now, random);
      case RaftInput.Receive(int from, Rpc message) ->
          words("receive", node, now, random, from, of(message, toProgram));
      case RaftInput.Propose(String command) ->
          words("propose", node, now, random, encode(command, NO_OP));
      case RaftInput.Compact(long index, String data) ->
          words("compact", node, now, random, index, dataWord(data, toProgram));
    };
  }

  private static String of(Rpc message, UnaryOperator<String> toProgram) {
    String fields =
        switch (message) {
          case RequestVote m -> words(m.lastLogIndex(), m.lastLogTerm());
          case RequestVoteReply m -> words(m.voteGranted() ? 1 : 0);
          case AppendEntries m ->
              words(m.prevLogIndex(), m.prevLogTerm(), m.leaderCommit()) + of(m.entries());
          case AppendEntriesReply m ->
              words(
                  m.success() ? 1 : 0,
                  m.matchIndex(),
                  m.rejectedIndex(),
                  m.conflictIndex(),
                  m.conflictTerm());
          case InstallSnapshot m -> of(m.snapshot(), toProgram);
          case InstallSnapshotReply m -> words(m.matchIndex());
        };
    return words(message.getClass().getSimpleName(), message.term(), fields);
  }

  private static String of(LogSnapshot snapshot, UnaryOperator<String> toProgram) {
    String data = dataWord(snapshot.data(), toProgram);
    return words(snapshot.lastIncludedIndex(), snapshot.lastIncludedTerm(), data);
  }

  private static String dataWord(String data, UnaryOperator<String> toProgram) {
    return encode(data.isEmpty() ? data : toProgram.apply(data), NO_DATA);
  }

  /// Each entry after a space.
  private static String of(List<LogEntry> entries) {
    var text = new StringBuilder();
    for (LogEntry entry : entries) {
      text.append(' ').append(encode(entry.command(), NO_OP));
      text.append('@').append(entry.term());
    }
    return text.toString();
  }

  /// Turns a command or a snapshot's data into one word. Neither the simulator nor the host uses
  /// `;`, `|` or `@` in them.
  private static String encode(String text, String ifEmpty) {
    return text.isEmpty() ? ifEmpty : text.replace(',', ';').replace(' ', ',').replace('\n', '|');
  }

  static String decode(String word, String ifEmpty) {
    return word.equals(ifEmpty) ? "" : word.replace(',', ' ').replace(';', ',').replace('|', '\n');
  }

  private static String words(Object... words) {
    var line = new StringJoiner(" ");
    for (Object word : words) {
      line.add(word.toString());
    }
    return line.toString();
  }
}
