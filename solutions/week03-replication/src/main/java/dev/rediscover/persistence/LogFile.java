package dev.rediscover.persistence;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/// The file at the end of the log: takes batches whole or not at all.
///
/// Now and then, when all that is in the file is safe, it gets a line `#SUM:crc:length`, which Redis
/// passes over as a comment: the CRC32C of the `length` bytes before the line. So a reader knows a byte
/// that the disk has changed, and can tell it from a tail that was never safe.
///
/// Thread: disk; [#size()] any.
/// Invariant: after each call the file holds `size` bytes, or a cut is owed and comes before the next
/// write.
public final class LogFile implements AofOutput {
  private final String name;
  private final DataFile file;
  private final CRC32C sum = new CRC32C();
  private long summedTo;
  private long waitedNanos;
  private volatile long size;

  /// A file that was just opened.
  ///
  /// @param size how much of it is legal: what is behind that is cut off before the next write
  /// @param summedTo up to where sums cover it
  public LogFile(String name, DataFile file, long size, long summedTo) throws IOException {
    this.name = name;
    this.file = file;
    this.size = size;
    this.summedTo = summedTo;
    Sums.add(file, summedTo, size, sum);
  }

  public String name() {
    return name;
  }

  /// How many bytes of batches it has taken.
  public long size() {
    return size;
  }

  /// Adds a batch.
  @Override
  public void write(byte[] bytes, int length) throws IOException {
    BatchWriter.append(file, size, bytes, length);
    sum.update(bytes, 0, length);
    size += length;
  }

  /// Writes the sum of all bytes since the last one. They must be safe.
  void writeSum() throws IOException {
    byte[] line =
        Sums.line((int) sum.getValue(), size - summedTo).getBytes(StandardCharsets.US_ASCII);
    long before = size;
    write(line, line.length);
    sum.reset();
    summedTo = before + line.length;
  }

  @Override
  public void sync() throws IOException {
    long start = System.nanoTime();
    try {
      file.sync();
    } finally {
      waitedNanos += System.nanoTime() - start;
    }
  }

  /// How long all calls of [#sync()] have taken.
  long waitedNanos() {
    return waitedNanos;
  }

  /// Writes the last sum and closes the file. The line must be whole: another file follows.
  void end() throws IOException {
    writeSum();
    sync();
    file.close();
  }

  /// Closes the file as it is.
  public void close() throws IOException {
    file.close();
  }

  @Override
  public String toString() {
    return "LogFile[" + name + ", size=" + size + "]";
  }
}
