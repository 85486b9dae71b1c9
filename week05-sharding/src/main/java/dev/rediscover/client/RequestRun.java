package dev.rediscover.client;

import dev.rediscover.resp.RespValue;
import java.util.Set;
import java.util.random.RandomGenerator;

/// A request on its way through the cluster, as a pure state machine: it is told what has happened, and says what
/// to do next. Whoever has the sockets does it.
///
/// ```
///             ┌───────── a pause is over ─────────┐
///             ▼                                   │
///   Ready ─ Send ─┬─ a reply ─────────────▶ Done  │
///             ▲   ├─ MOVED, ASK ──┐               │
///             └───┼───────────────┘               │
///                 ├─ not now, not sent ───────▶ Pause ─── no time left ──▶ Failed
///                 └─ the reply is lost ─── a read ─┘└──── a write ───────▶ Failed
/// ```
///
/// Thread: any one at a time; together with its [Routes].
/// Invariant: a write whose reply was lost isn't sent again, unless it may run twice.
final class RequestRun {
  /// So many redirects are followed without a pause. Two nodes that point at each other would keep a client busy
  /// forever.
  static final int REDIRECTS_MAX = 5;

  /// Errors that say: not now. The command has not run.
  private static final Set<String> NOT_NOW =
      Set.of("TRYAGAIN", "CLUSTERDOWN", "LOADING", "MASTERDOWN", "READONLY");

  private final RequestTraits request;
  private final Routes routes;
  private final Backoff backoff;
  private final RandomGenerator random;
  private final long deadline;

  /// Who was asked last.
  private NodeAddress asked;

  /// Since the last pause.
  private int redirects;

  /// Pauses until now.
  private int failures;

  /// Whether a write was sent, and nobody knows what became of it.
  private boolean mayHaveRun;

  /// @param deadline when to give up: milliseconds of the clock that tells [#step(long, RequestEvent)] the time
  RequestRun(
      RequestTraits request,
      Routes routes,
      Backoff backoff,
      RandomGenerator random,
      long deadline) {
    this.request = request;
    this.routes = routes;
    this.backoff = backoff;
    this.random = random;
    this.deadline = deadline;
  }

  /// Something has happened.
  ///
  /// @return what to do next
  RequestStep step(long now, RequestEvent event) {
    return switch (event) {
      case RequestEvent.Ready() -> begin(now);
      case RequestEvent.Answered(RespValue reply) ->
          reply instanceof RespValue.Failure(String line)
              ? refused(now, line)
              : new RequestStep.Done(reply);
      case RequestEvent.NotSent(String why) -> again(now, why);
      case RequestEvent.ReplyLost(String why) -> lost(now, why);
      case RequestEvent.Stopped(String why) -> failed(why);
    };
  }

  private RequestStep begin(long now) {
    NodeAddress node = routes.choose(request, now);
    if (node == null) {
      routes.doubt();
      return again(now, "no node is available for the request");
    }
    return send(node, false);
  }

  private RequestStep send(NodeAddress node, boolean asking) {
    asked = node;
    return new RequestStep.Send(node, asking);
  }

  private RequestStep refused(long now, String line) {
    Redirect redirect = Redirect.read(line, asked);
    if (redirect != null) {
      return follow(now, redirect);
    }
    if (NOT_NOW.contains(line.split(" ", 2)[0])) {
      routes.doubt();
      return again(now, asked + " replied: " + line);
    }
    return new RequestStep.Done(new RespValue.Failure(line));
  }

  /// Exercise 6.5: follows a redirect. MOVED updates the slot map through
  /// [Routes#moved(int, NodeAddress)]; ASK does not, and requires ASKING. After [#REDIRECTS_MAX]
  /// redirects since the last backoff, the next one leads to [#again(long, String)] instead.
  RequestStep follow(long now, Redirect redirect) {
    throw new UnsupportedOperationException(
        "exercise 6.5: follow a MOVED or ASK redirect, up to the redirect limit");
  }

  /// Exercise 6.5: schedules a retry after a backoff delay, which grows with each call, and resets
  /// the redirect count. If the delay would not end before the deadline, the request has
  /// [#failed(String)].
  RequestStep again(long now, String why) {
    throw new UnsupportedOperationException(
        "exercise 6.5: back off before a retry, or fail at the deadline");
  }

  /// Exercise 6.5: the request was sent but its reply was lost. It is retried with
  /// [#again(long, String)] if that is safe, and has [#failed(String)] otherwise.
  private RequestStep lost(long now, String why) {
    mayHaveRun |= !request.isRead();
    throw new UnsupportedOperationException(
        "exercise 6.5: retry after a lost reply only if that is safe");
  }

  /// The end without a reply.
  private RequestStep failed(String why) {
    String text = request.name() + " (backoffs: " + failures + "): " + why;
    return new RequestStep.Failed(
        mayHaveRun
            ? new LostReplyException("a reply was lost, so the command may have run: " + text)
            : new UnavailableException("the command has not run: " + text));
  }
}
