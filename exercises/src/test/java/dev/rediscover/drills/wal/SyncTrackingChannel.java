package dev.rediscover.drills.wal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;

/// A file channel that delegates to a real one and records whether every write has been synced.
final class SyncTrackingChannel extends FileChannel {
  private FileChannel file;
  private boolean dirty;
  private int syncs;
  private long writtenBytes;

  private SyncTrackingChannel() {}

  /// Wraps the log's channel. A log that has none, or opens it with `SYNC` or `DSYNC`, does not
  /// need `force`, so it is left alone and never reports unsynced writes.
  static SyncTrackingChannel installIn(WriteAheadLog log)
      throws IOException, ReflectiveOperationException {
    var channel = new SyncTrackingChannel();
    try (InputStream code = WriteAheadLog.class.getResourceAsStream("WriteAheadLog.class")) {
      if (code != null && new String(code.readAllBytes(), ISO_8859_1).contains("SYNC")) {
        return channel;
      }
    }
    for (Field field : WriteAheadLog.class.getDeclaredFields()) {
      if (field.getType() == FileChannel.class) {
        field.setAccessible(true);
        channel.file = (FileChannel) field.get(log);
        field.set(log, channel);
        break;
      }
    }
    return channel;
  }

  boolean hasUnsyncedWrites() {
    return dirty;
  }

  int syncs() {
    return syncs;
  }

  long writtenBytes() {
    return writtenBytes;
  }

  private long wrote(long bytes) {
    dirty = true;
    writtenBytes += bytes;
    return bytes;
  }

  @Override
  public void force(boolean metaData) throws IOException {
    file.force(metaData);
    dirty = false;
    syncs++;
  }

  @Override
  public int write(ByteBuffer source) throws IOException {
    return (int) wrote(file.write(source));
  }

  @Override
  public long write(ByteBuffer[] sources, int offset, int length) throws IOException {
    return wrote(file.write(sources, offset, length));
  }

  @Override
  public int write(ByteBuffer source, long position) throws IOException {
    return (int) wrote(file.write(source, position));
  }

  @Override
  public long transferFrom(ReadableByteChannel source, long position, long count)
      throws IOException {
    return wrote(file.transferFrom(source, position, count));
  }

  @Override
  public int read(ByteBuffer target) throws IOException {
    return file.read(target);
  }

  @Override
  public long read(ByteBuffer[] targets, int offset, int length) throws IOException {
    return file.read(targets, offset, length);
  }

  @Override
  public int read(ByteBuffer target, long position) throws IOException {
    return file.read(target, position);
  }

  @Override
  public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
    return file.transferTo(position, count, target);
  }

  @Override
  public long position() throws IOException {
    return file.position();
  }

  @Override
  public FileChannel position(long position) throws IOException {
    file.position(position);
    return this;
  }

  @Override
  public long size() throws IOException {
    return file.size();
  }

  @Override
  public FileChannel truncate(long size) throws IOException {
    file.truncate(size);
    return this;
  }

  @Override
  public MappedByteBuffer map(MapMode mode, long position, long size) throws IOException {
    return file.map(mode, position, size);
  }

  @Override
  public FileLock lock(long position, long size, boolean shared) throws IOException {
    return file.lock(position, size, shared);
  }

  @Override
  public FileLock tryLock(long position, long size, boolean shared) throws IOException {
    return file.tryLock(position, size, shared);
  }

  @Override
  protected void implCloseChannel() throws IOException {
    file.close();
  }
}
