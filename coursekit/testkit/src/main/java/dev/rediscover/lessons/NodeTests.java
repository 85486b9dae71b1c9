package dev.rediscover.lessons;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.opentest4j.TestAbortedException;

/// Tests that are JavaScript, for what only a browser can judge: a folder with a `package.json`, run by
/// `node --test`.
///
/// Where Node, Chromium or the folder's libraries are missing the test that asks is skipped with a line
/// that says so; with `CI=true` in the environment it fails.
///
/// Thread: the test's.
public final class NodeTests {
  private final Path folder;

  private NodeTests(Path folder) {
    this.folder = folder;
  }

  /// The tests in a folder, if this machine can run them.
  public static NodeTests in(Path folder) {
    var tests = new NodeTests(folder);
    need(tests.isThere("node"), "Node");
    need(tests.isThere("chromium"), "Chromium");
    need(
        Files.isDirectory(folder.resolve("node_modules")),
        "`npm ci` in " + folder.toAbsolutePath().normalize().getFileName());
    return tests;
  }

  /// Runs some files of tests.
  ///
  /// @param environment what they are told besides
  /// @throws AssertionError with all that they said, if one fails
  public void run(Map<String, String> environment, String... files) {
    var command = new ArrayList<>(List.of("node", "--test", "--test-reporter=spec"));
    command.addAll(List.of(files));
    node(environment, command);
  }

  /// Runs a program that the tests need to have run.
  ///
  /// @throws AssertionError with all that it said, if it fails
  public void prepare(String file) {
    node(Map.of(), List.of("node", file));
  }

  private void node(Map<String, String> environment, List<String> command) {
    ProcessBuilder builder = process(command);
    builder.environment().putAll(environment);
    try {
      Process process = builder.start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (process.waitFor() != 0) {
        throw new AssertionError(String.join(" ", command) + "\n" + output);
      }
    } catch (IOException e) {
      throw new AssertionError(String.join(" ", command) + " can't be started", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(String.join(" ", command) + " was interrupted", e);
    }
  }

  private boolean isThere(String program) {
    try {
      Process process = process(List.of(program, "--version")).start();
      process.getInputStream().transferTo(OutputStream.nullOutputStream());
      return process.waitFor() == 0;
    } catch (IOException missing) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private ProcessBuilder process(List<String> command) {
    return new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
  }

  private static void need(boolean isThere, String what) {
    if (!isThere) {
      String sentence = "Browser tests were skipped: they need " + what + ".";
      if ("true".equals(System.getenv("CI"))) {
        throw new AssertionError(sentence);
      }
      throw new TestAbortedException(sentence);
    }
  }
}
