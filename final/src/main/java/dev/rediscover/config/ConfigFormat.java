package dev.rediscover.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The two forms that a file of settings can have. Its name or its content says which.
enum ConfigFormat {
  /// `maxmemory: 1gb`, in files that end in `.yaml` or `.yml`.
  YAML("(['\"]?)([A-Za-z][A-Za-z0-9_-]*)\\1\\s*:(\\s.*)?") {
    @Override
    boolean goesOn(String line) {
      return line.startsWith(" ") || line.startsWith("\t") || line.startsWith("-");
    }

    @Override
    String line(String name, Setting<?> setting) {
      String text = setting.text();
      return name + ": " + (PLAIN.matcher(text).matches() ? text : quoted(text));
    }

    private static String quoted(String text) {
      return ConfigWords.escaped(text.chars(), "\\u%04x");
    }

    @Override
    List<String> directives(String name, List<List<String>> all) {
      List<String> lines = new ArrayList<>(List.of(name + ":"));
      all.forEach(words -> lines.add("  - " + quoted(ConfigWords.join(words))));
      return lines;
    }
  },

  /// `maxmemory 1gb`, as in `redis.conf`: in all others.
  REDIS("(\\s*)([A-Za-z][A-Za-z0-9_-]*)(\\s.*)?") {
    @Override
    boolean goesOn(String line) {
      return false;
    }

    @Override
    String line(String name, Setting<?> setting) {
      String text = setting.text();
      char least = setting.kind().isOneWord() || !text.matches("\\S+( \\S+)*") ? '!' : ' ';
      boolean isPlain =
          !text.isEmpty()
              && text.chars().allMatch(c -> c >= least && c <= '~' && "\"'\\".indexOf(c) < 0);
      return name + " " + (isPlain ? text : ConfigWords.inQuotes(text));
    }

    @Override
    List<String> directives(String name, List<List<String>> all) {
      return all.stream().map(words -> name + " " + ConfigWords.join(words)).toList();
    }
  };

  /// A value that YAML takes for the text it is, or that [ConfigFile] turns back into it.
  private static final Pattern PLAIN =
      Pattern.compile("(?!(on|off|true|false|null|y|n)$)[a-z][a-z0-9-]*|0|-?[1-9][0-9]{0,17}");

  private final Pattern named;

  ConfigFormat(String named) {
    this.named = Pattern.compile(named, Pattern.DOTALL);
  }

  static ConfigFormat of(Path file, byte[] content) {
    String name = file.getFileName().toString().toLowerCase(Locale.ROOT);
    return name.endsWith(".yaml") || name.endsWith(".yml") ? YAML : ofContent(content);
  }

  /// Decides by the first line that is not a comment. No valid `redis.conf` starts like YAML.
  static ConfigFormat ofContent(byte[] content) {
    String first =
        ConfigText.lines(content).stream()
            .map(String::strip)
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .findFirst()
            .orElse("");
    return first.matches("(---|%YAML|\\{).*") || YAML.nameIn(first) != null ? YAML : REDIS;
  }

  /// The name of the setting that a line sets, or null.
  String nameIn(String line) {
    Matcher matcher = named.matcher(line);
    return matcher.matches() ? matcher.group(2) : null;
  }

  /// Whether a line belongs to the value that began above it.
  abstract boolean goesOn(String line);

  /// The lines that declare users.
  ///
  /// @param users at least one: its name and its rules
  List<String> users(List<String> users) {
    return directives(
        RedisConfReader.USER, users.stream().map(user -> List.of(user.split(" "))).toList());
  }

  /// The lines of a repeatable directive.
  ///
  /// @param all the arguments of each occurrence; at least one
  abstract List<String> directives(String name, List<List<String>> all);

  /// A line that sets a setting to what it is.
  abstract String line(String name, Setting<?> setting);
}
