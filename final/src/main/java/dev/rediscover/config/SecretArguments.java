package dev.rediscover.config;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Keeps secrets out of a process' arguments, which every user of the machine can read. The parent
/// moves each secret to an environment variable, and leaves the variable's name in its place:
/// `--requirepass <REDISCOVER_SECRET_2>`. `hide-secrets.sh` does this for the shell scripts.
///
/// Thread: any.
@NullMarked
public final class SecretArguments {
  private static final String VARIABLE = "REDISCOVER_SECRET_";

  /// A flag may share an argument with its value, as in `--user=app` or `"--user app"`.
  private static final Pattern FLAG = Pattern.compile("--([^= ]*)[= ]?");

  private static final Pattern HIDDEN = Pattern.compile("(--[^= ]+[= ])?<(" + VARIABLE + "\\d+)>");

  /// The flags that may hold a secret although they are not secret settings.
  private static final Set<String> OTHER_FLAGS =
      Set.of(
          RedisConfReader.USER, RedisConfReader.RENAME_COMMAND, ModuleDirective.NAME, "hash-seed");

  private SecretArguments() {}

  /// Appends the arguments to a child's command, with their secrets in its environment.
  public static void addTo(ProcessBuilder child, List<String> arguments) {
    Config config = new Config();
    boolean isSecret = false;
    boolean needsValue = false;
    for (String argument : arguments) {
      String flag = "";
      Matcher start = FLAG.matcher(argument);
      if (needsValue) {
        needsValue = false;
      } else if (start.lookingAt()) {
        flag = start.group();
        isSecret = isSecret(start.group(1), config);
        needsValue = isSecret && argument.equals("--" + start.group(1));
      }
      if (isSecret && !needsValue) {
        String variable = VARIABLE + child.command().size();
        child.environment().put(variable, argument.substring(flag.length()));
        child.command().add(flag + "<" + variable + ">");
      } else {
        child.command().add(argument);
      }
    }
  }

  private static boolean isSecret(String flag, Config config) {
    Setting<?> setting = config.find(flag);
    return OTHER_FLAGS.contains(flag.toLowerCase(Locale.ROOT))
        || (setting != null && setting.isSecret());
  }

  /// The arguments of this process with their secrets put back.
  ///
  /// @throws IllegalArgumentException if a variable is missing
  public static String[] reveal(String[] arguments) {
    return Arrays.stream(arguments).map(SecretArguments::reveal).toArray(String[]::new);
  }

  private static String reveal(String argument) {
    Matcher hidden = HIDDEN.matcher(argument);
    if (!hidden.matches()) {
      return argument;
    }
    String secret = System.getenv(hidden.group(2));
    if (secret == null) {
      throw new IllegalArgumentException(
          argument + " stands for a secret that a launcher has hidden; pass the secret itself");
    }
    return argument.substring(0, hidden.start(2) - 1) + secret;
  }
}
