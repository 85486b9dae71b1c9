package dev.rediscover.lessons;

import dev.rediscover.lessons.source.TemporaryFiles;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/// A real redis-server, for tests that compare ours with it: one per test class, on a free loopback
/// port, without persistence, ended with the class.
///
/// ```java
/// @RegisterExtension static final RealRedis REDIS = new RealRedis();
///
/// try (Wire wire = Wire.to(REDIS.port())) { wire.ask("SET", "k", "v"); }
/// ```
///
/// The default is Redis 7.0, and a [Release] selects another. If that release is not installed, the
/// tests of the class are skipped with a message; with `CI=true` in the environment they fail.
///
/// Thread: the test's.
public final class RealRedis implements BeforeAllCallback, AfterAllCallback, AutoCloseable {
  /// What ours is compared with.
  public static final String VERSION = "7.0";

  /// A server release. Its program is named by an environment variable, or else is on the PATH.
  public enum Release {
    REDIS_7_0(VERSION, "redis-server", "REDISCOVER_REDIS_7_0"),
    REDIS_7_4("7.4", "redis-server", "REDISCOVER_REDIS_7_4"),
    REDIS_8("8.8", "redis-server", "REDISCOVER_REDIS_8"),
    VALKEY("9.1", "valkey-server", "REDISCOVER_VALKEY");

    private final String version;
    private final String defaultProgram;
    private final String variable;

    Release(String version, String defaultProgram, String variable) {
      this.version = version;
      this.defaultProgram = defaultProgram;
      this.variable = variable;
    }

    private String program() {
      return System.getenv().getOrDefault(variable, defaultProgram);
    }
  }

  private static final int TRIES = 3;

  private final Release release;
  private final List<String> options;

  /// Whether its replies are compared with ours.
  private final boolean isCompared;

  /// 0 for a free one.
  private final int wantedPort;

  private Process process;
  private Path folder;
  private Thread killer;
  private int port;

  /// A server that is not started yet; `options` as on its command line: `--maxmemory`, `1mb`.
  public RealRedis(String... options) {
    this(Release.REDIS_7_0, options);
  }

  /// A server of this release that is not started yet.
  public RealRedis(Release release, String... options) {
    this(release, true, 0, options);
  }

  private RealRedis(Release release, boolean isCompared, int wantedPort, String... options) {
    this.release = release;
    this.isCompared = isCompared;
    this.wantedPort = wantedPort;
    this.options = List.of(options);
  }

  /// Starts a server by hand, for what is no Jupiter test; close it.
  public static RealRedis started(String... options) {
    return started(Release.REDIS_7_0, options);
  }

  /// As [#started(String...)], with this release.
  public static RealRedis started(Release release, String... options) {
    var redis = new RealRedis(release, options);
    redis.start();
    return redis;
  }

  /// As [#started(String...)], for tests that any version of Redis passes.
  public static RealRedis ofAnyVersion(String... options) {
    return startedOn(0, options);
  }

  /// As [#ofAnyVersion(String...)], on a port that others know already; 0 for a free one.
  static RealRedis startedOn(int port, String... options) {
    var redis = new RealRedis(Release.REDIS_7_0, false, port, options);
    redis.start();
    return redis;
  }

  /// A free port on the loopback address, reserved with [ReservedPorts].
  public static int freePort() throws IOException {
    return ReservedPorts.next();
  }

  /// Whether a redis-server is on the PATH.
  public static boolean isInstalled() {
    return isInstalled(Release.REDIS_7_0.program());
  }

  private static boolean isInstalled(String program) {
    String path = System.getenv().getOrDefault("PATH", "");
    return Arrays.stream(path.split(File.pathSeparator))
        .anyMatch(folder -> Files.isExecutable(Path.of(folder).resolve(program)));
  }

  /// The port on the loopback address.
  public int port() {
    return port;
  }

  /// Whether the process is there.
  public boolean isRunning() {
    return process != null && process.isAlive();
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    start();
  }

  @Override
  public void afterAll(ExtensionContext context) {
    close();
  }

  /// The version of the program, as `7.0.15`.
  private String version() throws IOException {
    Process asked = new ProcessBuilder(release.program(), "--version").start();
    try (var answer = asked.inputReader()) {
      Matcher version = Pattern.compile("v=([0-9.]+)").matcher(answer.readAllAsString());
      return version.find() ? version.group(1) : "of an unknown version";
    }
  }

  /// Ends the test if there's nothing to compare with.
  private void look() throws IOException {
    String program = release.program();
    String wanted = release.defaultProgram + " " + release.version;
    String need = "needs " + wanted + " on the PATH or in " + release.variable;
    if (!isInstalled(program)) {
      skip(need + ", but " + program + " was not found");
    }
    String version = isCompared ? version() : release.version;
    if (!version.startsWith(release.version)) {
      skip(need + ", but " + program + " is " + version);
    }
  }

  private static void skip(String why) {
    if ("true".equals(System.getenv("CI"))) {
      throw new AssertionError(why + "; with CI=true that is a failure");
    }
    throw new TestAbortedException(why);
  }

  private void start() {
    var output = new StringBuilder();
    try {
      look();
      folder = Files.createTempDirectory("real-redis");
      // Somebody else may take the free port before the server does.
      for (int tried = 0; tried < TRIES; tried++) {
        output.setLength(0);
        if (launch(output)) {
          return;
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    close();
    throw new AssertionError("redis-server did not start with " + options + output);
  }

  private boolean launch(StringBuilder output) throws IOException {
    port = wantedPort == 0 ? freePort() : wantedPort;
    var command = new ArrayList<String>();
    command.addAll(List.of(release.program(), "--port", "" + port, "--bind", "127.0.0.1"));
    command.addAll(List.of("--save", "", "--appendonly", "no", "--daemonize", "no"));
    command.addAll(List.of("--dir", folder.toString()));
    command.addAll(options);
    process = new ProcessBuilder(command).redirectErrorStream(true).start();
    Process started = process;
    killer = new Thread(started::destroyForcibly);
    Runtime.getRuntime().addShutdownHook(killer);
    var log =
        new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
    for (String line = log.readLine(); line != null; line = log.readLine()) {
      output.append('\n').append(line);
      if (line.contains("Ready to accept connections")) {
        Thread.ofVirtual().start(() -> drain(log));
        return true;
      }
    }
    end();
    return false;
  }

  /// Reads the server's log away, so that it never waits for a reader.
  private static void drain(BufferedReader log) {
    try {
      while (log.readLine() != null) {}
    } catch (IOException e) {
      // The server is gone, and its log with it.
    }
  }

  private void end() {
    process.destroyForcibly();
    try {
      process.waitFor(10, TimeUnit.SECONDS);
      Runtime.getRuntime().removeShutdownHook(killer);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IllegalStateException e) {
      // The JVM is going down and runs the hook itself.
    }
  }

  @Override
  public void close() {
    if (process != null) {
      end();
      process = null;
    }
    if (folder != null) {
      TemporaryFiles.delete(folder);
      folder = null;
    }
  }
}
