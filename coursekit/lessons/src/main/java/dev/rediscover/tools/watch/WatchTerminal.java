package dev.rediscover.tools.watch;

import dev.rediscover.lessons.board.ScreenSize;
import dev.rediscover.lessons.io.TerminalText;
import java.io.IOError;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import org.jline.terminal.Attributes;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jline.utils.InfoCmp;
import org.jline.utils.NonBlockingReader;
import org.jline.utils.OSUtils;
import org.jline.utils.Signals;
import org.jspecify.annotations.NullMarked;

/// The terminal of watch mode. It delivers single keys, but unlike raw mode it leaves Ctrl-C and
/// Ctrl-Z to the operating system. JLine restores the terminal on close and on JVM shutdown.
///
/// Thread: any. Each signal handler runs on its own thread.
@NullMarked
public final class WatchTerminal implements AutoCloseable {
  private static final int CTRL_D = 4;
  private static final int INTERRUPTED_STATUS = 130;

  /// A read without a timeout would hold the lock that closing the terminal needs.
  private static final int READ_MILLIS = 200;

  private final Terminal terminal;
  private final PrintWriter writer;
  private final Attributes original;
  private final AtomicBoolean hasResumed = new AtomicBoolean();
  private volatile boolean isSuspended;
  private volatile boolean isEnding;

  WatchTerminal() throws IOException {
    terminal =
        TerminalBuilder.builder()
            .system(true)
            .dumb(true)
            // JLine would replace the JVM's SIGINT handler, which runs the shutdown hooks.
            .nativeSignals(false)
            // The probe for this feature turns off the signal keys and consumes input.
            .graphemeCluster(false)
            .build();
    writer = terminal.writer();
    original = terminal.getAttributes();
  }

  /// Starts to handle keys and signals.
  ///
  /// @param keys receives each key, and -1 for Ctrl-D or the end of the input
  /// @param stopWork ends all child processes before this process exits or is suspended
  void listen(IntConsumer keys, Runnable stopWork) {
    Runnable end =
        () -> {
          isEnding = true;
          stopWork.run();
        };
    Runtime.getRuntime().addShutdownHook(new Thread(end));
    if (OSUtils.IS_WINDOWS) {
      // JLine reads Ctrl-C from the console as a key.
      terminal.handle(Terminal.Signal.INT, _ -> System.exit(INTERRUPTED_STATUS));
    } else {
      Signals.register("CONT", this::resume);
      // Under Maven this process leads no group, and the shell takes the terminal back as soon as
      // Maven stops. A handler would then run too late.
      if (signalOwnGroup("0")) {
        Signals.register("TSTP", () -> suspend(stopWork));
      }
    }
    enterKeyMode();
    NonBlockingReader reader = terminal.reader();
    Thread.ofPlatform().daemon().name("keys").start(() -> readKeys(reader, keys));
  }

  private void enterKeyMode() {
    var mode = new Attributes(original);
    mode.setLocalFlag(Attributes.LocalFlag.ICANON, false);
    mode.setLocalFlag(Attributes.LocalFlag.ECHO, false);
    mode.setLocalFlag(Attributes.LocalFlag.IEXTEN, false);
    // A Ctrl-S that was meant for the editor must not freeze the output.
    mode.setInputFlag(Attributes.InputFlag.IXON, false);
    mode.setControlChar(Attributes.ControlChar.VMIN, 1);
    mode.setControlChar(Attributes.ControlChar.VTIME, 0);
    unlessClosed(() -> terminal.setAttributes(mode));
  }

  private static void readKeys(NonBlockingReader reader, IntConsumer keys) {
    try {
      int key = reader.read(READ_MILLIS);
      // Linux delivers a Ctrl-D that was typed during start-up, in line mode, as a zero byte.
      key = key == 0 ? CTRL_D : key;
      while (key != NonBlockingReader.EOF && key != CTRL_D) {
        if (key != NonBlockingReader.READ_EXPIRED) {
          keys.accept(key);
        }
        key = reader.read(READ_MILLIS);
      }
    } catch (IOException closed) {
      // A closed terminal is the end of the input.
    }
    keys.accept(NonBlockingReader.EOF);
  }

  /// A run cannot be paused, because servers have their own process groups and timeouts keep
  /// running. It is therefore cancelled, and repeated after `fg`.
  private void suspend(Runnable stopWork) {
    synchronized (this) {
      if (isSuspended) {
        return;
      }
      isSuspended = true;
    }
    stopWork.run();
    unlessClosed(() -> terminal.setAttributes(original));
    // Nothing is left to clean up, and a shutdown hook that touched the terminal from the
    // background would stop this process again after `kill %1`.
    Object onTerminate = Signals.registerDefault("TERM");
    Object onStop = Signals.registerDefault("TSTP");
    signalOwnGroup("TSTP");
    // After `bg`, this call stops the process until it is in the foreground.
    enterKeyMode();
    Signals.unregister("TSTP", onStop);
    Signals.unregister("TERM", onTerminate);
    hasResumed.set(true);
    isSuspended = false;
  }

  private void resume() {
    if (!isSuspended) {
      enterKeyMode();
      hasResumed.set(true);
    }
  }

  /// Signals the process group that this process leads, and returns false if there is none. The
  /// sender is in that group, so after SIGTSTP this returns only when the group continues.
  private static boolean signalOwnGroup(String signal) {
    String kill = "kill -s " + signal + " -- -" + ProcessHandle.current().pid();
    try {
      return new ProcessBuilder("/bin/sh", "-c", kill).start().onExit().join().exitValue() == 0;
    } catch (IOException e) {
      return false;
    }
  }

  /// Whether a signal has cancelled the current work, whose results and errors are then void.
  boolean isInterrupted() {
    return isEnding || isSuspended || hasResumed.get();
  }

  /// Returns true once after each suspension.
  boolean takeResume() {
    return !isEnding && !isSuspended && hasResumed.getAndSet(false);
  }

  /// The current size, which changes when the learner resizes the window.
  ScreenSize size() {
    try {
      Size size = terminal.getSize();
      return ScreenSize.of(size.getColumns(), size.getRows());
    } catch (IllegalStateException | IOError closed) {
      return ScreenSize.DEFAULT;
    }
  }

  void clear() {
    unlessClosed(() -> {
      if (!terminal.puts(InfoCmp.Capability.clear_screen)) {
        writer.println();
      }
      writer.flush();
    });
  }

  void println(String line) {
    if (!isInterrupted()) {
      writer.println(TerminalText.printable(line, terminal.outputEncoding()));
      writer.flush();
    }
  }

  /// JLine's shutdown hook or a hangup can close the terminal at any time.
  private static void unlessClosed(Runnable operation) {
    try {
      operation.run();
    } catch (IllegalStateException | IOError closed) {
      // The key reader reports the end of the input.
    }
  }

  @Override
  public void close() throws IOException {
    isEnding = true;
    terminal.close();
  }
}
