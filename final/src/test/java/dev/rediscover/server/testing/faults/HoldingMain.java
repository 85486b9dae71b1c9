package dev.rediscover.server.testing.faults;

import static java.nio.file.StandardOpenOption.CREATE_NEW;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.server.Main;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.util.CodeInjectionForTesting;

/// Runs [Main], and holds the first member that reaches a chosen step of Raft there, so that a
/// fault can strike at a moment that otherwise lasts a millisecond.
///
/// The test creates a [#request] file for each member that may be held. The first one to reach the
/// step writes its Raft ID to the [#claim] file, and waits until its request is deleted.
///
/// It uses only Ratis' own test hooks, so it works with any build of the server.
public final class HoldingMain {
  /// The directory of those files.
  static final String FOLDER_PROPERTY = "rediscover.holds";

  /// Where a member can be held.
  enum Step {
    /// A candidate has voted for itself, and has not asked the others.
    CANDIDATE,
    /// A member has received a vote request.
    VOTER,
    /// A leader has appended its first entry, and has not sent it.
    LEADER,
    /// A follower has accepted AppendEntries, and has not replied.
    FOLLOWER
  }

  private final Path folder = Path.of(System.getProperty(FOLDER_PROPERTY));
  private String claimedBy = "";

  private HoldingMain() {}

  public static void main(String[] arguments) {
    // This comes first because it sets up the logging that Ratis' classes use.
    Main.main(arguments);
    var holds = new HoldingMain();
    CodeInjectionForTesting.put(
        "GrpcServicesImpl.sendRequest",
        (self, _, details) ->
            switch (details[0]) {
              case AppendEntriesRequestProto _ -> holds.reach(Step.LEADER, self);
              case RequestVoteRequestProto vote when !vote.getPreVote() ->
                  holds.reach(Step.CANDIDATE, self);
              default -> true;
            });
    CodeInjectionForTesting.put(
        "RaftServerImpl.requestVote", (self, _, _) -> holds.reach(Step.VOTER, self));
    CodeInjectionForTesting.put(
        "RaftServerImpl.appendEntries.logComplete",
        (self, _, _) -> holds.reach(Step.FOLLOWER, self));
  }

  static Path request(Path folder, Step step, String id) {
    return folder.resolve(step + "-" + id);
  }

  static Path claim(Path folder) {
    return folder.resolve("held");
  }

  private boolean reach(Step step, Object self) {
    Path request = request(folder, step, self.toString());
    if (Files.exists(request) && tryClaim(self.toString())) {
      Poll.within(Poll.limit(30), () -> Files.notExists(request));
    }
    return true;
  }

  private synchronized boolean tryClaim(String id) {
    try {
      Files.writeString(claim(folder), id, CREATE_NEW);
      claimedBy = id;
    } catch (FileAlreadyExistsException _) {
      // Another member was faster, or another thread of this one.
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    return claimedBy.equals(id);
  }
}
