package dev.rediscover.server.testing.faults;

import dev.rediscover.server.testing.ProgramRun;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A disk for each of some processes, which can be full or slow, or lose power.
///
/// A full disk is a file system in memory, which needs root. The other faults come from
/// [PageCache], which needs Linux and a C compiler.
///
/// Thread: one.
public final class Disks implements AutoCloseable {
  private static final String SIZE = "128m";
  private static final String FILLER = "filler";
  private static final String SLOW = "slow";
  private static final String STALLED = "stalled";

  private final Path folder;
  private final List<Path> mounts = new ArrayList<>();
  private final List<PageCache> caches = new ArrayList<>();
  private int lostWrites;

  private Disks(Path folder) {
    this.folder = folder;
  }

  /// Plain folders, without faults.
  public static Disks none(Path folder) {
    return new Disks(folder);
  }

  /// Disks with as many faults as this machine allows.
  ///
  /// @param mayMount whether to mount file systems
  public static Disks made(Path folder, int nodes, boolean mayMount) {
    Disks disks = new Disks(folder);
    try {
      Path library = PageCache.compile(folder);
      for (int node = 0; node < nodes; node++) {
        disks.caches.add(new PageCache(library, disks.folder(node), disks.state(node)));
      }
    } catch (IOException unsupported) {
      System.out.println("Disks can't lose power or be slow here: " + unsupported.getMessage());
    }
    if (mayMount) {
      disks.mount(nodes);
    }
    return disks;
  }

  private void mount(int nodes) {
    Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    try {
      for (int node = 0; node < nodes; node++) {
        Path path = Files.createDirectories(folder(node));
        run("mount", "-t", "tmpfs", "-o", "size=" + SIZE, "none", path.toString());
        mounts.add(path);
      }
    } catch (IOException notAllowed) {
      System.out.println("Disks can't be full here: " + notAllowed.getMessage());
      close();
    }
  }

  static void run(String... command) throws IOException {
    ProgramRun run = ProgramRun.of(command);
    if (run.status() != 0) {
      throw new IOException(String.join(" ", command) + ": " + run.output().strip());
    }
  }

  public boolean isMounted() {
    return !mounts.isEmpty();
  }

  boolean canLosePower() {
    return !caches.isEmpty();
  }

  /// Where a process is to have its files.
  public Path folder(int node) {
    return folder.resolve("" + node);
  }

  /// A folder for the files that control a process' faults.
  Path state(int node) {
    return folder.resolve(node + "-faults");
  }

  /// The words to put before a process' command.
  List<String> program(int node) throws IOException {
    return canLosePower() ? caches.get(node).program() : List.of();
  }

  /// From now on nothing more fits.
  public void fill(int node) throws IOException {
    byte[] zeros = new byte[1 << 12];
    try (OutputStream filler = Files.newOutputStream(folder(node).resolve(FILLER))) {
      while (true) {
        filler.write(zeros);
      }
    } catch (IOException full) {
      if (!Files.exists(folder(node).resolve(FILLER))) {
        throw full;
      }
    }
  }

  /// From now on only so many bytes fit. The disk is never fuller than that in between.
  public void fill(int node, long freeBytes) throws IOException {
    byte[] zeros = new byte[1 << 20];
    try (OutputStream filler = Files.newOutputStream(folder(node).resolve(FILLER))) {
      while (folder(node).toFile().getUsableSpace() >= freeBytes + zeros.length) {
        filler.write(zeros);
      }
    }
  }

  /// From now on each fsync takes 50 ms.
  void slow(int node) throws IOException {
    Files.createFile(state(node).resolve(SLOW));
  }

  /// From now on no fsync returns.
  void stall(int node) throws IOException {
    Files.createFile(state(node).resolve(STALLED));
  }

  /// Removes the unsynced writes of a process that has been killed.
  void losePower(int node) throws IOException {
    lostWrites += caches.get(node).discard();
  }

  /// How many writes the power losses have removed.
  int lostWrites() {
    return lostWrites;
  }

  /// Ends all faults.
  public void heal() throws IOException {
    for (PageCache cache : caches) {
      Files.deleteIfExists(cache.state().resolve(SLOW));
      Files.deleteIfExists(cache.state().resolve(STALLED));
    }
    for (Path mount : mounts) {
      Files.deleteIfExists(mount.resolve(FILLER));
    }
  }

  @Override
  public synchronized void close() {
    for (Path mount : mounts) {
      try {
        run("umount", "-l", mount.toString());
      } catch (IOException failed) {
        System.out.println(failed.getMessage());
      }
    }
    mounts.clear();
  }
}
