package dev.rediscover.tools.cli;

import dev.rediscover.lessons.course.HandoutLayout;
import dev.rediscover.lessons.progress.StateFile;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What every subcommand starts from.
///
/// @param defaults the options that apply unless the command line overrides them
@NullMarked
record Context(Catalog catalog, Map<String, String> defaults) {
  /// `-Dname`, `-Dname=value` or, with spaces in the value, `"-Dname=value"`.
  private static final Pattern OPTION =
      Pattern.compile("(?<!\\S)(?:\"-D([^=\"]+)=([^\"]*)\"|-D([^=\\s]+)(?:=(\\S*))?)");

  /// The context of `./course`, whose defaults are the `-D` options in `.mvn/maven.config`.
  static Context of(Path root) {
    var defaults = new TreeMap<String, String>();
    Path config = root.resolve(".mvn/maven.config");
    String text = StateFile.text(config).replaceAll("(?m)^\\s*#.*", "");
    for (Matcher option = OPTION.matcher(text); option.find(); ) {
      int name = option.group(1) == null ? 3 : 1;
      String value = option.group(name + 1);
      defaults.put(option.group(name), value == null ? "true" : value);
    }

    return new Context(new Catalog(root), defaults);
  }

  /// A modifiable copy of the defaults.
  Map<String, String> options() {
    return new TreeMap<>(defaults);
  }

  /// Refuses a command that needs the source of the reference solutions.
  void requireReference(String command) {
    if (HandoutLayout.lacksSource(catalog.root())) {
      throw new UsageError(
          command + " needs the source of the reference solutions.",
          "It arrives with the class's last release.");
    }
  }

  /// Refuses a command of the instructor or the author in a handout.
  void requireFullCourse(String command) {
    if (catalog.isHandout()) {
      throw new UsageError("This is a class's repository, so " + command + " is not available.");
    }
  }

  /// The repository that the launcher has named.
  static Path root() {
    return Path.of(System.getProperty("course.root", "")).toAbsolutePath().normalize();
  }

  /// Sets an option unless its value is null or empty.
  static void putIfGiven(Map<String, String> options, String name, @Nullable Object value) {
    if (value != null && !value.toString().isEmpty()) {
      options.put(name, value.toString());
    }
  }
}
