package dev.rediscover.server.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.process.Environment;
import dev.rediscover.server.testing.CapturedLog;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A busy script polls the sockets again. That must not overwrite epoll's report of a wake-up,
/// because Netty would wait a second for that report and run no timer or task meanwhile.
@Timeout(60)
final class NestedPollTest {
  private final EngineEventLoop loop = new EngineEventLoop(Environment.REAL, 1);
  private final AtomicReference<Runnable> beforeWait = new AtomicReference<>();
  private final AtomicReference<Runnable> onRead = new AtomicReference<>();

  @Test
  void wakeUp_reportedBehindTheScriptsSocket_isNotLost() throws Exception {
    assumeTrue(Transport.best() == Transport.EPOLL);
    loop.wrapTransport(this::withBeforeWait);
    var listeners =
        new Listeners(new ServerBootstrap().group(loop.netty()).childHandler(new Echo()));
    loop.runAndWait(() -> listeners.listen("127.0.0.1", 0));
    try (var warnings = new CapturedLog("io.netty");
        Wire script = Wire.to(listeners.port());
        Wire second = Wire.to(listeners.port());
        Wire third = Wire.to(listeners.port())) {
      List.of(script, second, third).forEach(wire -> wire.send("x").read(1));
      var timer = new CompletableFuture<Boolean>();
      onRead.set(() -> {
        second.send("x");
        third.send("x");
        loop.pollSockets();
        // Far enough ahead that the loop has to wait for it.
        loop.netty().schedule(() -> timer.complete(true), 50, TimeUnit.MILLISECONDS);
      });

      loop.runAndWait(() ->
          beforeWait.set(() -> {
            script.send("x");
            CompletableFuture.runAsync(() -> loop.netty().execute(() -> {})).join();
          }));

      assertThat(timer.get()).isTrue();
      assertThat(warnings.events()).isEmpty();
    } finally {
      loop.shutDown();
    }
  }

  private IoHandler withBeforeWait(IoHandler epoll) {
    return proxy(
        IoHandler.class,
        (_, method, arguments) ->
            method.getName().equals("run")
                ? epoll.run(withBeforeWait((IoHandlerContext) arguments[0]))
                : method.invoke(epoll, arguments));
  }

  /// Epoll asks for the deadline, begins to accept wake-ups, and then asks whether it may block.
  private IoHandlerContext withBeforeWait(IoHandlerContext context) {
    var hasDeadline = new AtomicBoolean();
    return proxy(
        IoHandlerContext.class,
        (_, method, arguments) -> {
          Object answer = method.invoke(context, arguments);
          if (hasDeadline.getAndSet(method.getName().equals("deadlineNanos"))) {
            runIfSet(beforeWait.getAndSet(null));
          }
          return answer;
        });
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private static void runIfSet(@Nullable Runnable work) {
    if (work != null) {
      work.run();
    }
  }

  @Sharable
  private final class Echo extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      runIfSet(onRead.getAndSet(null));
      context.writeAndFlush(message);
    }
  }
}
