package dev.rediscover.net;

import dev.rediscover.bytes.Slice;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.lessons.io.TemporaryFiles;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.persistence.RdbBase;
import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/// Kills a node with kill -9 again and again while a client writes, and counts the writes that were
/// acknowledged and are gone.
///
/// ```
/// ./course lab --reference kill always 40
/// ```
///
/// Instead of `always`: `everysec`, `no`, or `buffered`, a log that keeps bytes in the process.
final class KillLab {
  private static final String READY = "Kill it:";

  private static final String CONNECT = "lab connect ";

  private KillLab() {}

  /// A log with a buffer of 8 KiB in front of its file: the mistake that this lab shows.
  static final class Buffered implements NodeLog {
    private final OutputStream file;

    Buffered(Path path) throws IOException {
      file = new BufferedOutputStream(new FileOutputStream(path.toFile(), true));
    }

    @Override
    public boolean isOn() {
      return true;
    }

    @Override
    public void append(int database, Slice resp) {
      Unchecked.run(() -> file.write(resp.array(), resp.offset(), resp.length()));
    }

    /// Serves a node with it.
    public static void main(String... arguments) throws IOException {
      Path path = Path.of(arguments[3], "buffered.aof");
      Files.createDirectories(path.getParent());
      SingleNode node = new SingleNode(System::currentTimeMillis, new Buffered(path));
      FirstLog.repeat(path, node);
      RespServer server = RespServer.start(node, 0, 10, Throwable::printStackTrace);
      System.out.println("Talk to it: ./course lab connect " + server.port());
      System.out.println(READY);
    }
  }

  /// A node in a process of its own.
  private static final class Victim {
    private final Process process;
    private int port;

    Victim(Class<?> main, String policy, Path folder) throws IOException {
      process =
          new ProcessBuilder(
                  ProcessHandle.current().info().command().orElse("java"),
                  "-XX:TieredStopAtLevel=1",
                  "-XX:+UseSerialGC",
                  "-cp",
                  System.getProperty("java.class.path"),
                  main.getName(),
                  "0",
                  policy,
                  RdbBase.FORMAT,
                  folder.toString())
              .redirectErrorStream(true)
              .start();
      BufferedReader lines = process.inputReader(StandardCharsets.UTF_8);
      StringBuilder said = new StringBuilder();
      String line = lines.readLine();
      while (line != null && !line.startsWith(READY)) {
        if (line.contains(CONNECT)) {
          port = Integer.parseInt(line.replaceAll(".*" + CONNECT + "(\\d+).*", "$1"));
        }
        said.append(line).append('\n');
        line = lines.readLine();
      }
      if (line == null) {
        throw new IOException("the node did not start:\n" + said);
      }
    }
  }

  /// Runs the rounds.
  ///
  /// @param arguments the policy, and how many rounds
  public static void main(String... arguments) throws IOException, InterruptedException {
    if (arguments.length < 2 || !arguments[1].matches("\\d{1,9}")) {
      System.err.println("Usage: ./course lab kill buffered|always|everysec|no ROUNDS");
      System.exit(2);
    }
    String policy = arguments[0];
    int rounds = Integer.parseInt(arguments[1]);
    Class<?> main = policy.equals("buffered") ? Buffered.class : DurableNode.class;
    SplittableRandom random = new SplittableRandom(rounds);
    int bad = 0;
    long lost = 0;
    long all = 0;
    for (int round = 0; round < rounds; round++) {
      Path folder = Files.createTempDirectory("kill-lab");
      long acknowledged = writeAndKill(new Victim(main, policy, folder), 50 + random.nextInt(250));
      Victim again = new Victim(main, policy, folder);
      long found = found(again.port);
      again.process.destroyForcibly().waitFor();
      all += acknowledged;
      TemporaryFiles.delete(folder);
      bad += found < acknowledged ? 1 : 0;
      lost += Math.max(0, acknowledged - found);
    }
    System.out.printf(
        Locale.ROOT,
        "%s: %d kills, %d acknowledged writes, %d lost (in %d of the kills)%n",
        policy,
        rounds,
        all,
        lost,
        bad);
  }

  private static long writeAndKill(Victim victim, int millis) throws InterruptedException {
    AtomicLong acknowledged = new AtomicLong();
    AtomicBoolean over = new AtomicBoolean();
    Thread writer =
        Thread.ofPlatform()
            .start(() -> {
              try (Wire wire = Wire.to(victim.port)) {
                while (!over.get()) {
                  if (wire.ask("INCR", "writes").startsWith(":")) {
                    acknowledged.incrementAndGet();
                  }
                }
              } catch (RuntimeException | AssertionError e) {
                // The node is gone: what was acknowledged until now counts.
              }
            });
    while (acknowledged.get() == 0) {
      if (!writer.isAlive()) {
        victim.process.destroyForcibly();
        throw new IllegalStateException(
            "the node on port " + victim.port + " acknowledged no write");
      }
      Thread.sleep(1);
    }
    Thread.sleep(millis);
    victim.process.destroyForcibly().waitFor();
    over.set(true);
    writer.join();
    return acknowledged.get();
  }

  private static long found(int port) {
    try (Wire wire = Wire.to(port)) {
      String reply = wire.ask("GET", "writes");
      return reply.startsWith("$-1") ? 0 : Long.parseLong(reply.split("\r\n")[1]);
    }
  }
}
