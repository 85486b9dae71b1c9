package dev.rediscover.server.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// A member ignores a mark that it cannot read, so starting on a released folder does not test it.
class ReleasedCommitMarkTest {
  @Test
  void marksOfFormat5AreRead() throws Exception {
    Path fixture = Path.of(getClass().getResource("/released/1.4.0/raft-3.zip").toURI());
    try (var zip = FileSystems.newFileSystem(fixture);
        var files = Files.walk(zip.getPath("/"))) {
      assertThat(files.filter(file -> file.endsWith("commit-mark")).toList())
          .map(file -> CommitMark.read(file.getParent()))
          .containsExactlyInAnyOrder(570L, 571L, 571L);
    }
  }
}
