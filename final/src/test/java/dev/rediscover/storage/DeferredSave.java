package dev.rediscover.storage;

import dev.rediscover.config.SavePoints;
import java.util.List;

/// Tells tests in other packages about a scheduled save, which INFO does not report.
public final class DeferredSave {
  private DeferredSave() {}

  public static boolean isPending(RdbSaver saver) {
    return saver.history().isDue(new SavePoints(List.of()));
  }
}
