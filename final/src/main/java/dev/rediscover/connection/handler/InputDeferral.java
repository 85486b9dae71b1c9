package dev.rediscover.connection.handler;

import dev.rediscover.connection.Client;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.SslHandler;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/// Defers a connection's inbound events until a busy script has ended, and keeps their order.
///
/// The script polls the sockets from inside its caller's handlers, which are not reentrant, so this
/// handler precedes all that parse input, including TLS. Each deferred event becomes a task of the
/// event loop, which runs no task during a script. Netty reports a closed channel in a task too, so
/// that event also comes in order.
///
/// Thread: engine.
@NullMarked
public final class InputDeferral extends ChannelInboundHandlerAdapter {
  private final BooleanSupplier mustWait;
  private final BooleanSupplier endsAtOnce;
  private int deferredEvents;
  private boolean hasPausedReading;

  private InputDeferral(BooleanSupplier mustWait, BooleanSupplier endsAtOnce) {
    this.mustWait = mustWait;
    this.endsAtOnce = endsAtOnce;
  }

  /// Returns the handler for a link to another node, whose input waits during every busy script.
  ///
  /// @param link the link's own handler, or the initializer that adds it behind TLS
  public static ChannelHandler before(BusyScriptHandler busyScripts, ChannelHandler link) {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        channel.pipeline().addLast(new InputDeferral(busyScripts::isBusy, () -> false), link);
      }
    };
  }

  /// Adds the handler to an accepted connection that has no [ClientHandler] yet.
  public static void addTo(ChannelPipeline pipeline, BusyScriptHandler scripts, Client client) {
    var deferral =
        new InputDeferral(() -> scripts.defers(client), () -> scripts.mayEndAtOnce(client));
    ChannelHandlerContext tls = pipeline.context(SslHandler.class);
    if (tls == null) {
      pipeline.addLast(deferral);
    } else {
      pipeline.addBefore(tls.name(), null, deferral);
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (defers()) {
      defer(context, () -> context.fireChannelRead(message));
    } else {
      context.fireChannelRead(message);
    }
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    if (defers()) {
      defer(context, context::fireChannelReadComplete);
    } else {
      context.fireChannelReadComplete();
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (defers() && !(event == ChannelInputShutdownEvent.INSTANCE && endsAtOnce.getAsBoolean())) {
      defer(context, () -> context.fireUserEventTriggered(event));
    } else {
      context.fireUserEventTriggered(event);
    }
  }

  private boolean defers() {
    return deferredEvents > 0 || mustWait.getAsBoolean();
  }

  private void defer(ChannelHandlerContext context, Runnable event) {
    Channel channel = context.channel();
    deferredEvents++;
    hasPausedReading |= channel.config().isAutoRead();
    channel.config().setAutoRead(false);
    context
        .executor()
        .execute(() -> {
          // Before the event, because its handler may pause reading for a reason of its own.
          if (--deferredEvents == 0 && hasPausedReading) {
            hasPausedReading = false;
            channel.config().setAutoRead(true);
          }
          event.run();
        });
  }
}
