package dev.rediscover.lessons.project;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rediscover.lessons.io.FileBytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Reading a `course.conf`, and finding its programs and its sources.
class ServerConfigTest {
  @TempDir private Path folder;

  private String write(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    FileBytes.write(file, text);
    assertThat(file.toFile().setExecutable(true)).isTrue();
    return file.toString();
  }

  private Executables machine(boolean isWindows) {
    return new Executables(List.of("", folder.resolve("bin").toString()), isWindows);
  }

  @Test
  void fileFromAWindowsEditor_keepsItsBackslashes() throws IOException {
    write("course.conf", "\uFEFF# comment\r\n\r\nrun=bin\\server --x=1\r\nraft = java\r\n");
    assertThat(ServerConfig.read(folder))
        .isEqualTo(new ServerConfig(folder, List.of(), "bin\\server --x=1", true));
  }

  @Test
  void fileFromWindowsPowerShell_isRead() throws IOException {
    Files.writeString(folder.resolve("course.conf"), "\uFEFFrun = sérver\r\n", UTF_16LE);
    assertThat(ServerConfig.read(folder).run()).isEqualTo("sérver");
  }

  @Test
  void trailingCommentsAndNoBreakSpaces_areNotPartOfACommand() {
    var config = ServerConfig.parse(folder, "build =\u00a0make  # slow\nrun = server \"a #1\"");
    assertThat(config.build()).containsExactly("make");
    assertThat(config.run()).isEqualTo("server \"a #1\"");
  }

  @Test
  void commentWithAQuote_andAnEmptyBuildLine_addNothing() {
    String text = "build = # none\nrun = python3 main.py # don't buffer\nraft = 'java' # it's so";
    assertThat(ServerConfig.parse(folder, text))
        .isEqualTo(new ServerConfig(folder, List.of(), "python3 main.py", true));
  }

  @Test
  void repeatedRunOrRaft_isRefused() {
    assertThatThrownBy(() -> ServerConfig.parse(folder, "run = a\n\nrun = b"))
        .hasMessageContainingAll("line 3", "run = b", "only one run line");
    assertThatThrownBy(() -> ServerConfig.parse(folder, "run = a\nraft = java\nraft = server"))
        .hasMessageContainingAll("line 3", "only one raft line");
  }

  @Test
  void invalidFile_isExplained() {
    assertThatThrownBy(() -> ServerConfig.read(folder)).hasMessageContaining("is missing");
    assertThatThrownBy(() -> ServerConfig.parse(folder, "run = x\nbiuld = y"))
        .hasMessageContainingAll("line 2", "biuld = y", "must start with");
    assertThatThrownBy(() -> ServerConfig.parse(folder, "run =")).hasMessageContaining("needs");
    assertThatThrownBy(() -> ServerConfig.parse(folder, "run = x\nraft = go"))
        .hasMessageContainingAll("raft = go", "server or java");
  }

  @Test
  void windows_addsTheExtension() throws IOException {
    String server = write("target/server.exe", "");
    write("bin/npm", "");
    String npm = write("bin/npm.cmd", "");
    assertThat(machine(true).resolve("target/server 'a b'", folder)).containsExactly(server, "a b");
    assertThat(machine(true).resolve("npm ci", folder)).containsExactly(npm, "ci");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the launchers are shell scripts")
  void windows_skipsThePythonThatOnlyPointsToAnInstaller() throws IOException {
    write("bin/python.exe", "#!/bin/sh\nexit 49\n");
    write("bin/py.exe", "#!/bin/sh\nprintf C:/Python/python.exe\n");
    assertThat(machine(true).resolve("python3 main.py", folder))
        .containsExactly("C:/Python/python.exe", "main.py");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the launcher is a shell script")
  void brokenPythonLauncher_showsItsOwnMessage() throws IOException {
    write("bin/python3", "#!/bin/sh\necho 'version 3.9 is not installed' >&2\nexit 1\n");
    assertThatThrownBy(() -> machine(false).resolve("python3 main.py", folder))
        .isInstanceOf(ServerError.MissingProgram.class)
        .hasMessageContainingAll("needs Python 3", "version 3.9 is not installed");
  }

  @Test
  void missingToolchain_isToldFromAMissingBuildResult() {
    assertThatThrownBy(() -> machine(false).resolve("cargo build", folder))
        .isInstanceOf(ServerError.MissingProgram.class)
        .hasMessageContainingAll("needs Rust", "cargo is not on the PATH");
    assertThatThrownBy(() -> machine(false).resolve("target/server", folder))
        .isExactlyInstanceOf(ServerError.class);
  }

  @Test
  void outputOfBuildsAndRuns_isNoSource() throws IOException {
    for (String name :
        "server server.exe a.log .main.go.swp target/a.d __pycache__/a.pyc".split(" ", -1)) {
      write(name, "");
    }
    Path source = Path.of(write("src/main.rs", ""));
    assertThat(ServerFiles.sources(folder)).containsExactly(source);
  }
}
