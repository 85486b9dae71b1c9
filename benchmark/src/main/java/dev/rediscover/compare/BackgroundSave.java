package dev.rediscover.compare;

import static dev.rediscover.compare.Server.field;

import java.io.IOException;

/// One BGSAVE, from the command to its end.
///
/// @param memoryPercent memory that it took at the most, in percent of the data: what the process grew by,
///     and what was copied for a child process
/// @param forkMillis for how long the process stood still to begin
record BackgroundSave(double millis, double memoryPercent, double forkMillis) {
  private static final int POLL_MILLIS = 10;

  static BackgroundSave run(Server server, Connection connection)
      throws IOException, InterruptedException {
    double before = server.residentBytes();
    double most = before;
    long begun = System.nanoTime();
    connection.call("BGSAVE");
    String info = connection.call("INFO", "persistence").toString();
    while (!field(info, "rdb_bgsave_in_progress").equals("0")) {
      most = Math.max(most, server.residentBytes());
      Thread.sleep(POLL_MILLIS);
      info = connection.call("INFO", "persistence").toString();
    }
    double millis = (System.nanoTime() - begun) / 1e6;
    if (!field(info, "rdb_last_bgsave_status").equals("ok")) {
      throw new CannotCompare("BGSAVE has failed.");
    }
    info = connection.call("INFO").toString();
    double copied = Double.parseDouble(field(info, "rdb_last_cow_size"));
    double data = Double.parseDouble(field(info, "used_memory"));
    return new BackgroundSave(
        millis,
        100 * (most - before + copied) / data,
        Double.parseDouble(field(info, "latest_fork_usec")) / 1000);
  }
}
