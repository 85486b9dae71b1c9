package dev.rediscover.config;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Writes settings back into the file that [ConfigFile] read them from: CONFIG REWRITE.
///
/// Comments, empty lines and the order stay. A line whose setting has another value now is replaced;
/// settings that the file does not name and that are not as they began are added at its end.
///
/// Included files are never changed. The new text is parsed before it is written, and whatever an
/// included file would override is repeated at the end.
public final class ConfigRewrite {
  private static final String MARK = RedisConfReader.GENERATED_MARK;

  private final Config config;
  private final ConfigFormat form;
  private final List<String> lines = new ArrayList<>();
  private final Set<Setting<?>> written = new HashSet<>();

  /// Empty once they are written.
  private List<String> users;

  /// The plugins to put in place of the first `loadmodule` line. Empty once they are written.
  private List<ModuleDirective> modules = List.of();

  private ConfigRewrite(Config config, List<String> users, ConfigFormat form) {
    this.config = config;
    this.users = users;
    this.form = form;
  }

  /// Writes the settings into the file: all of it or, on an error, nothing.
  ///
  /// @param users for each its name and its rules
  public static void write(Path file, Config config, List<String> users) throws IOException {
    byte[] old = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
    ConfigFormat form = ConfigFormat.of(file, old);
    // As bytes: whatever a comment is written in, it stays.
    List<String> before = ConfigText.lines(old);

    ConfigRewrite withoutUsers = new ConfigRewrite(config, List.of(), form);
    withoutUsers.replace(before);
    List<String> included = withoutUsers.parse(file).users().stream().map(List::getFirst).toList();

    List<String> own =
        users.stream().filter(user -> !included.contains(user.split(" ", 2)[0])).toList();
    ConfigRewrite rewrite = new ConfigRewrite(config, own, form);
    List<ModuleDirective> includedModules =
        ModuleDirective.resolve(withoutUsers.parse(file).modules(), config::locate);
    // A directive overrides an included one only if it comes after it.
    rewrite.modules = includedModules.isEmpty() ? config.modules() : List.of();
    rewrite.replace(before);
    rewrite.add();
    rewrite.addModules(file, includedModules);
    rewrite.overrideUsers(file, included);
    rewrite.overrideSettings(rewrite.parse(file));
    WholeFile.write(file, rewrite.bytes());
  }

  private byte[] bytes() {
    return (String.join("\n", lines) + "\n").getBytes(StandardCharsets.ISO_8859_1);
  }

  /// The configuration that a restart would get from the lines so far.
  private Config parse(Path file) throws IOException {
    Config restarted = new Config();
    try {
      ConfigFile.read(file.toString(), form, bytes(), restarted);
    } catch (IllegalArgumentException invalid) {
      throw refusal(file, "the rewritten file would not load: " + invalid.getMessage());
    }
    return restarted;
  }

  private static IOException refusal(Path file, String reason) {
    return new FileSystemException(file.toString(), null, reason);
  }

  /// Redeclares the users of included files that have changed since startup.
  private void overrideUsers(Path file, List<String> included) throws IOException {
    DeclaredUsers declared = config.declaredUsers();
    for (String name : included) {
      if (declared.isDeleted(name)) {
        throw refusal(
            file, "the deleted user '" + name + "' must first be removed from the included file");
      } else if (!declared.isAsIncluded(name)) {
        declared.currentRules(name).ifPresent(rules -> append(form.users(List.of(rules))));
      }
    }
  }

  /// Appends the loaded plugins that neither the lines so far nor the included files declare.
  private void addModules(Path file, List<ModuleDirective> included) throws IOException {
    for (ModuleDirective module : included) {
      if (config.modules().stream().noneMatch(loaded -> loaded.path().equals(module.path()))) {
        throw refusal(
            file,
            "the unloaded plugin "
                + module.path()
                + " must first be removed from the included file");
      }
    }
    if (!included.isEmpty()) {
      modules = config.modules().stream().filter(module -> !included.contains(module)).toList();
    }
    if (!modules.isEmpty()) {
      append(takeModuleLines());
    }
  }

  private List<String> takeModuleLines() {
    List<List<String>> words = modules.stream().map(ModuleDirective::words).toList();
    modules = List.of();
    return words.isEmpty() ? List.of() : form.directives(ModuleDirective.NAME, words);
  }

  /// Moves to the end each setting that a restart would otherwise take from an included file.
  private void overrideSettings(Config restarted) {
    for (Setting<?> setting : new LinkedHashSet<>(config.byName().values())) {
      boolean isSame = restarted.find(setting.name()).text().equals(setting.text());
      boolean isFromMap =
          setting == config.replication.replicaof && config.cluster.clusterEnabled.get();
      if (isSame || isFromMap || form == ConfigFormat.YAML) {
        continue;
      }
      lines.removeIf(
          line -> form.nameIn(line) != null && config.find(form.nameIn(line)) == setting);
      if (setting == config.snapshots.save && !setting.text().isEmpty()) {
        // Save points accumulate, so those of the included files are cleared first.
        append(List.of("save \"\""));
      }
      append(List.of(isLeftOut(setting) ? "replicaof no one" : form.line(setting.name(), setting)));
    }
  }

  private void append(List<String> generated) {
    if (!lines.contains(MARK)) {
      lines.add(MARK);
    }
    lines.addAll(generated);
  }

  private void replace(List<String> before) {
    boolean dropped = false;
    for (String line : before) {
      String name = form.nameIn(line);
      if (RedisConfReader.USER.equalsIgnoreCase(name)) {
        dropped = true;
        addUsers();
        continue;
      }
      if (ModuleDirective.NAME.equalsIgnoreCase(name)) {
        dropped = true;
        lines.addAll(takeModuleLines());
        continue;
      }
      Setting<?> setting = name == null ? null : config.find(name);
      if (setting != null) {
        dropped = true;
        if (written.add(setting) && !isLeftOut(setting)) {
          lines.add(form.line(name, setting));
        }
      } else if (line.isBlank() || line.startsWith("#")) {
        // The value that is dropped may go on behind it.
        lines.add(line);
      } else if (!dropped || !form.goesOn(line)) {
        dropped = false;
        lines.add(line);
      }
    }
  }

  /// There is no line that says "follows nobody"; and a node of a cluster, which knows from its map whom it follows,
  /// would not start with any.
  private boolean isLeftOut(Setting<?> setting) {
    return setting == config.replication.replicaof
        && (setting.text().isEmpty() || config.cluster.clusterEnabled.get());
  }

  private void addUsers() {
    if (!users.isEmpty()) {
      lines.addAll(form.users(users));
      users = List.of();
    }
  }

  private void add() {
    if (!users.isEmpty()) {
      append(form.users(users));
    }
    for (Setting<?> setting : config.byName().values()) {
      if (!setting.isDefault() && !isLeftOut(setting) && written.add(setting)) {
        append(List.of(form.line(setting.name(), setting)));
      }
    }
  }
}
