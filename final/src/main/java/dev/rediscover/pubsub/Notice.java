package dev.rediscover.pubsub;

import dev.rediscover.bytes.Slice;
import dev.rediscover.resp.RespWriter;

/// Tells a client that a subscription has begun or ended. It's a message, not a reply: it comes whether or not the
/// client wants replies.
final class Notice {
  private Notice() {}

  /// @param what [Kind#begun()] or [Kind#ended()]
  /// @param name null if there was none
  /// @param count how many subscriptions the client has now
  static void send(Subscriber to, int protocol, String what, Slice name, int count) {
    RespWriter message = new RespWriter();
    message.protocol(protocol);
    write(message, what, name, count);
    to.deliver(message.bytes());
  }

  /// Appends the notice that [#send] would send.
  static void write(RespWriter message, String what, Slice name, int count) {
    message.push(3);
    message.bulk(what);
    if (name == null) {
      message.nil();
    } else {
      message.bulk(name);
    }
    message.integer(count);
  }
}
