package dev.rediscover.embedded.junit;

import java.lang.reflect.AnnotatedElement;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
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
    if (ClassUtils.isPresent(SpringFactories.FACTORY, testClass.getClassLoader())
        && hasAnnotatedMember(testClass)) {
      LoggerFactory.getLogger(SpringCustomizerFactory.class)
          .warn(
              "{} has @WithRediscover only on a method or nested class, so its application context"
                  + " uses the Redis server of the application's configuration. Annotate the class"
                  + " itself to connect the application to an embedded server",
              testClass.getName());
    }
    return null;
  }

  /// Ignores `@NestedTestConfiguration`, because the JUnit extension does too.
  private static @Nullable WithRediscover optionsOf(Class<?> type) {
    WithRediscover own = AnnotatedElementUtils.findMergedAnnotation(type, WithRediscover.class);
    return own == null && ClassUtils.isInnerClass(type) ? optionsOf(type.getEnclosingClass()) : own;
  }

  private static boolean hasAnnotatedMember(Class<?> type) {
    return Arrays.stream(ReflectionUtils.getAllDeclaredMethods(type))
            .anyMatch(SpringCustomizerFactory::isAnnotated)
        || Stream.of(type.getDeclaredClasses())
            .filter(ClassUtils::isInnerClass)
            .anyMatch(inner -> isAnnotated(inner) || hasAnnotatedMember(inner));
  }

  private static boolean isAnnotated(AnnotatedElement element) {
    return AnnotatedElementUtils.hasAnnotation(element, WithRediscover.class);
  }
}
