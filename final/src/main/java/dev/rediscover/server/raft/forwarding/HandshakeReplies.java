package dev.rediscover.server.raft.forwarding;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Consumes the leader's replies to a forwarding handshake, which the client must not see. Then it
/// removes itself from the pipeline, and everything else passes through.
///
/// Thread: engine.
@NullMarked
final class HandshakeReplies extends ByteToMessageDecoder {
  /// The first elements of frames that answer no command.
  private static final Set<String> PUSHES = Set.of("message", "pmessage", "smessage", "invalidate");

  private static final int PUSH_NAME_MAX = 16;

  private final Runnable accepted;
  private final Consumer<String> rejected;
  private int repliesLeft;

  /// Values of the current frame that have not been read yet.
  private long valuesLeft;

  private boolean isFirstElement;
  private boolean isPush;

  /// @param rejected gets the first error reply
  HandshakeReplies(int replies, Runnable accepted, Consumer<String> rejected) {
    this.repliesLeft = replies;
    this.accepted = accepted;
    this.rejected = rejected;
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    int lineBytes = in.bytesBefore((byte) '\n') + 1;
    if (lineBytes == 0) {
      return;
    }
    String line = in.toString(in.readerIndex(), lineBytes - 2, StandardCharsets.UTF_8);
    char type = line.charAt(0);
    if (type == '-') {
      in.skipBytes(in.readableBytes());
      rejected.accept(line.substring(1));
      return;
    }
    int size = "$*>%".indexOf(type) < 0 ? -1 : Integer.parseInt(line.substring(1));
    int bodyBytes = type == '$' && size >= 0 ? size + 2 : 0;
    if (in.readableBytes() - lineBytes < bodyBytes) {
      return;
    }
    in.skipBytes(lineBytes);
    if (isFirstElement && bodyBytes > 0 && size < PUSH_NAME_MAX) {
      isPush = PUSHES.contains(in.toString(in.readerIndex(), size, StandardCharsets.UTF_8));
    }
    in.skipBytes(bodyBytes);
    count(context, type, type == '$' ? 0 : Math.max(0, size));
  }

  private void count(ChannelHandlerContext context, char type, long elements) {
    isFirstElement = valuesLeft == 0 && elements > 0;
    valuesLeft = Math.max(0, valuesLeft - 1) + (type == '%' ? 2 * elements : elements);
    if (valuesLeft > 0) {
      return;
    }
    if (!isPush && --repliesLeft == 0) {
      context.pipeline().remove(this);
      accepted.run();
    }
    isPush = false;
  }
}
