package dev.rediscover.server.testing;

import dev.rediscover.lessons.fixture.Poll;
import dev.rediscover.persistence.DataFile;
import dev.rediscover.persistence.Directory;
import dev.rediscover.simulator.DiskFaults;
import dev.rediscover.simulator.PowerLoss;
import dev.rediscover.simulator.SimulatedDisk;
import dev.rediscover.simulator.SimulatedFile;
import dev.rediscover.storage.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/// A disk in memory under the whole server: it fails, is full, is slow and loses power as a test likes.
///
/// Thread: any.
public final class ShakyDisk implements Disk {
  private final Map<Path, SimulatedDisk> folders;
  private final AtomicInteger syncs = new AtomicInteger();
  private DiskFaults faults = DiskFaults.NONE;
  private boolean isHeld;
  private boolean isGone;
  private int waiting;

  public ShakyDisk() {
    this(new TreeMap<>());
  }

  private ShakyDisk(Map<Path, SimulatedDisk> folders) {
    this.folders = folders;
  }

  @Override
  public synchronized Directory folder(Path path) {
    return new Folder(disk(path));
  }

  /// The files of a folder.
  public synchronized SimulatedDisk disk(Path path) {
    return folders.computeIfAbsent(
        path.toAbsolutePath().normalize(),
        _ -> {
          SimulatedDisk disk = new SimulatedDisk();
          disk.faults((call, file) -> faults.on(call, file));
          return disk;
        });
  }

  /// From now on these say which calls go wrong.
  public synchronized void faults(DiskFaults now) {
    faults = now;
  }

  /// How many bytes more fit into a folder.
  public synchronized void room(Path path, long bytes) {
    disk(path).room(bytes);
  }

  /// Lets everybody who makes a file safe wait, or go on.
  public synchronized void holdSyncs(boolean yes) {
    isHeld = yes;
    notifyAll();
  }

  /// Waits until somebody waits for [#holdSyncs(boolean)].
  public void awaitHeldSync() {
    Poll.soon("an fsync is held", this::hasHeldSync);
  }

  private synchronized boolean hasHeldSync() {
    return waiting > 0;
  }

  /// How often a file was made safe.
  public int syncs() {
    return syncs.get();
  }

  /// The power goes: what was not made safe is kept in part. Whoever uses this disk finds it gone.
  ///
  /// @return the disk when the power is there again
  public synchronized ShakyDisk powerLoss(SplittableRandom random, PowerLoss loss) {
    isGone = true;
    isHeld = false;
    notifyAll();
    folders.values().forEach(disk -> disk.powerLoss(random, loss));
    return new ShakyDisk(folders);
  }

  private void check() throws IOException {
    if (isGone) {
      throw new IOException("the power is gone");
    }
  }

  private synchronized void awaitSync() throws IOException {
    syncs.incrementAndGet();
    waiting++;
    try {
      while (isHeld) {
        wait();
      }
    } catch (InterruptedException e) {
      throw new IOException(e);
    } finally {
      waiting--;
    }
  }

  private final class Folder implements Directory {
    private final SimulatedDisk disk;

    Folder(SimulatedDisk disk) {
      this.disk = disk;
    }

    @Override
    public DataFile create(String name) throws IOException {
      synchronized (ShakyDisk.this) {
        check();
        SimulatedFile file = disk.openOrCreate(name);
        if (file.size() > 0) {
          file.truncate(0);
        }
        return new OpenFile(file);
      }
    }

    @Override
    public DataFile open(String name) throws IOException {
      synchronized (ShakyDisk.this) {
        check();
        return new OpenFile(disk.open(name));
      }
    }

    @Override
    public boolean exists(String name) {
      synchronized (ShakyDisk.this) {
        return disk.exists(name);
      }
    }

    @Override
    public List<String> list() {
      synchronized (ShakyDisk.this) {
        return disk.list();
      }
    }

    @Override
    public void rename(String from, String to) throws IOException {
      synchronized (ShakyDisk.this) {
        check();
        disk.rename(from, to);
      }
    }

    @Override
    public void delete(String name) throws IOException {
      synchronized (ShakyDisk.this) {
        check();
        disk.delete(name);
      }
    }

    @Override
    public void sync() throws IOException {
      synchronized (ShakyDisk.this) {
        check();
        disk.syncDirectory();
      }
    }
  }

  private final class OpenFile implements DataFile {
    private final SimulatedFile file;

    OpenFile(SimulatedFile file) {
      this.file = file;
    }

    @Override
    public int write(byte[] bytes, int offset, int length) throws IOException {
      synchronized (ShakyDisk.this) {
        check();
        return file.append(bytes, offset, length);
      }
    }

    @Override
    public int read(long at, byte[] into, int offset, int length) throws IOException {
      synchronized (ShakyDisk.this) {
        check();
        return file.read(at, into, offset, length);
      }
    }

    @Override
    public long size() throws IOException {
      synchronized (ShakyDisk.this) {
        return file.size();
      }
    }

    @Override
    public void truncate(long size) throws IOException {
      synchronized (ShakyDisk.this) {
        check();
        file.truncate(size);
      }
    }

    @Override
    public void sync() throws IOException {
      awaitSync();
      synchronized (ShakyDisk.this) {
        check();
        file.sync();
      }
    }

    @Override
    public void close() {
      synchronized (ShakyDisk.this) {
        file.close();
      }
    }
  }
}
