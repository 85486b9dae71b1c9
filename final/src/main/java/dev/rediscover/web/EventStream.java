package dev.rediscover.web;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.DefaultHttpContent;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// Those who watch the cluster, and what they see: once a second what it looks like. Nobody looks at the cluster
/// while nobody watches.
///
/// Thread: the port's own.
final class EventStream {
  private static final int VIEWERS_MAX = 32;

  /// A viewer that takes nothing for so many seconds is cut off.
  private static final int MISSED_MAX = 20;

  /// So that what is looked up once a second is always old enough.
  private static final long SPARE_MILLIS = 10;

  private static final class Viewer {
    private Object ring;
    private int missed;
  }

  private final EventLoop loop;
  private final ClusterWatch watch;
  private final Map<Channel, Viewer> viewers = new LinkedHashMap<>();
  private boolean ticks;

  EventStream(EventLoop loop, ClusterWatch watch) {
    this.loop = loop;
    this.watch = watch;
  }

  boolean isFull() {
    return viewers.size() >= VIEWERS_MAX;
  }

  void add(Channel channel) {
    viewers.put(channel, new Viewer());
    channel.closeFuture().addListener(closed -> viewers.remove(channel));
    if (!ticks) {
      ticks = true;
      tick();
    }
  }

  private void tick() {
    if (viewers.isEmpty()) {
      ticks = false;
      return;
    }
    loop.schedule(this::tick, Recent.PERIOD_MILLIS + SPARE_MILLIS, TimeUnit.MILLISECONDS);
    watch.look().thenAcceptAsync(this::show, loop);
  }

  private void show(ClusterView picture) {
    viewers.forEach((channel, viewer) -> {
      if (channel.isWritable()) {
        // The ring is large and seldom another one.
        boolean isKnown = picture.ring().equals(viewer.ring);
        viewer.ring = picture.ring();
        viewer.missed = 0;
        String event = "data: " + (isKnown ? picture.withoutRing() : picture.json()) + "\n\n";
        byte[] bytes = event.getBytes(StandardCharsets.UTF_8);
        channel.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(bytes)));
      } else if (++viewer.missed > MISSED_MAX) {
        channel.close();
      }
    });
  }
}
