package dev.rediscover.server.management;

import static dev.rediscover.command.CommandFlag.ADMIN;
import static dev.rediscover.command.CommandFlag.LOADING;
import static dev.rediscover.command.CommandFlag.NOSCRIPT;
import static dev.rediscover.command.CommandFlag.STALE;
import static dev.rediscover.command.KeySpec.NONE;
import static dev.rediscover.types.MapReply.field;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.GlobPattern;
import dev.rediscover.command.Help;
import dev.rediscover.command.traits.CommandRows;
import dev.rediscover.command.traits.Trait;
import dev.rediscover.config.Config;
import dev.rediscover.config.ConfigRewrite;
import dev.rediscover.config.Setting;
import dev.rediscover.config.Setting.Change;
import dev.rediscover.connection.Client;
import dev.rediscover.engine.FailStop;
import dev.rediscover.resp.RespError;
import dev.rediscover.resp.RespWriter;
import dev.rediscover.server.core.AccessControl;
import dev.rediscover.server.core.ServerCore;
import dev.rediscover.server.core.Subsystem;
import dev.rediscover.server.persistence.StorageGate;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// CONFIG: the settings of the running server.
///
/// Thread: engine.
///
/// @param isLoading whether data are loaded: some settings stay as they are then
/// @param resetAllStatistics sets back to 0 what INFO counts
public record ConfigCommands(
    Config config,
    AccessControl access,
    BooleanSupplier isLoading,
    Runnable resetAllStatistics,
    FailStop failStop)
    implements Subsystem {
  private static final Logger LOG = LoggerFactory.getLogger(ConfigCommands.class);

  public ConfigCommands(ServerCore core, Runnable resetAllStatistics) {
    this(
        core.context().config(),
        core.access(),
        core.persistence()::isLoading,
        resetAllStatistics,
        core.context().engine().failStop());
  }

  @Override
  public void addCommands(CommandTable table) {
    CommandRows rows =
        new CommandRows(table, CommandGroup.SERVER)
            .container("CONFIG", "2.0.0", "A container for server configuration commands.");
    // formatter:off
    rows.add("GET", -3, NONE, this::get, ADMIN, NOSCRIPT, LOADING, STALE)
        .doc("2.0.0", "O(N), where N is the number of settings",
             "Returns the values of configuration settings.")
        .syntax("parameter ...").changed("7.0.0", "Accepts multiple patterns.")
        .traits(Trait.SURVIVES_OUT_OF_MEMORY);
    rows.add("HELP", 2, NONE, ConfigCommands::help, LOADING, STALE)
        .doc("5.0.0", "O(1)", "Describes the subcommands.");
    rows.add("RESETSTAT", 2, NONE, this::resetStat, ADMIN, NOSCRIPT, LOADING, STALE)
        .doc("2.0.0", "O(1)", "Resets the statistics reported by INFO.")
        .tips("request_policy:all_nodes", "response_policy:all_succeeded");
    rows.add("REWRITE", 2, NONE, this::rewrite, ADMIN, NOSCRIPT, LOADING, STALE)
        .doc("2.8.0", "O(1)", "Saves the current configuration to the configuration file.")
        .traits(Trait.ADMINISTERS_SERVER)
        .tips("request_policy:all_nodes", "response_policy:all_succeeded");
    rows.add("SET", -4, NONE, this::set, ADMIN, NOSCRIPT, LOADING, STALE)
        .doc("2.0.0", "O(N), where N is the number of settings",
             "Changes configuration settings at run time.")
        .tips("request_policy:all_nodes", "response_policy:all_succeeded")
        .syntax("data={parameter value} ...").changed("7.0.0", "Accepts multiple settings.")
        .traits(Trait.SURVIVES_OUT_OF_MEMORY, Trait.CHANGES_SETTINGS);
    // formatter:on
  }

  /// CONFIG GET pattern ...
  void get(Call call, RespWriter reply) {
    // A setting that is asked for in two spellings comes once, in the first of them.
    Map<String, String> found = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (int i = 2; i < call.count(); i++) {
      String word = call.word(i).toString();
      if (isPattern(word)) {
        collect(GlobPattern.caseless(call.word(i)), found);
      } else if (config.find(word) != null) {
        found.putIfAbsent(word, config.find(word).text());
      }
    }
    reply.map(found.size());
    found.forEach((name, text) -> field(reply, name, text));
  }

  private static boolean isPattern(String word) {
    return word.chars().anyMatch(c -> c == '*' || c == '?' || c == '[');
  }

  private void collect(GlobPattern pattern, Map<String, String> found) {
    config
        .byName()
        .forEach((name, setting) -> {
          if (!setting.isHidden() && pattern.matches(Slice.of(name))) {
            found.putIfAbsent(name, setting.text());
          }
        });
  }

  /// CONFIG SET name value ...: all of them or, if one can't be, none.
  void set(Call call, RespWriter reply) {
    if (call.count() % 2 != 0) {
      throw RespError.syntax();
    }
    Map<String, Wanted> wanted = new LinkedHashMap<>();
    for (int i = 2; i < call.count(); i += 2) {
      String name = call.word(i).toString();
      Setting<?> setting = config.find(name);
      if (setting == null) {
        throw new RespError(
            "ERR Unknown option or number of arguments for CONFIG SET - '" + name + "'");
      }
      checkMayChange(call, setting, name);
      // Its two names may both be there, and the last one wins.
      String key = name.toLowerCase(Locale.ROOT);
      Wanted value = new Wanted(key, setting, call.word(i + 1).toString(), setting.text());
      if (wanted.put(key, value) != null) {
        throw failed(name, "duplicate parameter");
      }
    }
    // Replying may allocate, so it comes first. An error replaces the reply.
    reply.ok();
    apply(List.copyOf(wanted.values()));
  }

  private record Wanted(String name, Setting<?> setting, String text, String before) {}

  private void checkMayChange(Call call, Setting<?> setting, String name) {
    if (setting.change() == Change.AT_START) {
      throw failed(name, "can't set immutable config");
    }
    if (setting.change() == Change.PROTECTED
        && !Client.of(call.session()).passes(config.security.enableProtectedConfigs.get())) {
      throw failed(name, "can't set protected config");
    }
    if (setting.stays(isLoading.getAsBoolean())) {
      throw new RespError(StorageGate.LOADING);
    }
  }

  /// First all have their new values, then these take effect: a certificate is of no use without its key. If one is
  /// wrong, all are as they were.
  ///
  /// A setting that can survive a failed allocation reports it like a wrong value. Any other one may
  /// have taken effect in part, so the server stops.
  private void apply(List<Wanted> wanted) {
    int at = 0;
    int applied = 0;
    try {
      for (; at < wanted.size(); at++) {
        wanted.get(at).setting.change(wanted.get(at).text);
      }
      for (at = 0; at < wanted.size(); at++) {
        applied++;
        wanted.get(at).setting.apply();
      }
    } catch (IllegalArgumentException wrong) {
      restore(wanted, applied);
      throw failed(wanted.get(at).name, wrong.getMessage());
    } catch (OutOfMemoryError full) {
      if (applied == 0) {
        restore(wanted, 0);
      } else {
        failStop.stop(full);
      }
      throw full;
    }
  }

  /// @param applied how many of the settings have begun to take effect
  private void restore(List<Wanted> wanted, int applied) {
    try {
      for (int i = 0; i < wanted.size(); i++) {
        wanted.get(i).setting.change(wanted.get(i).before);
      }
      for (int i = applied - 1; i >= 0; i--) {
        applyAgain(wanted.get(i).setting);
      }
    } catch (OutOfMemoryError full) {
      failStop.stop(full);
      throw full;
    }
  }

  /// What held before may hold no longer: a file that it names is gone.
  private static void applyAgain(Setting<?> setting) {
    try {
      setting.apply();
    } catch (IllegalArgumentException wrong) {
      if (wrong.getCause() instanceof OutOfMemoryError full) {
        throw full;
      }
      LOG.warn("Restored {} but could not apply it again: {}", setting.name(), wrong.getMessage());
    }
  }

  private void resetStat(Call call, RespWriter reply) {
    resetAllStatistics.run();
    reply.ok();
  }

  private void rewrite(Call call, RespWriter reply) {
    if (config.file() == null) {
      throw new RespError("ERR The server is running without a config file");
    }
    try {
      ConfigRewrite.write(config.file(), config, declaredUsers());
    } catch (IOException cannot) {
      LOG.warn("CONFIG REWRITE failed", cannot);
      throw new RespError("ERR Rewriting config file: " + reason(cannot));
    }
    reply.ok();
  }

  /// The `user` directives for CONFIG REWRITE; none if the users are in an ACL file.
  private List<String> declaredUsers() {
    return access.file().isWanted()
        ? List.of()
        : access.users().declarations(config.security.requirepass.get());
  }

  private static String reason(IOException cannot) {
    return cannot instanceof FileSystemException file && file.getReason() != null
        ? file.getReason()
        : "Input/output error";
  }

  private static void help(Call call, RespWriter reply) {
    Help.write(
        reply,
        "CONFIG",
        "GET <pattern> ...",
        "Return the settings whose names match a glob pattern.",
        "RESETSTAT",
        "Reset the statistics reported by INFO.",
        "REWRITE",
        "Save the current configuration to the configuration file.",
        "SET <setting> <value> ...",
        "Change one or more settings atomically.");
  }

  private static RespError failed(String name, String why) {
    return new RespError(
        "ERR CONFIG SET failed (possibly related to argument '" + name + "') - " + why);
  }
}
