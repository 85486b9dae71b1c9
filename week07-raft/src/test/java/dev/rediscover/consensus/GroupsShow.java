package dev.rediscover.consensus;

import dev.rediscover.lessons.fixture.ReservedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/// Three servers keep six groups, and your code spreads their leaders:
///
/// ```
/// ./course lab groups-show
/// ```
public final class GroupsShow {
  private static final int SERVERS = 3;
  private static final int GROUPS = 6;
  private static final int RAFT_PORT_OFFSET = 10_000;
  private static final long PAUSE_MILLIS = 100;

  /// Who leads each group, as all servers say.
  private final Map<Integer, Member> leaders = new ConcurrentHashMap<>();

  private final List<Member> members = new ArrayList<>();
  private final List<AgreedLogs> servers = new ArrayList<>();

  private GroupsShow() {}

  /// A copy that holds nothing: here only the leaders matter.
  private static final class Nothing implements Copy {
    @Override
    public CompletableFuture<byte[]> apply(Place at, byte[] entry) {
      return CompletableFuture.completedFuture(entry);
    }

    @Override
    public void load(Path snapshot) {}

    @Override
    public CompletableFuture<Place> save(Path file) {
      return CompletableFuture.failedFuture(new IOException("there is nothing to save"));
    }
  }

  private Leadership leadership(Member self, int group) {
    return new Leadership() {
      @Override
      public void lead() {
        leaders.put(group, self);
      }

      @Override
      public void follow(Member leader) {
        leaders.remove(group, self);
      }
    };
  }

  public static void main(String... arguments) throws IOException, InterruptedException {
    Quiet.please();
    var show = new GroupsShow();
    show.start(Files.createTempDirectory("groups"));
    show.spread();
    System.exit(0);
  }

  private void start(Path folder) throws IOException {
    for (int i = 0; i < SERVERS; i++) {
      members.add(new Member("127.0.0.1", ReservedPorts.next(RAFT_PORT_OFFSET)));
    }
    // The first server has its groups before the others are there, and wins most elections.
    for (Member self : members) {
      AgreedLogs logs =
          AgreedLogs.open(
              self,
              folder.resolve("" + self.port()),
              LogSettings.DEFAULT,
              group -> new AgreedLogs.Part(new Nothing(), leadership(self, group)));
      servers.add(logs);
      for (int group = 0; group < GROUPS; group++) {
        logs.join(group, members);
      }
    }
  }

  private void spread() throws IOException, InterruptedException {
    tell("after the elections");
    LeaderSpread.Move move = LeaderSpread.next(groups());
    while (move != null) {
      Member from = leaders.get(move.group());
      servers.get(members.indexOf(from)).join(move.group(), members).handOver(move.to()).join();
      tell("group " + move.group() + " moves");
      move = LeaderSpread.next(groups());
    }
  }

  private List<LeaderSpread.Group> groups() {
    List<LeaderSpread.Group> groups = new ArrayList<>();
    leaders.forEach((number, leader) ->
        groups.add(
            new LeaderSpread.Group(
                number,
                leader,
                members.stream().filter(member -> !member.equals(leader)).toList())));
    return groups;
  }

  /// Waits until each group has a leader, and says which groups each server leads.
  private void tell(String what) throws InterruptedException {
    while (leaders.size() < GROUPS) {
      Thread.sleep(PAUSE_MILLIS);
    }
    System.out.printf(Locale.ROOT, "%-20s", what);
    for (Member member : members) {
      List<Integer> led =
          leaders.keySet().stream().filter(group -> member.equals(leaders.get(group))).toList();
      System.out.printf(Locale.ROOT, "  %d leads %-18s", member.port(), led);
    }
    System.out.println();
  }
}
