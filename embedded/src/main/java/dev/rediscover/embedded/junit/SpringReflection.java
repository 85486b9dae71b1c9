package dev.rediscover.embedded.junit;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.PropertyAccessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/// Access by name to Spring Boot, Spring Data Redis and Redisson, each of which may be absent or
/// have any version.
///
/// Thread: any.
@NullMarked
final class SpringReflection {
  private SpringReflection() {}

  /// Whether the bean's class or one of its superclasses has this name.
  static boolean isInstance(Object bean, String className) {
    for (Class<?> type = bean.getClass(); type != null; type = type.getSuperclass()) {
      if (type.getName().equals(className)) {
        return true;
      }
    }
    return false;
  }

  /// Returns null if there is no such field.
  static @Nullable Object field(Object target, String name) {
    return read(new DirectFieldAccessor(target), name);
  }

  /// Returns null if there is no such getter.
  static @Nullable Object property(Object target, String name) {
    return read(new BeanWrapperImpl(target), name);
  }

  private static @Nullable Object read(PropertyAccessor accessor, String name) {
    return accessor.isReadableProperty(name) ? accessor.getPropertyValue(name) : null;
  }

  /// Calls a public method that has no parameters.
  static @Nullable Object call(Object target, String method) {
    return ReflectionUtils.invokeMethod(ClassUtils.getMethod(target.getClass(), method), target);
  }

  /// Adds a primary bean that implements the interface, if the application has that interface.
  static void register(
      DefaultListableBeanFactory beans, String interfaceName, InvocationHandler handler) {
    ClassLoader loader = beans.getBeanClassLoader();
    if (ClassUtils.isPresent(interfaceName, loader)) {
      Class<?> type = ClassUtils.resolveClassName(interfaceName, loader);
      var definition = new RootBeanDefinition(type);
      definition.setInstanceSupplier(() -> proxy(type, handler));
      definition.setPrimary(true);
      beans.registerBeanDefinition(interfaceName, definition);
    }
  }

  /// The handler does not receive the methods of `Object`.
  @SuppressWarnings("ReferenceEquality") // A proxy equals only itself.
  static Object proxy(Class<?> type, InvocationHandler handler) {
    return Proxy.newProxyInstance(
        type.getClassLoader(),
        new Class<?>[] {type},
        (proxy, method, arguments) ->
            switch (method.getName()) {
              case "equals" -> proxy == Objects.requireNonNull(arguments)[0];
              case "hashCode" -> System.identityHashCode(proxy);
              case "toString" -> type.getSimpleName() + " of @WithRediscover";
              default -> handler.invoke(proxy, method, arguments);
            });
  }
}
