package dev.rediscover.lessons.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class TemporaryFilesTest {
  @TempDir Path folder;

  @Test
  void delete_removesATreeOrAFile_andIgnoresAMissingOne() throws IOException {
    Path objects = Files.createDirectories(folder.resolve("tree/objects"));
    assertThat(Files.createFile(objects.resolve("pack")).toFile().setReadOnly()).isTrue();

    TemporaryFiles.delete(folder.resolve("tree"));
    TemporaryFiles.delete(Files.createFile(folder.resolve("file")));
    TemporaryFiles.delete(folder.resolve("missing"));

    assertThat(folder).isEmptyDirectory();
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void delete_removesLinksAndPipes_butNotTheTargetOfALink() throws Exception {
    Path work = Files.createDirectory(folder.resolve("work"));
    Path kept = Files.createFile(work.resolve("Dict.java"));
    Path tree = Files.createDirectory(folder.resolve("tree"));
    Files.createSymbolicLink(tree.resolve("link"), work);
    Files.createSymbolicLink(tree.resolve("dangling"), folder.resolve("missing"));
    assertThat(new ProcessBuilder("mkfifo", tree + "/pipe").start().waitFor()).isZero();

    TemporaryFiles.delete(tree);
    TemporaryFiles.delete(Files.createSymbolicLink(folder.resolve("link"), work));

    assertThat(folder.toFile().list()).containsExactly("work");
    assertThat(kept).exists();
  }
}
