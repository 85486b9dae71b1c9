package dev.rediscover.storage;

import dev.rediscover.persistence.DataFile;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// An incremental AOF file that is written to two directories while the AOF moves from one to the
/// other. Until [#requireMirror()], a failure of the mirror fails only the move, not the write.
///
/// Thread: any.
@NullMarked
final class MirroredFile implements DataFile {
  private DataFile main;
  private @Nullable DataFile mirror;
  private @Nullable IOException mirrorFailure;
  private boolean isMirrorRequired;

  private interface Operation {
    void apply(DataFile file) throws IOException;
  }

  /// Both files must be empty.
  MirroredFile(DataFile main, DataFile mirror) {
    this.main = main;
    this.mirror = mirror;
  }

  /// From now on, an operation fails unless it succeeds on both files.
  ///
  /// @throws IOException if the mirror has already missed something
  synchronized void requireMirror() throws IOException {
    if (mirrorFailure != null) {
      throw mirrorFailure;
    }
    isMirrorRequired = true;
  }

  /// Continues with the mirror alone.
  synchronized void promoteMirror() {
    if (mirror != null) {
      DataFile old = main;
      main = mirror;
      mirror = old;
      dropMirror();
    }
  }

  /// Continues without the mirror.
  synchronized void dropMirror() {
    DataFile dropped = mirror;
    mirror = null;
    if (dropped != null) {
      try {
        dropped.close();
      } catch (IOException failed) {
        // Nothing depends on that file any more.
      }
    }
  }

  private void onMirror(Operation operation) throws IOException {
    if (mirror == null) {
      return;
    }
    try {
      operation.apply(mirror);
    } catch (IOException failed) {
      if (isMirrorRequired) {
        throw failed;
      }
      mirrorFailure = failed;
      dropMirror();
    }
  }

  @Override
  public synchronized int write(byte[] bytes, int offset, int length) throws IOException {
    int written = main.write(bytes, offset, length);
    onMirror(file -> {
      int done = 0;
      while (done < written) {
        done += file.write(bytes, offset + done, written - done);
      }
    });
    return written;
  }

  @Override
  public synchronized int read(long at, byte[] into, int offset, int length) throws IOException {
    return main.read(at, into, offset, length);
  }

  @Override
  public synchronized long size() throws IOException {
    return mirror == null ? main.size() : Math.max(main.size(), mirror.size());
  }

  @Override
  public synchronized void truncate(long size) throws IOException {
    main.truncate(size);
    onMirror(file -> file.truncate(size));
  }

  @Override
  public synchronized void sync() throws IOException {
    main.sync();
    onMirror(DataFile::sync);
  }

  @Override
  public synchronized void close() throws IOException {
    dropMirror();
    mirrorFailure = new IOException("the append only file was closed");
    main.close();
  }
}
