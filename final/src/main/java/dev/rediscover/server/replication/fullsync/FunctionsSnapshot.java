package dev.rediscover.server.replication.fullsync;

import dev.rediscover.bytes.Slice;
import dev.rediscover.persistence.RdbInfo;
import dev.rediscover.persistence.RdbSave;
import dev.rediscover.persistence.ValueFormat;
import dev.rediscover.rdb.DumpPayload;
import java.util.List;

/// A snapshot without keys, for tools that want the functions alone: `redis-cli --functions-rdb`. It's small, so
/// it's made at once.
///
/// Thread: engine.
public final class FunctionsSnapshot {
  private FunctionsSnapshot() {}

  /// @param codes of the libraries
  public static Slice of(List<Slice> codes, RdbInfo info, ValueFormat format) {
    return Slice.of(
        DumpPayload.collect(out -> {
          RdbSave save = new RdbSave(out, format, RdbSave.Uses.NONE);
          save.begin(info);
          DumpPayload.writeLibraries(codes, out);
          save.end();
        }));
  }
}
