package dev.rediscover.lessons.limits;

import dev.rediscover.lessons.SmallTests;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/// Resolves the time limit of a Jupiter method from `@Timeout` and JUnit's default setting.
@NullMarked
public final class TimeLimits {
  private static final ExtensionContext.Namespace NAMESPACE =
      ExtensionContext.Namespace.create(TimeLimits.class);
  private static final String DEFAULT = "junit.jupiter.execution.timeout.default";
  private static final Pattern DURATION = Pattern.compile("(\\d+) ?(ms|s|m|h|d|)");

  /// With `-Dseeds`, a test gets its limit once for each of this many seeds.
  private static final int SEEDS_PER_LIMIT = 1_000;

  private TimeLimits() {}

  /// Replaces the default limit of one test. An extension calls this before the test starts.
  public static void setDefault(ExtensionContext test, Duration limit) {
    test.getStore(NAMESPACE).put(DEFAULT, limit);
  }

  /// The limit of a method. As in JUnit, a class's annotation covers tests but not fixtures.
  public static Duration of(Method method, ExtensionContext context, boolean isTest) {
    Optional<Timeout> own = AnnotationSupport.findAnnotation(method, Timeout.class);
    for (Optional<ExtensionContext> at = Optional.of(context);
        isTest && own.isEmpty() && at.isPresent();
        at = at.get().getParent()) {
      own = AnnotationSupport.findAnnotation(at.get().getElement(), Timeout.class);
    }
    return own.map(timeout -> Duration.of(timeout.value(), timeout.unit().toChronoUnit()))
        .or(() -> Optional.ofNullable(context.getStore(NAMESPACE).get(DEFAULT, Duration.class)))
        .orElseGet(() -> parse(context.getConfigurationParameter(DEFAULT).orElse("30 s")))
        .multipliedBy(Math.max(1, Math.ceilDiv(Integer.getInteger("seeds", 0), SEEDS_PER_LIMIT)));
  }

  /// Whether a test also has the limit of [SmallTests].
  public static boolean isSmall(Method test) {
    return test.getDeclaringClass().isAnnotationPresent(SmallTests.class)
        && TestKind.of(test) == TestKind.EXAMPLE;
  }

  private static Duration parse(String text) {
    Matcher duration = DURATION.matcher(text.strip().toLowerCase(Locale.ROOT));
    if (!duration.matches()) {
      throw new IllegalArgumentException(DEFAULT + "=" + text + ": expected a value such as 30 s");
    }
    long amount = Long.parseLong(duration.group(1));
    return switch (duration.group(2)) {
      case "ms" -> Duration.ofMillis(amount);
      case "m" -> Duration.ofMinutes(amount);
      case "h" -> Duration.ofHours(amount);
      case "d" -> Duration.ofDays(amount);
      default -> Duration.ofSeconds(amount);
    };
  }
}
