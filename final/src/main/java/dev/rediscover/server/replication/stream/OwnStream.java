package dev.rediscover.server.replication.stream;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.WriteLog;
import dev.rediscover.replication.WriteStream;
import java.util.function.BooleanSupplier;

/// The stream of writes, as long as this node makes it. A replica passes its primary's on, byte by byte, and
/// what its own clients write stays here.
///
/// Thread: engine.
///
/// @param leads whether this node is a primary
public record OwnStream(WriteStream stream, BooleanSupplier leads) implements WriteLog {
  @Override
  public boolean isOn() {
    return stream.isOn() && leads.getAsBoolean();
  }

  @Override
  public void append(int database, Slice resp) {
    stream.append(database, resp);
  }
}
