package dev.rediscover.scripting;

import dev.rediscover.command.Session;
import dev.rediscover.command.traits.ReplyLimit;

/// The connection that a script's commands see: in the database of whoever runs the script, until it chooses
/// another one for itself.
///
/// Thread: engine.
public final class ScriptSession implements Session, ReplyLimit {
  private final Session caller;
  private int database;
  private int protocol = 2;

  /// Null before the script's first command.
  private CallReply reply;

  ScriptSession(Session caller) {
    this.caller = caller;
    this.database = caller.database();
  }

  /// Whose script it is.
  public Session caller() {
    return caller;
  }

  @Override
  public long id() {
    return caller.id();
  }

  @Override
  public int database() {
    return database;
  }

  @Override
  public void select(int newDatabase) {
    database = newDatabase;
  }

  @Override
  public int protocol() {
    return protocol;
  }

  @Override
  public void useProtocol(int version) {
    protocol = version;
  }

  @Override
  public String name() {
    return caller.name();
  }

  @Override
  public void rename(String name) {
    caller.rename(name);
  }

  @Override
  public boolean isScript() {
    return true;
  }

  void replyTo(CallReply newReply) {
    reply = newReply;
  }

  @Override
  public boolean isCut(long replyBytes) {
    return reply != null && reply.isLost();
  }

  @Override
  public boolean hasRoomForReply(long bytes) {
    return reply == null || reply.reserve(bytes);
  }

  @Override
  public void closeAfterReply() {
    caller.closeAfterReply();
  }
}
