package dev.rediscover.web;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A connection of the admin port: one request after the other. What comes before the last one has its reply waits,
/// and nothing more is read meanwhile.
///
/// Thread: the port's own.
final class HttpHandler extends SimpleChannelInboundHandler<FullHttpRequest> {
  /// What a request may take to come, and a reply to be taken.
  static final long PATIENCE_SECONDS = 20;

  private static final Logger LOG = LoggerFactory.getLogger(HttpHandler.class);
  private static final String EVENTS = "/api/events";

  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; font-src 'self';"
          + " connect-src 'self'; manifest-src 'self'; base-uri 'none'; form-action 'none';"
          + " frame-ancestors 'none'";

  private final Routes routes;
  private final Access access;
  private final EventStream events;
  private final Deque<FullHttpRequest> waiting = new ArrayDeque<>();
  private Future<?> deadline;
  private boolean isBusy;

  HttpHandler(Routes routes, Access access, EventStream events) {
    this.routes = routes;
    this.access = access;
    this.events = events;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    startClock(context);
  }

  private void goOn(ChannelHandlerContext context) {
    startClock(context);
    isBusy = false;
    FullHttpRequest next = waiting.poll();
    if (next == null) {
      context.channel().config().setAutoRead(true);
    } else {
      answer(context, next);
      next.release();
    }
  }

  private void startClock(ChannelHandlerContext context) {
    stopClock();
    deadline =
        context.executor().schedule(() -> context.close(), PATIENCE_SECONDS, TimeUnit.SECONDS);
  }

  private void stopClock() {
    if (deadline != null) {
      deadline.cancel(false);
    }
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, FullHttpRequest http) {
    if (isBusy) {
      waiting.add(http.retain());
    } else {
      answer(context, http);
    }
  }

  private void answer(ChannelHandlerContext context, FullHttpRequest http) {
    isBusy = true;
    context.channel().config().setAutoRead(false);
    startClock(context);
    boolean goesOn = HttpUtil.isKeepAlive(http) && http.decoderResult().isSuccess();
    Request request = read(context, http);
    if (request == null) {
      send(context, Reply.text(400, "Malformed HTTP request."), false, false);
      return;
    }
    boolean hasNoBody = request.method().equals("HEAD");
    if (request.method().equals("GET") && request.path().equals(EVENTS)) {
      stream(context, request);
      return;
    }
    routes
        .answer(request, access)
        .exceptionally(HttpHandler::failed)
        .thenAcceptAsync(reply -> send(context, reply, goesOn, hasNoBody), context.executor());
  }

  private static Request read(ChannelHandlerContext context, FullHttpRequest http) {
    if (!http.decoderResult().isSuccess()) {
      return null;
    }
    var here = (InetSocketAddress) context.channel().localAddress();
    var peer = (InetSocketAddress) context.channel().remoteAddress();
    try {
      return Request.of(http, here.getAddress(), peer.getAddress().isLoopbackAddress());
    } catch (IllegalArgumentException damaged) {
      return null;
    }
  }

  private static Reply failed(Throwable bug) {
    LOG.warn("Admin port request failed", bug);
    return Reply.text(500, "Internal error; see the server log.");
  }

  private void send(ChannelHandlerContext context, Reply reply, boolean goesOn, boolean hasNoBody) {
    var body = hasNoBody ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(reply.body());
    var response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(reply.status()), body);
    setHeaders(response, reply.type());
    response.headers().setInt(HttpHeaderNames.CONTENT_LENGTH, reply.body().length);
    if (reply.status() == HttpResponseStatus.UNAUTHORIZED.code()) {
      response.headers().set(HttpHeaderNames.WWW_AUTHENTICATE, "Basic realm=\"Rediscover\"");
    }
    HttpUtil.setKeepAlive(response, goesOn);
    context
        .writeAndFlush(response)
        .addListener(sent -> {
          if (sent.isSuccess() && goesOn) {
            goOn(context);
          } else {
            context.close();
          }
        });
  }

  private static void setHeaders(HttpResponse response, String type) {
    HttpHeaders headers = response.headers();
    headers.set(HttpHeaderNames.CONTENT_TYPE, type);
    headers.set(HttpHeaderNames.CACHE_CONTROL, "no-store");
    headers.set(HttpHeaderNames.CONTENT_SECURITY_POLICY, POLICY);
    headers.set("X-Content-Type-Options", "nosniff");
    headers.set("X-Frame-Options", "DENY");
    headers.set("Referrer-Policy", "no-referrer");
    headers.set("Cross-Origin-Resource-Policy", "same-origin");
    headers.set("Cross-Origin-Opener-Policy", "same-origin");
  }

  /// Server-sent events: a reply without an end.
  private void stream(ChannelHandlerContext context, Request request) {
    Reply refusal = access.refusal(request);
    if (refusal == null && events.isFull()) {
      refusal = Reply.text(503, "Too many event streams are open.");
    }
    if (refusal != null) {
      send(context, refusal, false, false);
      return;
    }
    stopClock();
    var response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
    setHeaders(response, "text/event-stream");
    HttpUtil.setKeepAlive(response, false);
    context.writeAndFlush(response);
    events.add(context.channel());
    // What comes now is the end, or of no use.
    context.pipeline().remove(this);
    context.channel().config().setAutoRead(true);
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    stopClock();
    waiting.forEach(FullHttpRequest::release);
    waiting.clear();
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable failed) {
    context.close();
  }
}
