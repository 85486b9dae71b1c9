package dev.rediscover.server.cluster;

import dev.rediscover.bus.BusFormatException;
import dev.rediscover.bus.BusReader;
import dev.rediscover.bus.PingExtension;
import dev.rediscover.bus.PlainPorts;
import dev.rediscover.cluster.BusMessage;
import dev.rediscover.cluster.Link;
import dev.rediscover.resp.RespLimits;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Cuts what another node sends into messages.
///
/// The room for a message grows with the bytes that have come, whatever length it claims. Who has not said
/// anything that makes it known gets no more than a client that has yet to authenticate.
///
/// Thread: engine.
final class BusHandler extends ByteToMessageDecoder {
  /// Hears of a link.
  interface Listener {
    void received(Link link, BusMessage message);

    /// Receives the extensions of the PING, PONG or MEET that was just received.
    void extended(String sender, boolean acceptsExtensions, List<PingExtension> extensions);

    void closed(Link link);
  }

  private static final Logger LOG = LoggerFactory.getLogger(BusHandler.class);

  private final Link link;
  private final PlainPorts plainPorts;
  private final Listener listener;

  BusHandler(Link link, PlainPorts plainPorts, Listener listener) {
    this.link = link;
    this.plainPorts = plainPorts;
    this.listener = listener;
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf begun, List<Object> unused) {
    try {
      while (context.channel().isOpen() && takeOne(begun)) {}
    } catch (BusFormatException malformed) {
      LOG.warn("Closing a cluster bus link: {}", malformed.getMessage());
      context.close();
    }
  }

  /// @return whether there was a whole message
  private boolean takeOne(ByteBuf begun) throws BusFormatException {
    if (begun.readableBytes() < BusReader.HEAD) {
      return false;
    }
    int at = begun.readerIndex();
    int length = BusReader.length(begun.getInt(at), begun.getInt(at + Integer.BYTES), bytesMax());
    if (begun.readableBytes() < length) {
      return false;
    }
    BusMessage message = BusReader.read(begun.nioBuffer(at, length));
    if (message != null) {
      plainPorts.learn(begun.nioBuffer(at, length));
    }
    boolean isHello = message != null && message.body() instanceof BusMessage.Hello;
    ByteBuffer bytes = begun.nioBuffer(at, length);
    boolean accepts = PingExtension.areAcceptedBy(bytes);
    List<PingExtension> extensions = isHello ? PingExtension.readAll(bytes) : List.of();
    begun.skipBytes(length);
    if (message != null) {
      listener.received(link, message);
    }
    if (isHello) {
      listener.extended(message.header().sender(), accepts, extensions);
    }
    return true;
  }

  private int bytesMax() {
    return link.node() == null ? RespLimits.STRANGER_QUERY_BUFFER_MAX_BYTES : RespLimits.ANY_MAX;
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) throws Exception {
    super.channelInactive(context);
    listener.closed(link);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable failed) {
    if (!(failed instanceof IOException)) {
      LOG.warn("Processing a cluster bus message failed", failed);
    }
    context.close();
  }
}
