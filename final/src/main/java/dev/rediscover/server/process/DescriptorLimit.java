package dev.rediscover.server.process;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.rediscover.config.Config;
import dev.rediscover.config.Setting;
import java.lang.management.ManagementFactory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps `maxclients` so low that clients cannot take the file descriptors that saving needs.
///
/// Thread: the one that sets up the server.
@NullMarked
public final class DescriptorLimit {
  private static final Logger LOG = LoggerFactory.getLogger(DescriptorLimit.class);

  /// For listeners, data files, links to other nodes, and one burst of accepted connections.
  private static final int RESERVED = 48;

  private static final int LINGERING_MAX = 128;

  /// Null on Windows, which has no such limit.
  private static final @Nullable UnixOperatingSystemMXBean SYSTEM =
      ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
              && unix.getMaxFileDescriptorCount() > 0
          ? unix
          : null;

  private DescriptorLimit() {}

  /// Returns how many refused or closed connections of one server may wait for their peers.
  public static int lingeringMax() {
    return SYSTEM == null
        ? LINGERING_MAX
        : Math.clamp(SYSTEM.getMaxFileDescriptorCount() / 16, 1, LINGERING_MAX);
  }

  /// Lowers the setting if necessary, and makes it refuse higher values.
  ///
  /// @throws IllegalArgumentException if no client fits
  public static void apply(Config config) {
    if (SYSTEM == null) {
      return;
    }
    Setting<Long> maxclients = config.clients.maxclients;
    long limit = SYSTEM.getMaxFileDescriptorCount();
    long perShard = (limit - SYSTEM.getOpenFileDescriptorCount()) / config.engineCount();
    long highest = perShard - RESERVED - lingeringMax();
    if (highest < 1) {
      throw new IllegalArgumentException(
          "The process may open only " + limit + " files. Raise the limit with ulimit -n");
    }
    if (maxclients.get() > highest) {
      LOG.warn(
          "Lowered maxclients from {} to {}, because the process may open only {} files."
              + " Raise the limit with ulimit -n",
          maxclients.get(),
          highest,
          limit);
      maxclients.set(Long.toString(highest));
    }
    maxclients.require(
        wanted -> wanted <= highest,
        "The operating system is not able to handle the specified number of clients, try with "
            + highest);
  }
}
