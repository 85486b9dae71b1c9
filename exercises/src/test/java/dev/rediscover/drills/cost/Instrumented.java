package dev.rediscover.drills.cost;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.Method;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.ReflectionSupport;

/// Runs a test on a copy of the drill's classes that counts its [Operations].
///
/// The test gets a new instance of its class, without injected fields or `@BeforeEach` methods.
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(Instrumented.Reload.class)
public @interface Instrumented {
  /// Calls the test method in a [CountingLoader] instead of its own class loader.
  final class Reload implements InvocationInterceptor {
    @Override
    public void interceptTestMethod(
        Invocation<Void> invocation,
        ReflectiveInvocationContext<Method> call,
        ExtensionContext context)
        throws ReflectiveOperationException {
      invocation.skip();
      Class<?> original = call.getTargetClass();
      Class<?> copy = new CountingLoader(original).loadClass(original.getName());
      Method test = call.getExecutable();
      ReflectionSupport.invokeMethod(
          copy.getDeclaredMethod(test.getName(), test.getParameterTypes()),
          ReflectionSupport.newInstance(copy),
          call.getArguments().toArray());
    }
  }
}
