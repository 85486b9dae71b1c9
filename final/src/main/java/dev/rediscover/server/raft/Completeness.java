package dev.rediscover.server.raft;

import dev.rediscover.replication.CommandBytes;
import dev.rediscover.resp.Words;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Whether the engine holds a complete dataset, or clients must get LOADING.
///
/// RAFT RESTORE puts its writes between two markers in the log. A member takes no snapshot while
/// it answers LOADING, so a snapshot is always complete and a replay finds the first marker again.
///
/// Thread: engine.
@NullMarked
final class Completeness {
  /// The markers are arguments of ECHO, which changes no data.
  private static final String ECHO = "ECHO";

  private static final String BEGIN = "restore-begins";
  private static final String END = "restore-ends";

  private enum State {
    /// No write has been loaded or applied.
    EMPTY,
    RESTORING,
    COMPLETE
  }

  private final Runnable onChange;
  private State state = State.EMPTY;
  private List<Path> standaloneFiles = List.of();

  Completeness(Runnable onChange) {
    this.onChange = onChange;
  }

  /// An empty dataset must not pass for the data in these files.
  void setStandaloneFiles(List<Path> files) {
    standaloneFiles = files;
  }

  /// The reply to commands that need the data, or null if it is complete.
  @Nullable String error() {
    return switch (state) {
      case EMPTY ->
          standaloneFiles.isEmpty()
              ? null
              : "LOADING The Raft group is empty, but this member has data of a standalone server."
                  + " Load it with RAFT RESTORE on the leader, or move "
                  + standaloneFiles.stream().map(Path::getFileName).toList()
                  + " out of dir and restart this member";
      case RESTORING ->
          "LOADING RAFT RESTORE has not finished. If it was interrupted, run it again with REPLACE"
              + " on the leader";
      case COMPLETE -> null;
    };
  }

  /// A snapshot, or an empty dataset, replaces the engine's data.
  void onLoad(boolean hasSnapshot) {
    moveTo(hasSnapshot ? State.COMPLETE : State.EMPTY);
  }

  /// Takes each command of a committed batch that another leader or an earlier session wrote.
  void onCommand(Words command) {
    if (command.count() == 2 && command.word(0).equalsIgnoreCase(ECHO)) {
      moveTo(command.word(1).toString().equals(BEGIN) ? State.RESTORING : State.COMPLETE);
    } else if (state == State.EMPTY) {
      moveTo(State.COMPLETE);
    }
  }

  /// Adds a marker to the leader's current batch.
  void mark(RaftSession session, boolean isComplete) {
    Words marker = Words.of(ECHO, isComplete ? END : BEGIN);
    session.onWrite(0, new CommandBytes().of(marker));
    onCommand(marker);
  }

  private void moveTo(State next) {
    if (state != next) {
      state = next;
      onChange.run();
    }
  }
}
