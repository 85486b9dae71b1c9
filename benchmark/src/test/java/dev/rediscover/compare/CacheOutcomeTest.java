package dev.rediscover.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a recording leaves for the launcher. `FirstStartTest` runs a real one.
final class CacheOutcomeTest {
  @TempDir private Path folder;
  private Path cache;
  private Path unfinished;
  private Path failed;
  private CacheRecording recording;

  @BeforeEach
  void askForACache() throws IOException {
    cache = folder.resolve("a.aot");
    unfinished = folder.resolve("a.aot.tmp.2/new.aot");
    recording = new CacheRecording(cache, unfinished.getParent());
    failed = folder.resolve("a.aot.failed");
    Files.createFile(folder.resolve("a.aot.for"));
  }

  @Test
  void failedRunIsMarked_untilOneSucceeds() throws Exception {
    recording.record(_ -> {
      Files.writeString(unfinished, "half");
      throw new CannotCompare("The server has exited.");
    });
    assertThat(failed).exists();
    assertThat(unfinished.getParent()).doesNotExist();
    // As on a JVM that ignores the option.
    recording.record(_ -> {});
    assertThat(cache).doesNotExist();

    recording.record(_ -> Files.writeString(unfinished, "whole"));
    assertThat(failed).doesNotExist();
    recording.record(_ -> Files.writeString(unfinished, "again"));
    assertThat(cache).hasContent("whole");
  }

  @Test
  void cacheOfAJvmThatWasKilledWhileWritingItIsAFailure() throws Exception {
    recording.record(_ -> {
      Files.writeString(Path.of(unfinished + ".config"), "");
      Files.writeString(unfinished, "half");
    });
    assertThat(cache).doesNotExist();
    assertThat(failed).exists();
  }

  @Test
  void recordingOfABuildThatWasReplacedMeanwhileIsDropped() throws Exception {
    recording.record(_ -> {
      Files.writeString(unfinished, "old classes");
      Files.setLastModifiedTime(folder.resolve("a.aot.for"), FileTime.fromMillis(0));
    });
    assertThat(cache).doesNotExist();
    assertThat(failed).doesNotExist();
  }
}
