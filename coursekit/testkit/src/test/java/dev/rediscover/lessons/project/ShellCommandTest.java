package dev.rediscover.lessons.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The commands of `course.conf` and `--server` mean what they mean in a shell, or are refused.
class ShellCommandTest {
  @ParameterizedTest
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "compares with sh")
  @ValueSource(
      strings = {
        "python3 main.py # don't buffer && \"",
        "go build -gcflags=\"all=-N -l\" -o target/ .",
        "cc\t-DNAME='\"a b\"'  -DTAG=\\\"x\\\" a#b '#c' \\#d ''#e",
        "server '' \"\" a''b \"it's\" 'a'\\''b' \"a\\\"b\\\\c\\$d\\e\\'\"",
        "server my\\ dir a\\\\b \\; \\* \\~ a~b 'a\\' \"a|b;*\" '$HOME `id`' été",
        "make CC=clang cd",
        "'A=b' c",
        "./a=b c"
      })
  void words_areThoseOfAShell(String line) throws IOException {
    Process shell = new ProcessBuilder("sh").start();
    try (var script = shell.outputWriter(StandardCharsets.UTF_8)) {
      script.write("printf '%s\\n' " + line);
    }
    try (var output = shell.inputReader(StandardCharsets.UTF_8)) {
      List<String> expected = output.lines().toList();
      assertThat(Executables.split(line)).isNotEmpty().isEqualTo(expected);
    }
  }

  @Test
  void windowsPaths_keepTheirBackslashes() {
    assertThat(Executables.split("..\\bin\\server \"C:\\Program Files (x86)\\a\" '\\\\host\\b\\'"))
        .containsExactly("..\\bin\\server", "C:\\Program Files (x86)\\a", "\\\\host\\b\\");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "make && make install",
        "make||true",
        "make; ls",
        "make | tee log",
        "server >log 2>&1",
        "server <input",
        "server &",
        "(make)",
        "server $PORT",
        "server \"${HOME}/a\"",
        "cc `pkg-config --libs lua`",
        "cc \"`pkg-config --libs lua`\"",
        "cc *.c",
        "cc a?.c",
        "cc [ab].c",
        "~/bin/server",
        "PYTHONHASHSEED=0 python3 main.py",
        "CFLAGS=\"-O2 -g\" make",
        "cd src",
        "export CC=clang",
        ". venv/bin/activate",
        "cc main.c \\"
      })
  void whatNeedsAShell_isRefusedWithTheLine(String line) {
    assertThatThrownBy(() -> Executables.split(line))
        .isExactlyInstanceOf(ServerError.class)
        .hasMessageContainingAll(line, "script");
    assertThatThrownBy(() -> ServerConfig.parse(Path.of(""), "run = x\nbuild = " + line))
        .isExactlyInstanceOf(ServerError.class)
        .hasMessageContainingAll("course.conf, line 2", line, "script");
  }

  @ParameterizedTest
  @ValueSource(strings = {"server 'a", "server \"a # b", "server don't", "server \"C:\\a\\\""})
  void unclosedQuote_isRefused(String line) {
    assertThatThrownBy(() -> Executables.split(line)).hasMessageContainingAll(line, "not closed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"# server", "'' main.py"})
  void commandWithoutAProgram_isRefused(String line) {
    assertThatThrownBy(() -> Executables.split(line)).hasMessageContainingAll(line, "no program");
  }
}
