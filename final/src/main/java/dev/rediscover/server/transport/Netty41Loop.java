package dev.rediscover.server.transport;

import io.netty.channel.DefaultSelectStrategyFactory;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SelectStrategy;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Method;
import java.nio.channels.spi.SelectorProvider;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Creates the engine's event loop on Netty 4.1, which a project that depends on `final` may
/// have. That version has no `IoHandler` for [BeforeSleep] to wrap, but it consults a
/// [SelectStrategy] at the same point of each iteration.
///
/// Thread: any.
@NullMarked
final class Netty41Loop {
  private static final boolean IS_REQUIRED = EventLoop.class.getResource("IoHandler.class") == null;

  private Netty41Loop() {}

  /// Whether the class path has Netty 4.1.
  static boolean isRequired() {
    return IS_REQUIRED;
  }

  @SuppressWarnings("deprecation") // Only in Netty 4.2.
  static PollableLoop create(
      ThreadFactory threads, Runnable beforeSleep, Consumer<Throwable> onFailure) {
    SelectStrategy standard = DefaultSelectStrategyFactory.INSTANCE.newSelectStrategy();
    SelectStrategy strategy =
        (selectNow, hasTasks) -> {
          try {
            beforeSleep.run();
          } catch (RuntimeException | Error fault) {
            onFailure.accept(fault);
            throw fault;
          }
          return standard.calculateStrategy(selectNow, hasTasks);
        };
    // The class's own next() has another return type in Netty 4.2.
    EventLoopGroup group =
        new io.netty.channel.nio.NioEventLoopGroup(
            1, threads, SelectorProvider.provider(), () -> strategy);
    EventLoop loop = group.next();
    return new PollableLoop(
        loop,
        () -> pollSockets(loop),
        _ -> {
          throw new UnsupportedOperationException("Wrapping the transport needs Netty 4.2");
        });
  }

  /// As [BeforeSleep#lookNow()]. Netty 4.1 has no public method for it, and cannot queue events,
  /// so the iteration that the script has interrupted must be able to continue afterwards.
  private static void pollSockets(EventLoop loop) {
    try {
      Class<?> type = loop.getClass();
      Method selectNow = open(type.getDeclaredMethod("selectNow"));
      selectNow.invoke(loop);
      open(type.getDeclaredMethod("processSelectedKeys")).invoke(loop);
      // Without Unsafe it needs a new iterator, and with Unsafe an array without cleared slots.
      boolean usesIterator = open(type.getDeclaredField("selectedKeys")).get(loop) == null;
      open(type.getDeclaredField("needsToSelectAgain")).setBoolean(loop, usesIterator);
      if (!usesIterator) {
        selectNow.invoke(loop);
      }
    } catch (ReflectiveOperationException changed) {
      throw new IllegalStateException("unsupported version of Netty", changed);
    }
  }

  private static <T extends AccessibleObject> T open(T member) {
    member.setAccessible(true);
    return member;
  }
}
