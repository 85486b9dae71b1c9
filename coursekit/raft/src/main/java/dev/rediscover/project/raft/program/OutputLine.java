package dev.rediscover.project.raft.program;

import dev.rediscover.project.raft.LogEntry;
import dev.rediscover.project.raft.LogSnapshot;
import dev.rediscover.project.raft.RaftEnvironment;
import dev.rediscover.project.raft.Rpc;
import dev.rediscover.project.raft.Rpc.AppendEntries;
import dev.rediscover.project.raft.Rpc.AppendEntriesReply;
import dev.rediscover.project.raft.Rpc.InstallSnapshot;
import dev.rediscover.project.raft.Rpc.InstallSnapshotReply;
import dev.rediscover.project.raft.Rpc.RequestVote;
import dev.rediscover.project.raft.Rpc.RequestVoteReply;
import java.util.ArrayList;
import java.util.List;
import java.util.StringTokenizer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/// Parses one output line of `week7/protocol.md`, and names its fields as that page does.
@NullMarked
final class OutputLine {
  private final String line;
  private final StringTokenizer words;
  private final String keyword;
  private final UnaryOperator<String> fromProgram;

  /// @param fromProgram translates the data of a snapshot
  OutputLine(String line, UnaryOperator<String> fromProgram) {
    this.line = line;
    this.fromProgram = fromProgram;
    words = new StringTokenizer(line);
    keyword = words.hasMoreTokens() ? words.nextToken() : "";
  }

  boolean isDone() {
    return keyword.equals("done");
  }

  /// The time in a `done` line before which the node needs no tick.
  long wakeTime() {
    long time = words.hasMoreTokens() ? number("WAKE") : 0;
    expectEnd();
    return time;
  }

  /// The call of the environment that any other line stands for.
  Runnable action(RaftEnvironment env) {
    Runnable action =
        switch (keyword) {
          case "send" -> {
            int to = node("TO");
            Rpc message = message(env.id());
            yield () -> env.send(to, message);
          }
          case "accept" -> {
            long index = number("INDEX");
            yield () -> env.accept(index);
          }
          case "reject" -> env::reject;
          case "apply" -> {
            long index = number("INDEX");
            LogEntry entry = entry();
            yield () -> env.apply(index, entry);
          }
          case "restore" -> {
            LogSnapshot snapshot = snapshot();
            yield () -> env.restore(snapshot);
          }
          case "save-term" -> {
            long term = number("TERM");
            int vote = node("VOTED_FOR");
            yield () -> env.storage().saveTermAndVote(term, vote);
          }
          case "save-entries" -> {
            long first = number("FIRST_INDEX");
            List<LogEntry> entries = entries();
            yield () -> env.storage().saveEntries(first, entries);
          }
          case "save-snapshot" -> {
            LogSnapshot snapshot = snapshot();
            List<LogEntry> entries = entries();
            yield () -> env.storage().saveSnapshot(snapshot, entries);
          }
          default ->
              throw new ProgramFault(
                  "an action or done",
                  "the line " + quoted(line),
                  "standard output is for the protocol; print debug output to standard error");
        };
    expectEnd();
    return action;
  }

  private Rpc message(int sender) {
    String expected = "the name of a message, such as RequestVote";
    String type = word(expected);
    return switch (type) {
      case "RequestVote" ->
          new RequestVote(
              number("TERM"), sender, number("LAST_LOG_INDEX"), number("LAST_LOG_TERM"));
      case "RequestVoteReply" -> new RequestVoteReply(number("TERM"), flag("VOTE_GRANTED"));
      case "AppendEntries" -> {
        long term = number("TERM");
        long prevIndex = number("PREV_LOG_INDEX");
        long prevTerm = number("PREV_LOG_TERM");
        long commit = number("LEADER_COMMIT");
        yield new AppendEntries(term, sender, prevIndex, prevTerm, entries(), commit);
      }
      case "AppendEntriesReply" ->
          new AppendEntriesReply(
              number("TERM"),
              flag("SUCCESS"),
              number("MATCH_INDEX"),
              number("REJECTED_INDEX"),
              number("CONFLICT_INDEX"),
              number("CONFLICT_TERM"));
      case "InstallSnapshot" -> new InstallSnapshot(number("TERM"), sender, snapshot());
      case "InstallSnapshotReply" ->
          new InstallSnapshotReply(number("TERM"), number("MATCH_INDEX"));
      default -> throw invalid(expected, quoted(type));
    };
  }

  private LogSnapshot snapshot() {
    long index = number("LAST_INCLUDED_INDEX");
    long term = number("LAST_INCLUDED_TERM");
    String data = RaftLines.decode(word("DATA"), RaftLines.NO_DATA);
    return new LogSnapshot(index, term, data.isEmpty() ? data : fromProgram.apply(data));
  }

  private List<LogEntry> entries() {
    var entries = new ArrayList<LogEntry>();
    while (words.hasMoreTokens()) {
      entries.add(entry());
    }
    return entries;
  }

  private LogEntry entry() {
    String expected = "an ENTRY, such as x@2 or no-op@2";
    String word = word(expected);
    int at = word.indexOf('@');
    if (at > 0) {
      try {
        long term = Long.parseLong(word.substring(at + 1));
        String command = word.substring(0, at);
        return new LogEntry(term, RaftLines.decode(command, RaftLines.NO_OP));
      } catch (NumberFormatException e) {
        throw invalid(expected, quoted(word));
      }
    }
    throw invalid(expected, quoted(word));
  }

  private boolean flag(String field) {
    String word = word(field);
    if (!word.equals("0") && !word.equals("1")) {
      throw invalid("0 or 1 for " + field, quoted(word));
    }
    return word.equals("1");
  }

  private int node(String field) {
    long id = number(field);
    if (id != (int) id) {
      throw invalid("a node ID for " + field, Long.toString(id));
    }
    return (int) id;
  }

  private long number(String field) {
    String word = word(field);
    try {
      return Long.parseLong(word);
    } catch (NumberFormatException e) {
      throw invalid("an integer for " + field, quoted(word));
    }
  }

  private String word(String field) {
    if (!words.hasMoreTokens()) {
      throw invalid(field, "nothing more");
    }
    return words.nextToken();
  }

  private void expectEnd() {
    if (words.hasMoreTokens()) {
      throw invalid("the end of the line", quoted(words.nextToken()));
    }
  }

  private ProgramFault invalid(String expected, String got) {
    return new ProgramFault(
        expected,
        got + " in the line " + quoted(line),
        "each output line has the fields that week7/protocol.md lists");
  }

  private static String quoted(String text) {
    return '"' + ProgramFault.printable(text) + '"';
  }
}
