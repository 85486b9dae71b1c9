package dev.rediscover.raft;

import dev.rediscover.simulator.Display;
import dev.rediscover.simulator.Machine;
import dev.rediscover.simulator.NodeView;
import dev.rediscover.simulator.NodeView.Cell;
import dev.rediscover.simulator.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/// Shows each node's log as in Figure 8 of the Raft paper, and messages with the names of Figure 2.
final class RaftDisplay implements Display {
  private static final int ENTRIES_SHOWN = 4;

  private final LongSupplier violatedIndex;

  RaftDisplay(LongSupplier violatedIndex) {
    this.violatedIndex = violatedIndex;
  }

  @Override
  public NodeView view(World world, int node) {
    return switch (world.machine(node, Machine.class)) {
      case LogMachine machine -> view(machine.node(), world.nodes());
      case RaftMachine machine -> view(machine.node(), world.nodes());
      case ElectionMachine machine ->
          new NodeView(role(machine.election()), detail(machine.election()), List.of());
      default -> throw new IllegalArgumentException("node " + node + " is not a Raft node");
    };
  }

  private static NodeView view(RaftNode node, int nodes) {
    RaftLog log = node.log();
    var cells = new ArrayList<Cell>();
    Position end = log.snapshot().end();
    if (end.index() > 0) {
      cells.add(new Cell(1, end.index(), "" + end.term(), "snapshot", -1, true));
    }
    for (long index = log.first(); index <= log.last(); index++) {
      Entry entry = log.entry(index);
      boolean isCommitted = index <= node.commit();
      cells.add(new Cell(index, index, "" + entry.term(), note(entry), entry.term(), isCommitted));
    }
    String members = log.members().ids().size() < nodes ? ", members " + log.members().text() : "";
    String detail = detail(node.election()) + ", commitIndex " + node.commit() + members;
    return new NodeView(role(node.election()), detail, cells);
  }

  static String role(Election election) {
    Role role = election.role();
    return role == Role.ASKING ? "pre-candidate" : role.name().toLowerCase(Locale.ROOT);
  }

  private static String detail(Election election) {
    int vote = election.votedFor();
    return "term " + election.term() + ", votedFor " + (vote == Election.NOBODY ? "none" : vote);
  }

  /// A command's last word is unique in a run, and fits into a cell.
  private static String note(Entry entry) {
    return switch (entry.kind()) {
      case COMMAND -> '"' + entry.text().substring(entry.text().lastIndexOf(' ') + 1) + '"';
      case MEMBERS -> "config";
      case BEGIN -> "no-op";
    };
  }

  /// `"26" of term 4`.
  static String entry(Entry entry) {
    String members = entry.kind() == Entry.Kind.MEMBERS ? " " + entry.text() : "";
    return note(entry) + members + " of term " + entry.term();
  }

  @Override
  public String legend() {
    return "Each box is a log entry with its term above its command, colored by term. Committed"
        + " entries have a solid border.";
  }

  @Override
  public boolean isLog() {
    return true;
  }

  @Override
  public long violatedIndex() {
    return violatedIndex.getAsLong();
  }

  @Override
  public String text(Object message) {
    return message instanceof RaftMessage rpc ? rpc(rpc) : null;
  }

  static String rpc(RaftMessage message) {
    return switch (message) {
      case RaftMessage.VoteRequest(long term, Position end, boolean isTrial, boolean isSent) ->
          String.format(
              Locale.ROOT,
              "%s(term %d, lastLogIndex %d, lastLogTerm %d%s)",
              isTrial ? "PreVote" : "RequestVote",
              term,
              end.index(),
              end.term(),
              isSent ? ", leadership transfer" : "");
      case RaftMessage.VoteReply(long term, boolean isGranted, boolean isTrial) ->
          String.format(
              Locale.ROOT,
              "%sReply(term %d, voteGranted %b)",
              isTrial ? "PreVote" : "RequestVote",
              term,
              isGranted);
      case RaftMessage.Heartbeat(long term, long round) ->
          String.format(Locale.ROOT, "Heartbeat(term %d, round %d)", term, round);
      case RaftMessage.HeartbeatReply(long term, long round) ->
          String.format(Locale.ROOT, "HeartbeatReply(term %d, round %d)", term, round);
      case RaftMessage.Append(long term, Position previous, List<Entry> entries, long commit) ->
          String.format(
              Locale.ROOT,
              "AppendEntries(term %d, prevLogIndex %d, prevLogTerm %d, entries [%s],"
                  + " leaderCommit %d)",
              term,
              previous.index(),
              previous.term(),
              entries(entries),
              commit);
      case RaftMessage.AppendReply(long term, boolean isMatched, long index) ->
          String.format(
              Locale.ROOT,
              "AppendEntriesReply(term %d, success %b, %s %d)",
              term,
              isMatched,
              isMatched ? "matchIndex" : "nextIndex",
              index);
      case RaftMessage.Install(long term, Snapshot snapshot) ->
          String.format(
              Locale.ROOT,
              "InstallSnapshot(term %d, lastIncludedIndex %d, lastIncludedTerm %d)",
              term,
              snapshot.end().index(),
              snapshot.end().term());
      case RaftMessage.TakeOver(long term) ->
          String.format(Locale.ROOT, "TimeoutNow(term %d)", term);
    };
  }

  private static String entries(List<Entry> entries) {
    int more = entries.size() - ENTRIES_SHOWN;
    return entries.stream()
            .limit(ENTRIES_SHOWN)
            .map(RaftDisplay::entry)
            .collect(Collectors.joining(", "))
        + (more > 0 ? ", " + more + " more" : "");
  }
}
