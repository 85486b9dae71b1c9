package dev.rediscover.tracking;

import dev.rediscover.bytes.Slice;
import dev.rediscover.pubsub.Subscriber;
import dev.rediscover.resp.RespWriter;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/// A client that keeps what it reads, and the messages to it: `invalidate`, and the keys that have changed.
///
/// In protocol 2 a client can't be told anything among its replies. It redirects the messages to a connection that has
/// subscribed to a channel, which may be its own.
///
/// Thread: engine.
public final class Tracker {
  private static final String CHANNEL = "__redis__:invalidate";

  private final LongFunction<Subscriber> clients;

  /// Null once it wants to be told nothing more.
  private Subscriber client;

  private TrackingOptions options;
  private boolean hasLostRedirect;

  /// Whether CLIENT CACHING was the last command.
  private boolean isExcepted;

  Tracker(Subscriber client, LongFunction<Subscriber> clients) {
    this.client = client;
    this.clients = clients;
  }

  /// What it wants to be told of.
  public TrackingOptions options() {
    return options;
  }

  void options(TrackingOptions wanted) {
    options = wanted;
    client.setTrackingBytes(wanted.prefixBytes());
    hasLostRedirect = false;
  }

  /// Whether the client is gone that is to get the messages.
  public boolean hasLostRedirect() {
    return hasLostRedirect;
  }

  /// Whether the next command, or transaction, is an exception: CLIENT CACHING.
  public boolean isExcepted() {
    return isExcepted;
  }

  /// Says whether it is: see [#isExcepted()].
  public void excepted(boolean yes) {
    isExcepted = yes;
  }

  /// Whether the keys count that it reads now.
  boolean keepsWhatItReads() {
    return !options.broadcasts()
        && !(options.optIn() && !isExcepted)
        && !(options.optOut() && isExcepted);
  }

  /// It's told nothing more. Whoever still has it among a key's readers needn't look for it there.
  void end() {
    client.setTrackingBytes(0);
    client = null;
  }

  /// Whether it's to be told of what somebody has changed.
  ///
  /// @param by null if nobody has
  boolean minds(Tracker by) {
    return client != null && (by != this || !options.noLoop());
  }

  /// Tells it that keys have changed.
  void tell(Collection<Slice> keys) {
    send(message -> {
      message.array(keys.size());
      keys.forEach(message::bulk);
    });
  }

  void tell(Slice key) {
    tell(List.of(key));
  }

  /// Tells it that all keys are gone.
  void tellAllAreGone() {
    send(RespWriter::nil);
  }

  private void send(Consumer<RespWriter> news) {
    if (client == null) {
      return;
    }
    Subscriber receiver = options.redirect() == 0 ? client : clients.apply(options.redirect());
    if (receiver == null) {
      hasLostRedirect = true;
      tellOfLostRedirect();
      return;
    }
    RespWriter message = new RespWriter();
    message.protocol(receiver.protocol());
    if (receiver.protocol() > 2) {
      message.push(2);
      message.bulk("invalidate");
    } else if (options.redirect() != 0 && receiver.subscriptions().areAny()) {
      message.array(3);
      message.bulk("message");
      message.bulk(CHANNEL);
    } else {
      return;
    }
    news.accept(message);
    receiver.deliver(message.bytes());
  }

  private void tellOfLostRedirect() {
    if (client.protocol() > 2) {
      RespWriter message = new RespWriter();
      message.protocol(client.protocol());
      message.push(2);
      message.bulk("tracking-redir-broken");
      message.integer(options.redirect());
      client.deliver(message.bytes());
    }
  }
}
