package dev.rediscover.grader.judge;

import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Recognizes the failures that the machine may have caused instead of the submission.
@NullMarked
public final class FaultSymptoms {
  static final String NO_SPACE = "No space left on device";
  private static final String UNREACHED = "the test was not reached";
  static final String UNRESPONSIVE = "the process was unresponsive";

  /// Ends the message of a failure until a second run and the reference solution have confirmed it.
  static final String OVERLOADED = "\nThe machine was overloaded during this test";

  /// A shortage of disk space, memory, threads or files, or an end by SIGKILL or SIGTERM.
  private static final String RESOURCES =
      NO_SPACE
          + "|not enough space on the disk|Disk quota exceeded|Input/output error"
          + "|Too many open files|Cannot allocate memory|insufficient memory|native thread"
          + "|Resource temporarily unavailable|during initialization of VM|with status (137|143)";

  private static final Pattern IN_TEST =
      anyOf(
          RESOURCES,
          UNRESPONSIVE,
          OVERLOADED,
          "Address (already )?in use|EADDRINUSE|BindException|there is no free port",
          "Cannot run program|the process ended while",
          UNREACHED);

  private static final Pattern IN_BUILD =
      anyOf(
          RESOURCES,
          "signal: (killed|terminated|9|15)|Killed signal|\\] Killed",
          // An incomplete toolchain.
          "with status 127|rustup could not choose|linker `\\S+` not found|cannot find GOROOT");

  private static final Pattern OUTDATED =
      anyOf(
          "requires rustc|lock file version|feature `edition\\d+` is required",
          "this version of Cargo is older|go: download go|requires go >=");

  /// A class whose initializer has thrown is missing too, but that is the submission's fault.
  private static final Pattern UNLINKED =
      Pattern.compile(
          "\\b(NoSuchMethod|NoSuchField|BootstrapMethod|AbstractMethod|IncompatibleClassChange"
              + "|IllegalAccess|Instantiation|Verify|NoClassDefFound)Error\\b(?!: Could not init)");

  /// A compiler quotes source lines, whose strings may have any of these words.
  private static final Pattern STRING_LITERAL = Pattern.compile("\"[^\"\\n]*\"|'[^'\\n]*'");

  private FaultSymptoms() {}

  private static Pattern anyOf(String... patterns) {
    return Pattern.compile(String.join("|", patterns), Pattern.CASE_INSENSITIVE);
  }

  /// Whether a test's failure has a symptom. Wrong code can cause each of them too.
  static boolean inTest(String message) {
    return IN_TEST.matcher(message).find();
  }

  /// Whether a test failed because the course's classes do not link against the submission's.
  public static boolean isUnlinked(String message) {
    return linkError(message).isPresent();
  }

  /// Whether a test never started, as when its class mentions a missing one.
  public static boolean isUnreached(String message) {
    return message.equals(UNREACHED);
  }

  /// The part of a test's message that starts with a link error.
  public static Optional<String> linkError(String message) {
    return UNLINKED.matcher(message).results().findFirst().map(at -> message.substring(at.start()));
  }

  /// Whether the output of a failed build has a symptom.
  static boolean inBuild(String output) {
    return IN_BUILD.matcher(withoutStrings(output)).find();
  }

  /// Whether the toolchain refused a build because its files ask for a later version.
  static boolean isOutdated(String output) {
    return OUTDATED.matcher(withoutStrings(output)).find();
  }

  private static String withoutStrings(String output) {
    return STRING_LITERAL.matcher(output).replaceAll("");
  }
}
