package dev.rediscover.consensus;

import dev.rediscover.lessons.fixture.Poll;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;

/// Lets another thread run in the middle of the learner's method, whichever lock that method uses.
final class Interleaving {
  private Interleaving() {}

  /// A view of `target` that runs `before` at each call.
  static <T> T intercept(Class<T> type, Object target, Runnable before) {
    InvocationHandler handler =
        (_, method, arguments) -> {
          before.run();
          try {
            return method.invoke(target, arguments);
          } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
          }
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  /// Starts a thread, and returns once it has ended or waits for a lock.
  static void advance(Thread thread) {
    thread.start();
    Poll.soon(
        "another thread ends or waits for a lock",
        () -> thread.getState() != Thread.State.RUNNABLE);
  }
}
