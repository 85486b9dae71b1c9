package dev.rediscover.server.migration.keys;

import dev.rediscover.bytes.Slice;
import dev.rediscover.replication.CommandBytes;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespValue;
import dev.rediscover.resp.Words;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;

/// The keys of one MIGRATE on their way to another server: what is said there, and what its answers mean.
///
/// ```
///   CONNECTING ──▶ GREETING ──────────────▶ SENDING ─────────────────────▶ OVER
///       ▲          AUTH, SELECT: as far     a RESTORE for each key, and
///       │          as they are needed       its answer, in the same order
///       └──────────────────────────────────────┘
///         once, if the connection ends before any answer: one that was kept may have been dead
/// ```
///
/// A key has arrived when its RESTORE was answered without an error. Of one that was sent and not answered
/// nobody knows, so it stays here, and may be at both ends.
///
/// Thread: engine.
/// Invariant: a key is in at most one of `sent` and `arrived`.
public final class KeyTransfer {
  private static final String UNREACHABLE = "IOERR error or timeout connecting to the client";
  private static final String LOST = "IOERR error or timeout %s to target instance";

  /// Steps of packing before others have their turn.
  private static final int STEPS_MAX = 64;

  private enum State {
    CONNECTING,
    GREETING,
    SENDING,
    OVER
  }

  private final MigrateOptions options;
  private final RestoreCommands restores;
  private final TransferLink link;

  /// Keys whose answers are still to come, in their order.
  private final Queue<Slice> sent = new ArrayDeque<>();

  private final List<Slice> arrived = new ArrayList<>();
  private State state = State.CONNECTING;
  private int greetings;
  private boolean wasAnswered;
  private boolean isSecondTry;
  private String error;

  public KeyTransfer(MigrateOptions options, RestoreCommands restores, TransferLink link) {
    this.options = options;
    this.restores = restores;
    this.link = link;
  }

  /// Begins.
  public void begin() {
    link.connect(false);
  }

  /// There is a connection. It may have been used before, but the other server may want another password by now:
  /// so it's told who we are each time.
  ///
  /// @param database where it works; below 0 if nobody knows
  public void connected(long database) {
    state = State.GREETING;
    greetings = 0;
    MigrateOptions.Target target = options.target();
    if (target.password() != null) {
      greet(
          target.user() == null
              ? new Slice[] {Slice.of("AUTH"), target.password()}
              : new Slice[] {Slice.of("AUTH"), target.user(), target.password()});
    }
    if (database != options.database()) {
      greet(Slice.of("SELECT"), Slice.of(Long.toString(options.database())));
    }
    sendIfGreeted();
  }

  private void greet(Slice... words) {
    greetings++;
    link.send(new CommandBytes().of(Words.of(words)));
  }

  /// No key leaves before the other server has said yes to the greeting: it might land elsewhere.
  private void sendIfGreeted() {
    if (greetings == 0) {
      link.introduced(options.database());
      state = State.SENDING;
      goOn();
    }
  }

  /// Sends more keys, as long as the socket takes them.
  public void goOn() {
    if (state != State.SENDING) {
      return;
    }
    int steps = 0;
    while (restores.areMore() && !link.isFull() && steps++ < STEPS_MAX) {
      Slice whole;
      try {
        whole = restores.pack();
      } catch (RespError pluginFailure) {
        error = pluginFailure.getMessage();
        end(false);
        return;
      }
      if (whole != null) {
        sent.add(whole);
      }
    }
    restores.flush();
    if (restores.areMore() && !link.isFull()) {
      link.goOnSoon();
    }
    endIfAllIsAnswered();
  }

  /// The other server has answered something.
  public void answered(RespValue reply) {
    boolean isError = reply instanceof RespValue.Failure;
    if (reply instanceof RespValue.Failure(String line) && error == null) {
      error = "ERR Target instance replied with error: " + line;
    }
    switch (state) {
      case GREETING -> {
        greetings--;
        if (isError) {
          end(false);
        } else {
          sendIfGreeted();
        }
      }
      case SENDING -> {
        wasAnswered = true;
        Slice key = sent.poll();
        if (key == null) {
          lose();
          return;
        }
        if (!isError) {
          arrived.add(key);
        }
        endIfAllIsAnswered();
      }
      default -> {}
    }
  }

  private void endIfAllIsAnswered() {
    if (state == State.SENDING && sent.isEmpty() && !restores.areMore()) {
      end(true);
    }
  }

  /// The connection has ended, or could not be made.
  ///
  /// @param isUnknown whether nobody knows the name of its host
  public void lost(boolean isUnknown) {
    if (state == State.OVER) {
      return;
    }
    if (isUnknown) {
      giveUp(UNREACHABLE);
    } else if (!isSecondTry && !wasAnswered) {
      isSecondTry = true;
      state = State.CONNECTING;
      sent.clear();
      restores.restart();
      link.connect(true);
    } else {
      lose();
    }
  }

  /// Nothing has happened for as long as the client wants to wait.
  public void timedOut() {
    if (state == State.CONNECTING) {
      giveUp(UNREACHABLE);
    } else if (state != State.OVER) {
      lose();
    }
  }

  private void lose() {
    boolean writes = state == State.CONNECTING || state == State.SENDING && restores.areMore();
    error =
        error == null ? String.format(Locale.ROOT, LOST, writes ? "writing" : "reading") : error;
    end(false);
  }

  /// The keys stay here, all of them.
  public void giveUp(String why) {
    if (state != State.OVER) {
      arrived.clear();
      error = why;
      end(false);
    }
  }

  private void end(boolean isSound) {
    state = State.OVER;
    restores.close();
    link.over(isSound);
  }

  /// What became of the keys, once it is over.
  public TransferResult result() {
    return new TransferResult(options.copies() ? List.of() : List.copyOf(arrived), error);
  }
}
