package dev.rediscover.server.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/// An AOT cache that shortens the startup of the tests' child JVMs.
///
/// One test JVM creates it in the background, and the others, and later runs, share it. It is filed
/// under a fingerprint of the class path, so changed classes never meet an old cache. Until it is
/// ready, or if it cannot be created, children start from the plain class path.
///
/// Thread: any.
final class StartupCache {
  private static final String CACHE = "server.aot";

  /// A copy of the class path as jars, which is all that an AOT cache accepts.
  private static final String JAR = "classes.jar";

  /// A run with fewer child JVMs, such as the fast tier, does not create a cache.
  private static final int LAUNCHES_THAT_REPAY = 10;

  private final ServerBuild plain;
  private final Path folder;

  /// @param root holds one cache for each class path
  StartupCache(ServerBuild plain, Path root) throws IOException {
    this.plain = plain;
    this.folder = root.resolve(hash(plain.classPath())).resolve(fingerprint(plain.classPath()));
  }

  /// The current build, with the cache once that is ready.
  static ServerBuild currentBuild() {
    if (Shared.CACHE == null) {
      return ServerBuild.current();
    }
    if (Shared.LAUNCHES.incrementAndGet() == LAUNCHES_THAT_REPAY) {
      Thread.ofPlatform().daemon().name("startup-cache").start(Shared.CACHE::createIfMissing);
    }
    return Shared.CACHE.build();
  }

  /// Initialized when the first child JVM is launched.
  private static final class Shared {
    static final StartupCache CACHE = open();
    static final AtomicInteger LAUNCHES = new AtomicInteger();

    private static StartupCache open() {
      ServerBuild plain = ServerBuild.current();
      Path first = Path.of(plain.classPath().split(File.pathSeparator, -1)[0]).toAbsolutePath();
      // A mutant puts its own directory first, and starts too few servers to repay a cache.
      if (!first.endsWith("test-classes")) {
        return null;
      }
      try {
        return new StartupCache(plain, first.resolveSibling("startup-cache"));
      } catch (IOException unreadable) {
        System.err.println("No startup cache: " + unreadable);
        return null;
      }
    }
  }

  Path file() {
    return folder.resolve(CACHE);
  }

  ServerBuild build() {
    if (Files.notExists(file())) {
      return plain;
    }
    // A JVM that rejects the cache starts without it, and must not say so in the server's output.
    return plain.packedIn(folder.resolve(JAR)).with("-XX:AOTCache=" + file()).with("-Xlog:aot=off");
  }

  private void createIfMissing() {
    try {
      Path versions = Files.createDirectories(folder.getParent());
      Path lock = versions.resolveSibling(versions.getFileName() + ".lock");
      try (var channel = FileChannel.open(lock, CREATE, WRITE);
          var _ = channel.lock()) {
        if (Files.notExists(file())) {
          FileTrees.empty(versions);
          create();
        }
      }
    } catch (IOException | OverlappingFileLockException failed) {
      System.err.println("No startup cache: " + failed);
    }
  }

  private void create() throws IOException {
    ServerBuild packed = plain.packedInto(Files.createDirectories(folder).resolve(JAR));
    if (!folder.endsWith(fingerprint(plain.classPath()))) {
      throw new IOException("the classes changed during the test run");
    }
    Path unfinished = folder.resolve(CACHE + ".part");
    String profile = "-XX:AOTConfiguration=" + folder.resolve("training.profile");
    run(packed.with("-XX:AOTMode=record").with(profile));
    run(packed.with("-XX:AOTMode=create").with(profile).with("-XX:AOTCache=" + unfinished));
    Files.delete(folder.resolve("training.profile"));
    Files.move(unfinished, file(), ATOMIC_MOVE);
  }

  private void run(ServerBuild step) throws IOException {
    List<String> command = step.command(StartupTraining.class);
    command.add(folder.resolve("training").toString());
    Path log = folder.resolve("training.log");
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException("training failed, see " + log);
    }
  }

  /// Covers the JDK, the content of every directory, and the size and time of every jar.
  private static String fingerprint(String classPath) throws IOException {
    List<String> parts = new ArrayList<>();
    parts.add(System.getProperty("java.home") + " " + Runtime.version());
    for (String name : classPath.split(File.pathSeparator, -1)) {
      Path entry = Path.of(name);
      if (Files.isDirectory(entry)) {
        try (Stream<Path> files = Files.walk(entry)) {
          for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
            parts.add(file + " " + UUID.nameUUIDFromBytes(Files.readAllBytes(file)));
          }
        }
      } else if (Files.exists(entry)) {
        parts.add(entry + " " + Files.size(entry) + " " + Files.getLastModifiedTime(entry));
      }
    }
    return hash(String.join("\n", parts));
  }

  private static String hash(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString();
  }
}
