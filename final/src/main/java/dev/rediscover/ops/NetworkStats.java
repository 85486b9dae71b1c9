package dev.rediscover.ops;

import java.util.Arrays;

/// Commands that ran, bytes that came and went, and how much lately: INFO stats.
///
/// Thread: engine.
public final class NetworkStats {
  private static final int SAMPLES = 16;

  private long receivedBytes;
  private long sentBytes;
  private long fromPrimaryBytes;
  private long toReplicasBytes;
  private long reads;
  private long writes;
  private long threadedReads;
  private long threadedWrites;
  private long commands;
  private long commandNanos;

  private final Rate commandRate = new Rate();
  private final Rate receivedRate = new Rate();
  private final Rate sentRate = new Rate();
  private final Rate fromPrimaryRate = new Rate();
  private final Rate toReplicasRate = new Rate();

  /// Bytes came, in one read.
  public void countReceived(int bytes) {
    receivedBytes += bytes;
    reads++;
  }

  public void countSent(long bytes) {
    sentBytes += bytes;
  }

  /// Bytes came from the primary. They are received bytes, too.
  public void countFromPrimary(int bytes) {
    fromPrimaryBytes += bytes;
  }

  /// Bytes went to a replica. They are sent bytes, too.
  public void countToReplica(long bytes) {
    toReplicasBytes += bytes;
  }

  /// A socket was given bytes, in one write or several that belong together.
  public void countWrite() {
    writes++;
  }

  /// The read just counted was done by an I/O thread.
  public void countThreadedRead() {
    threadedReads++;
  }

  /// The write just counted is done by an I/O thread.
  public void countThreadedWrite() {
    threadedWrites++;
  }

  public long threadedReads() {
    return threadedReads;
  }

  public long threadedWrites() {
    return threadedWrites;
  }

  public void countCommand() {
    commands++;
  }

  /// Adds the duration of a top-level command.
  public void countCommandTime(long nanos) {
    commandNanos += nanos;
  }

  public long commandNanos() {
    return commandNanos;
  }

  public long receivedBytes() {
    return receivedBytes;
  }

  public long sentBytes() {
    return sentBytes;
  }

  public long fromPrimaryBytes() {
    return fromPrimaryBytes;
  }

  public long toReplicasBytes() {
    return toReplicasBytes;
  }

  public long reads() {
    return reads;
  }

  public long writes() {
    return writes;
  }

  public long commands() {
    return commands;
  }

  /// Takes the samples from which the rates follow; called ten times a second.
  public void sample(long nowMillis) {
    commandRate.sample(commands, nowMillis);
    receivedRate.sample(receivedBytes, nowMillis);
    sentRate.sample(sentBytes, nowMillis);
    fromPrimaryRate.sample(fromPrimaryBytes, nowMillis);
    toReplicasRate.sample(toReplicasBytes, nowMillis);
  }

  /// Commands a second over the last samples.
  public long commandsPerSecond() {
    return commandRate.perSecond();
  }

  public long receivedBytesPerSecond() {
    return receivedRate.perSecond();
  }

  public long sentBytesPerSecond() {
    return sentRate.perSecond();
  }

  public long fromPrimaryBytesPerSecond() {
    return fromPrimaryRate.perSecond();
  }

  public long toReplicasBytesPerSecond() {
    return toReplicasRate.perSecond();
  }

  /// Back to zero: CONFIG RESETSTAT.
  public void reset() {
    receivedBytes = 0;
    sentBytes = 0;
    fromPrimaryBytes = 0;
    toReplicasBytes = 0;
    reads = 0;
    writes = 0;
    threadedReads = 0;
    threadedWrites = 0;
    commands = 0;
    commandNanos = 0;
    commandRate.last = 0;
    receivedRate.last = 0;
    sentRate.last = 0;
    fromPrimaryRate.last = 0;
    toReplicasRate.last = 0;
  }

  /// The mean of the last samples of a counter's growth.
  private static final class Rate {
    private final long[] perSecond = new long[SAMPLES];
    private int next;
    private long last;
    private long lastMillis;

    void sample(long counter, long nowMillis) {
      long millis = nowMillis - lastMillis;
      perSecond[next] = millis > 0 ? (counter - last) * 1000 / millis : 0;
      next = (next + 1) % SAMPLES;
      last = counter;
      lastMillis = nowMillis;
    }

    long perSecond() {
      return Arrays.stream(perSecond).sum() / SAMPLES;
    }
  }
}
