package dev.rediscover.lessons.course;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Builds the commands that screens print, quoted for bash, zsh, PowerShell and cmd alike.
@NullMarked
public final class CourseCommand {
  /// The launcher on this platform: `./course`, or `.\course` on Windows.
  public static final String PROGRAM = programOn(System.getProperty("os.name", ""));

  private static final Pattern PLAIN_WORD = Pattern.compile("\\w[\\w./#:-]*|-[\\w/=-]*");
  private static final Pattern SPECIAL_IN_DOUBLE_QUOTES = Pattern.compile("[\"$`!]|\\\\(\\\\|$)");
  private static final Pattern PROPERTY =
      Pattern.compile("\"-D([^=]+)=((?:\\\\\"|[^\"])*+)\"|-D([^=\\s]+)=(\\S*)");
  private static final Pattern COURSE_MODULE =
      Pattern.compile(
          "(solutions/)?(?:exercises/)?(week\\d+[\\w-]*|exercises|project|system-design)");

  private CourseCommand() {}

  /// A command line: `of("test", "1.2")` is `./course test 1.2`.
  public static String of(String... arguments) {
    return PROGRAM + joined(Stream.of(arguments));
  }

  /// Translates Maven options: ` -Dseed=7 -Dweek01=mine` becomes ` --seed 7 --layers week01`. The
  /// result is empty or begins with a space, so that it can be appended to a command.
  public static String options(String mavenOptions) {
    return joined(properties(mavenOptions).stream().flatMap(Property::asCourseOption));
  }

  /// The command that reruns one test. Modules outside the course are tested through Maven.
  ///
  /// @param module the module's path from the repository's root
  /// @param exercise the test's exercise, drill or stage, or an empty string
  /// @param test the test as `Class#method`
  /// @param mavenOptions further options, as [dev.rediscover.lessons.Told#flags()] returns them
  public static String replay(String module, String exercise, String test, String mavenOptions) {
    // No way to quote the $ of a nested class works in every shell.
    String pattern = test.replace('$', '*');
    Matcher course = COURSE_MODULE.matcher(module);
    if (!course.matches()) {
      Stream<String> options = properties(mavenOptions).stream().map(Property::asMavenOption);
      return "mvn test -pl "
          + module
          + joined(Stream.concat(Stream.of("-Dtest=" + pattern), options));
    }
    return of("test", exercise.isEmpty() ? course.group(2) : exercise, pattern)
        + (course.group(1) == null ? "" : " --reference")
        + options(mavenOptions);
  }

  /// Quotes an argument if a shell would split or expand it. Text that a shell interprets even in
  /// double quotes gets single quotes, which cmd does not support.
  public static String quoted(String argument) {
    if (PLAIN_WORD.matcher(argument).matches()) {
      return argument;
    }
    return SPECIAL_IN_DOUBLE_QUOTES.matcher(argument).find()
        ? "'" + argument.replace("'", "'\\''") + "'"
        : "\"" + argument + "\"";
  }

  /// Whether a line is a command, which must not be wrapped.
  public static boolean isCommand(String line) {
    return line.startsWith(PROGRAM + " ") || line.startsWith("mvn ");
  }

  static String programOn(String osName) {
    return osName.startsWith("Windows") ? ".\\course" : "./course";
  }

  private static String joined(Stream<String> arguments) {
    return arguments.map(argument -> " " + quoted(argument)).collect(Collectors.joining());
  }

  private static List<Property> properties(String mavenOptions) {
    var found = new ArrayList<Property>();
    for (Matcher option = PROPERTY.matcher(mavenOptions); option.find(); ) {
      found.add(
          option.group(1) == null
              ? new Property(option.group(3), option.group(4))
              : new Property(option.group(1), option.group(2).replace("\\\"", "\"")));
    }
    return found;
  }

  private record Property(String name, String value) {
    String asMavenOption() {
      return "-D" + name + "=" + value;
    }

    Stream<String> asCourseOption() {
      if (name.matches("week\\d+") && value.equals("mine")) {
        return Stream.of("--layers", name);
      }
      return switch (name) {
        case "layers", "seed", "seeds", "from", "timeout", "server", "server.dir" ->
            Stream.of("--" + name.replace('.', '-'), value);
        default -> Stream.of(asMavenOption());
      };
    }
  }
}
