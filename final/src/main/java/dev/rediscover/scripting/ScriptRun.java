package dev.rediscover.scripting;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.command.Session;
import dev.rediscover.resp.Words;

/// A script that runs: what it may do, and what it has done.
///
/// Thread: engine.
public final class ScriptRun {
  /// The slot of a script that has used no key yet.
  public static final int NO_SLOT = -1;

  private final String name;
  private final boolean isFunction;
  private final boolean isReadOnly;
  private final ScriptKind kind;
  private final ScriptSession session;
  private final Words command;
  private final long startNanos = System.nanoTime();
  private boolean hasWritten;
  private boolean hasChangedData;
  private boolean hasLostReply;
  private boolean isStopped;
  private int slot = NO_SLOT;

  /// @param name of a function, or the digest of a script
  /// @param onlyReads whether the command that runs it lets it change no key
  ScriptRun(String name, boolean isFunction, ScriptKind kind, boolean onlyReads, Call call) {
    this.name = name;
    this.isFunction = isFunction;
    this.kind = kind;
    this.isReadOnly = onlyReads || kind.has(ScriptFlag.NO_WRITES);
    this.session = new ScriptSession(call.session());
    this.command = call.words();
  }

  public String name() {
    return name;
  }

  /// The command that runs it.
  Words command() {
    return command;
  }

  public boolean isFunction() {
    return isFunction;
  }

  boolean isReadOnly() {
    return isReadOnly;
  }

  boolean needsMemory() {
    return !kind.has(ScriptFlag.ALLOW_OOM);
  }

  /// Whether it may use keys of several slots, if this node has them all.
  boolean mayCrossSlots() {
    return !kind.tellsFlags() || kind.has(ScriptFlag.ALLOW_CROSS_SLOT_KEYS);
  }

  ScriptSession session() {
    return session;
  }

  public Session caller() {
    return session.caller();
  }

  public long millis() {
    return (System.nanoTime() - startNanos) / 1_000_000;
  }

  /// Whether it has tried to change something: then it can't be stopped, nor refused a write.
  public boolean hasWritten() {
    return hasWritten;
  }

  void writes() {
    hasWritten = true;
  }

  /// Notes that one of its commands has changed data. If the reply is lost, the script must stop,
  /// because `pcall` would take the error for a refusal.
  void changed(boolean isReplyLost) {
    hasChangedData = true;
    hasLostReply |= isReplyLost;
    isStopped |= isReplyLost;
  }

  boolean hasChangedData() {
    return hasChangedData;
  }

  boolean hasLostReply() {
    return hasLostReply;
  }

  /// Whether somebody wants it to end.
  boolean isStopped() {
    return isStopped;
  }

  void stop() {
    isStopped = true;
  }

  /// Whether it was given keys: their number stands before them.
  boolean hasKeys() {
    return command.count() > 3 && !command.word(2).toString().equals("0");
  }

  /// The first key that it was given. The others are in the same slot, or it would not run.
  Slice firstKey() {
    return command.word(3);
  }

  /// The slot of the keys so far, or [#NO_SLOT].
  int slot() {
    return slot;
  }

  void slot(int newSlot) {
    slot = newSlot;
  }
}
