package dev.rediscover.embedded.junit;

import java.lang.reflect.AnnotatedElement;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/// Finds [WithRediscover] on a Spring test. Spring loads this class from `spring.factories`, so no
/// other user needs Spring on the class path.
///
/// Thread: any.
@NullMarked
final class SpringCustomizerFactory implements ContextCustomizerFactory {
  @Override
  public @Nullable ContextCustomizer createContextCustomizer(
      Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
    WithRediscover options = optionsOf(testClass);
    if (options != null) {
      return new SpringCustomizer(options);
    }
    return hasAnnotatedMember(testClass, new HashSet<>())
        ? SpringPlacementGuard.of(testClass)
        : null;
  }

  /// Ignores `@NestedTestConfiguration`, because the JUnit extension does too.
  private static @Nullable WithRediscover optionsOf(Class<?> type) {
    WithRediscover own = AnnotatedElementUtils.findMergedAnnotation(type, WithRediscover.class);
    return own == null && ClassUtils.isInnerClass(type) ? optionsOf(type.getEnclosingClass()) : own;
  }

  /// Searches inherited members too.
  ///
  /// @param seen ends the search at an inner class that extends its enclosing class
  private static boolean hasAnnotatedMember(Class<?> type, Set<Class<?>> seen) {
    if (!seen.add(type)) {
      return false;
    }
    return Arrays.stream(ReflectionUtils.getAllDeclaredMethods(type))
            .anyMatch(SpringCustomizerFactory::isAnnotated)
        || Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
            .flatMap(owner -> Stream.of(owner.getDeclaredClasses()))
            .filter(ClassUtils::isInnerClass)
            .anyMatch(inner -> isAnnotated(inner) || hasAnnotatedMember(inner, seen));
  }

  private static boolean isAnnotated(AnnotatedElement element) {
    return AnnotatedElementUtils.hasAnnotation(element, WithRediscover.class);
  }
}
