package dev.rediscover.embedded.junit;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.springframework.context.ApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/// What [RediscoverExtension] does differently in a Spring test. Other tests never load this class.
///
/// Thread: any.
@NullMarked
final class SpringTests {
  private SpringTests() {}

  /// The server of the test's application context, which is loaded if necessary.
  static SharedServer serverOf(ExtensionContext test) {
    ApplicationContext context = SpringExtension.getApplicationContext(test);
    if (!context.containsBean(SpringCustomizer.SERVER_BEAN)) {
      throw new IllegalStateException(
          "Spring does not see @WithRediscover from "
              + test.getRequiredTestClass().getName()
              + ". Put it on that class, or on the class that declares it");
    }
    return context.getBean(SpringCustomizer.SERVER_BEAN, SharedServer.class);
  }

  /// JUnit fails a parameter that two extensions offer to resolve.
  static boolean resolves(ParameterContext parameter, ExtensionContext test) {
    return new SpringExtension().supportsParameter(parameter, test);
  }

  /// Lettuce reconnects after a reset, but a Jedis pool would hand out its closed connections.
  static void reconnect(ExtensionContext test) {
    var context = SpringExtension.getApplicationContext(test);
    for (Lifecycle bean : context.getBeansOfType(Lifecycle.class, false, false).values()) {
      if (SpringReflection.isInstance(bean, SpringFactories.JEDIS) && bean.isRunning()) {
        bean.stop();
        bean.start();
      }
    }
  }
}
