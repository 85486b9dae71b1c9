package dev.rediscover.lessons.limits;

import java.lang.management.ManagementFactory;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Detects the debug agent, with which a test may stand at a breakpoint for any length of time.
@NullMarked
public final class Debugger {
  private static final boolean IS_ENABLED =
      isEnabledBy(ManagementFactory.getRuntimeMXBean().getInputArguments());

  private Debugger() {}

  public static boolean isEnabled() {
    return IS_ENABLED;
  }

  static boolean isEnabledBy(List<String> jvmOptions) {
    return jvmOptions.stream()
        .anyMatch(option -> option.matches("-(agentlib:|Xrun|agentpath:[^=]*)jdwp.*"));
  }
}
