package dev.rediscover.tools.watch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.tools.worker.JavaCommand;
import dev.rediscover.tools.workspace.ToyRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// An interactive shell on a pseudo-terminal, which `script` of util-linux provides. The shell is
/// dash, because bash would hide a fault by restoring the terminal itself.
final class PseudoTerminal implements AutoCloseable {
  static final String PROMPT = "prompt> ";

  private final Process script;

  PseudoTerminal(Path folder, Map<String, String> environment) throws IOException {
    assumeTrue(Files.isExecutable(Path.of("/bin/dash")), "dash is not installed");
    // A build that runs in the background passes on an ignored SIGINT.
    String shell = "exec env --default-signal 'PS1=" + PROMPT + "' /bin/dash -i";
    var builder = new ProcessBuilder("script", "-qfc", shell, "/dev/null");
    builder.environment().putAll(environment);
    builder.environment().put("CLASSPATH", JavaCommand.join(ToyRepository.LIBRARIES));
    builder.environment().put("JAVA", JavaCommand.PROGRAM);
    builder.environment().put("JVM", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
    builder.environment().putAll(Map.of("TERM", "xterm", "SHELL", "/bin/dash", "ENV", ""));
    script = start(builder.directory(folder.toFile()).redirectErrorStream(true));
    await(PROMPT);
  }

  private static Process start(ProcessBuilder builder) {
    try {
      return builder.start();
    } catch (IOException e) {
      return abort("script is not installed");
    }
  }

  void type(String keys) throws IOException {
    script.getOutputStream().write(keys.getBytes(UTF_8));
    script.getOutputStream().flush();
  }

  /// Starts watch mode in the shell's folder.
  void watch(String module, String id) throws IOException {
    String java = "\"$JAVA\" $JVM --enable-native-access=ALL-UNNAMED -Drediscover.module=mine-toy";
    type(String.join(" ", java, Watch.class.getName(), ".", module, id, "\"$JVM\"\n"));
  }

  /// Reads up to the next occurrence of `text`, and returns what preceded it.
  String await(String text) throws IOException {
    var seen = new StringBuilder();
    while (seen.indexOf(text, seen.length() - text.length()) < 0) {
      int next = script.inputReader(UTF_8).read();
      seen.append((char) next);
      if (next < 0 || (!text.equals(PROMPT) && seen.toString().endsWith(PROMPT))) {
        throw new AssertionError("The program ended before it printed " + text + ":\n" + seen);
      }
    }
    return seen.substring(0, seen.length() - text.length());
  }

  /// Runs a command, and returns its echo and output.
  String run(String command) throws IOException {
    type(command + "\n");
    return await(PROMPT);
  }

  /// The process that the shell has started.
  ProcessHandle job() {
    return script.children().flatMap(ProcessHandle::children).findFirst().orElseThrow();
  }

  @Override
  public void close() {
    List<ProcessHandle> all = script.descendants().toList();
    script.toHandle().destroyForcibly();
    all.forEach(ProcessHandle::destroyForcibly);
  }
}
