package dev.rediscover.server;

import dev.rediscover.config.Config;
import dev.rediscover.config.SecretArguments;
import dev.rediscover.connection.FaultLog;
import dev.rediscover.ops.CacheRecorder;
import dev.rediscover.ops.Logging;
import dev.rediscover.ops.ProcessLocale;
import dev.rediscover.ops.StructuredLog;
import dev.rediscover.server.persistence.SharedDataDirectory;
import dev.rediscover.server.process.CommandLineFlags;
import dev.rediscover.server.process.Daemon;
import dev.rediscover.server.process.DescriptorLimit;
import dev.rediscover.server.process.PidFile;
import dev.rediscover.server.process.Preloader;
import dev.rediscover.server.process.ProcessExit;
import dev.rediscover.server.process.SystemdNotifier;
import dev.rediscover.server.transport.HostNames;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Starts the server: see `./serve --help`.
public final class Main {
  private static final int CANNOT_START = 1;
  private static final int BAD_USAGE = 2;

  private Main() {}

  /// @param arguments a file of settings, and flags: see [CommandLineFlags]
  public static void main(String[] arguments) {
    ProcessLocale.install();
    Preloader.start();
    Config config = new Config();
    Logging.install();
    StructuredLog.install(config);
    try {
      String[] words = SecretArguments.reveal(arguments);
      ProcessLocale.requireDecoded(words);
      PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
      if (!CommandLineFlags.apply(words, config, System.in, out)) {
        return;
      }
      Daemon.launch(config, Main.class.getName(), words).ifPresent(System::exit);
      Logging.follow(config);
    } catch (IllegalArgumentException wrong) {
      fail(wrong, BAD_USAGE);
    } catch (IOException noLog) {
      fail(noLog, CANNOT_START);
    }
    start(config);
  }

  private static void start(Config config) {
    // Not a static field, which would initialize logging before the preloader starts.
    Logger log = LoggerFactory.getLogger(Main.class);
    ProcessExit.install();
    try {
      if (!config.withoutEffect().isEmpty()) {
        log.warn(
            "Ignoring settings that have no effect in Rediscover: {}",
            String.join(", ", config.withoutEffect()));
      }
      ShutdownSignals signals = new ShutdownSignals();
      boolean handlesSignals = signals.install();
      // These two search the class path, so they come last: the preloader is opening the jars.
      HostNames.disableCaches();
      StructuredLog.captureJavaLogging();
      if (Boolean.getBoolean(SharedDataDirectory.PROPERTY)) {
        SharedDataDirectory.assignNames(config);
      }
      DescriptorLimit.apply(config);
      Server server = Server.start(config);
      ProcessExit.started(handlesSignals, () -> end(server, config));
      PidFile.write(config);
      server.playgroundControl().start();
      log.info("Ready to accept connections on port {}", server.port());
      SystemdNotifier.ready(config);
      Daemon.reportReady();
      CacheRecorder.start();
      signals.deliverTo(server.shutdownRequests());
    } catch (IOException | IllegalArgumentException cannotStart) {
      log.error(cannotStart.getMessage());
      if (!config.general.logfile.get().isEmpty() || !log.isErrorEnabled()) {
        // Whoever has just typed the command does not see that file.
        fail(cannotStart, CANNOT_START);
      }
      System.exit(CANNOT_START);
    } catch (UnsupportedOperationException learners) {
      String open = FaultLog.openExercise(learners).orElseThrow(() -> learners);
      System.err.println(
          "rediscover: "
              + open
              + ", and the server can't start without it. To run only your finished exercises:"
              + " ./course serve");
      System.exit(CANNOT_START);
    }
  }

  /// Saves and closes the server after SIGTERM, Ctrl-C or SHUTDOWN.
  ///
  /// @return whether everything that had to be saved was saved
  private static boolean end(Server server, Config config) {
    SystemdNotifier.stopping(config);
    server.shutdownRequests().saveAtExit();
    server.close();
    CacheRecorder.stop();
    PidFile.delete();
    return !server.shutdownRequests().hasSaveFailed();
  }

  private static void fail(Exception why, int exitCode) {
    System.err.println("rediscover: " + why.getMessage());
    System.exit(exitCode);
  }
}
