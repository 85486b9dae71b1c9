package dev.rediscover.server.management;

import dev.rediscover.config.Config;
import dev.rediscover.config.ReleaseVersion;
import dev.rediscover.server.info.InfoLines;
import dev.rediscover.server.info.InfoSection;
import dev.rediscover.server.info.Version;
import dev.rediscover.server.process.SystemdNotifier;
import java.util.Locale;
import java.util.function.LongSupplier;

/// INFO server: which program this is, and on which machine.
///
/// Thread: engine.
///
/// @param transport how sockets are waited for
record ServerSection(
    Config config,
    String runId,
    String transport,
    LongSupplier clock,
    long startMillis,
    Shutdown end)
    implements InfoSection {
  /// As in Redis, 24 bits of a clock that counts seconds.
  private static final long LRU_CLOCK_MAX = (1 << 24) - 1;

  private static final String EXECUTABLE = ProcessHandle.current().info().command().orElse("");
  private static final String SYSTEM = system();
  private static final String JAVA_VERSION = Runtime.version().toString();

  @Override
  public void write(InfoLines lines) {
    program(lines);
    long nowMillis = clock.getAsLong();
    long upSeconds = (nowMillis - startMillis) / 1000;
    lines
        .line("server_time_usec", nowMillis * 1000)
        .line("uptime_in_seconds", upSeconds)
        .line("uptime_in_days", upSeconds / 86_400)
        .line("hz", config.general.hz.get())
        .line("configured_hz", config.general.hz.get())
        .line("lru_clock", lruClock(nowMillis))
        .line("executable", EXECUTABLE)
        .line("config_file", config.file() == null ? "" : config.file())
        .line("io_threads_active", config.network.ioThreads.get() > 1 ? 1 : 0);
    if (end.millisLeft() > 0) {
      lines.line("shutdown_in_milliseconds", end.millisLeft());
    }
    listeners(lines);
    lines.line("server_name", "rediscover").line("java_version", JAVA_VERSION);
    lines.line("rediscover_version", ReleaseVersion.get());
  }

  static long lruClock(long millis) {
    return millis / 1000 & LRU_CLOCK_MAX;
  }

  /// As in Redis, a listener's number identifies its kind.
  private void listeners(InfoLines lines) {
    String binds = String.join(",bind=", config.network.bind.text().split(" "));
    long port = config.network.port.get();
    long tlsPort = config.tls.tlsPort.get();
    if (port != 0) {
      lines.line("listener0", "name=tcp,bind=" + binds + ",port=" + port);
    }
    if (!config.network.unixsocket.text().isEmpty()) {
      lines.line("listener1", "name=unix,bind=" + config.network.unixsocket.text());
    }
    if (tlsPort != 0) {
      lines.line("listener2", "name=tls,bind=" + binds + ",port=" + tlsPort);
    }
  }

  private void program(InfoLines lines) {
    long port = config.network.port.get();
    lines
        .line("redis_version", Version.REDIS)
        .line("redis_git_sha1", "00000000")
        .line("redis_git_dirty", 0)
        .line("redis_build_id", 0)
        .line("redis_mode", config.cluster.clusterEnabled.get() ? "cluster" : "standalone")
        .line("os", SYSTEM)
        .line("arch_bits", 64)
        .line("monotonic_clock", "System.nanoTime")
        .line("multiplexing_api", transport.toLowerCase(Locale.ROOT))
        .line("atomicvar_api", "none")
        .line("gcc_version", "0.0.0")
        .line("process_id", ProcessHandle.current().pid())
        .line("process_supervised", SystemdNotifier.isSupervised(config) ? "systemd" : "no")
        .line("run_id", runId)
        .line("tcp_port", port == 0 ? config.tls.tlsPort.get() : port);
  }

  /// As `uname` tells it, which calls a machine by another name than the JDK does.
  private static String system() {
    String machine = System.getProperty("os.arch");
    return String.join(
        " ",
        System.getProperty("os.name"),
        System.getProperty("os.version"),
        machine.equals("amd64") ? "x86_64" : machine);
  }
}
