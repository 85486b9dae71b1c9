package dev.rediscover.workshop.rooms;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMember;
import dev.rediscover.grader.course.Repository;
import java.nio.file.Path;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Outside its package, the server's Raft mode appears only in the settings, the playground and the
/// composition root.
class RaftIsolationTest {
  private static final Pattern MAY_KNOW_RAFT =
      Pattern.compile(
          "dev\\.rediscover\\.((server\\.raft|config|playground)\\..*|server\\.Server(\\$.*)?)");

  /// Finds `raftState`, `isRaftMode` and `RAFT_COPIES`, but not `draft`. The package `consensus` is
  /// the course's wrapper of Ratis.
  private static final Pattern RAFT_NAME =
      Pattern.compile(
          "Raft|Ratis|(?<![a-zA-Z])(raft|ratis|RAFT|RATIS)|^dev\\.rediscover\\.consensus\\.");

  @Test
  @Timeout(120)
  void otherClasses_neitherUseRaftNorNameAMemberAfterIt() {
    var found = new TreeSet<String>();
    var folder = Repository.root().resolve("final/target/classes");
    for (JavaClass type : ProductClasses.ALL) {
      boolean isServers = Path.of(type.getSource().orElseThrow().getUri()).startsWith(folder);
      if (!isServers || MAY_KNOW_RAFT.matcher(type.getName()).matches()) {
        continue;
      }
      if (isRaft(type.getName())) {
        found.add(type.getName());
      }
      type.getMembers().stream()
          .filter(member -> isRaft(member.getName()))
          .map(JavaMember::getFullName)
          .forEach(found::add);
      type.getDirectDependenciesFromSelf().stream()
          .filter(use -> isRaft(use.getTargetClass().getBaseComponentType().getName()))
          .forEach(use -> found.add(use.getDescription()));
      type.getAccessesFromSelf().stream()
          .filter(access -> isRaft(access.getName()))
          .forEach(access -> found.add(access.getDescription()));
    }
    assertThat(found).as("uses of Raft outside `server.raft`").isEmpty();
  }

  private static boolean isRaft(String name) {
    return RAFT_NAME.matcher(name).find();
  }
}
