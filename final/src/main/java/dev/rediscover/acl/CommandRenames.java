package dev.rediscover.acl;

import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Command;
import dev.rediscover.command.CommandFlag;
import dev.rediscover.command.CommandTable;
import dev.rediscover.resp.Words;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Implements `rename-command` by translating command names where they enter the server.
///
/// The command table keeps the original names. So do ACL rules, the AOF, the replication stream and
/// the Raft log, which therefore stay valid when the renames change or differ between nodes.
///
/// A command must be translated exactly once, because one command may take another's old name.
///
/// Thread: engine.
@NullMarked
public final class CommandRenames {
  /// Commands without keys that the source of a slot migration sends.
  private static final Set<String> MIGRATION = Set.of("select", "multi", "exec", "ping", "cluster");

  /// Administrative commands that nodes put into logs.
  private static final Set<String> LOGGED = Set.of("cluster", "raft", "replconf");

  /// @param name in lower case
  /// @param original the command that the name stands for, or null if it is no longer a command
  private record Alias(Slice name, @Nullable String original) {}

  private final CommandTable table;
  private final List<Alias> aliases = new ArrayList<>();

  public CommandRenames(CommandTable table) {
    this.table = table;
  }

  /// Applies one directive to the names that the earlier ones left.
  ///
  /// @param newName empty to disable the command
  /// @throws IllegalArgumentException with the message of Redis
  public void rename(String name, String newName) {
    String original = original(Slice.of(name));
    if (original == null) {
      throw new IllegalArgumentException("No such command in rename-command");
    }
    put(name, null);
    if (!newName.isEmpty()) {
      if (original(Slice.of(newName)) != null) {
        throw new IllegalArgumentException("Target command name already exists");
      }
      put(newName, original);
    }
  }

  private void put(String name, @Nullable String original) {
    byte[] bytes = Slice.of(name).toBytes();
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = lower(bytes[i]);
    }
    Slice lowerCase = Slice.of(bytes);
    aliases.removeIf(alias -> alias.name.equals(lowerCase));
    aliases.add(new Alias(lowerCase, original));
  }

  /// The original name of the command that clients reach under a name, or null if there is none.
  public @Nullable String original(Slice name) {
    Alias alias = find(name);
    if (alias != null) {
      return alias.original;
    }
    CommandTable.Row row = table.find(name);
    return row == null ? null : row.command().name();
  }

  /// Whether clients cannot reach the command under any name.
  public boolean isDisabled(String command) {
    return find(Slice.of(command)) != null
        && aliases.stream().noneMatch(alias -> command.equals(alias.original));
  }

  /// Translates a command of a client or a script, including the command names in the arguments of
  /// COMMAND and ACL DRYRUN.
  public Words fromClient(Words words) {
    if (aliases.isEmpty()) {
      return words;
    }
    Words command = translate(words, 0, 1);
    if (is(command, "COMMAND", "INFO") || is(command, "COMMAND", "DOCS")) {
      return translate(command, 2, command.count());
    } else if (is(command, "COMMAND", "GETKEYS") || is(command, "COMMAND", "GETKEYSANDFLAGS")) {
      return translate(command, 2, 3);
    }
    return is(command, "ACL", "DRYRUN") ? translate(command, 3, 4) : command;
  }

  /// Restores the name that clients use, so that a command can be forwarded to a node with the same
  /// renames.
  public Words toClient(Words words) {
    for (Alias alias : aliases) {
      if (alias.original != null && matches(Slice.of(alias.original), words.word(0))) {
        Slice[] renamed = new Slice[words.count()];
        Arrays.setAll(renamed, i -> i == 0 ? alias.name : words.word(i));
        return Words.of(renamed);
      }
    }
    return words;
  }

  /// Translates a command from the AOF, the primary or the Raft log. Original names stay valid,
  /// except for administrative commands, which no log contains. New names are valid too, because
  /// Redis logs a renamed command under its new name.
  public Words fromLog(Words words) {
    if (aliases.isEmpty()) {
      return words;
    }
    return fromNode(
        words,
        command -> command.isWrite() || !command.is(CommandFlag.ADMIN) || isOneOf(LOGGED, command));
  }

  /// Translates a command from the source of a slot migration. Original names stay valid only for
  /// the commands that a migration needs.
  public Words fromMigration(Words words) {
    if (aliases.isEmpty()) {
      return words;
    }
    return fromNode(
        words,
        command -> (command.isWrite() && !command.keys().isNone()) || isOneOf(MIGRATION, command));
  }

  private Words fromNode(Words words, Predicate<Command> keepsOriginalName) {
    if (find(words.word(0)) == null) {
      return words;
    }
    CommandTable.Row row = table.find(words.word(0));
    if (row != null && row.subcommands() != null && words.count() > 1) {
      row = row.subcommands().find(words.word(1));
    }
    return row != null && keepsOriginalName.test(row.command()) ? words : translate(words, 0, 1);
  }

  private static boolean isOneOf(Set<String> names, Command command) {
    return names.contains(command.name().split("\\|", 2)[0]);
  }

  private static boolean is(Words words, String command, String subcommand) {
    return words.count() > 2
        && words.word(0).equalsIgnoreCase(command)
        && words.word(1).equalsIgnoreCase(subcommand);
  }

  /// Returns the same object unless one of the words from `start` until `end` has to change.
  private Words translate(Words words, int start, int end) {
    Slice[] changed = null;
    for (int i = start; i < Math.min(end, words.count()); i++) {
      Slice name = words.word(i);
      Slice translated = i == 0 ? translate(name) : translateFullName(name);
      if (translated != null) {
        if (changed == null) {
          changed = new Slice[words.count()];
          Arrays.setAll(changed, words::word);
        }
        changed[i] = translated;
      }
    }
    return changed == null ? words : Words.of(changed);
  }

  /// A name that is no longer a command gets a NUL appended. The table then rejects it like any
  /// unknown command, and error messages show it as typed, because they stop at a NUL.
  private @Nullable Slice translate(Slice name) {
    Alias alias = find(name);
    if (alias == null) {
      return null;
    }
    return Slice.of(alias.original == null ? name + "\0" : alias.original);
  }

  /// Also handles `container|subcommand`.
  private @Nullable Slice translateFullName(Slice name) {
    String[] parts = name.toString().split("\\|", 2);
    Slice container = translate(Slice.of(parts[0]));
    return container == null || parts.length == 1
        ? container
        : Slice.of(container + "|" + parts[1]);
  }

  /// Runs for every command while any rename is configured, so it allocates nothing.
  private @Nullable Alias find(Slice name) {
    for (int i = 0; i < aliases.size(); i++) {
      if (matches(aliases.get(i).name, name)) {
        return aliases.get(i);
      }
    }
    return null;
  }

  private static boolean matches(Slice lowerCase, Slice name) {
    boolean isSame = lowerCase.length() == name.length();
    for (int i = 0; isSame && i < name.length(); i++) {
      isSame = lowerCase.at(i) == lower(name.at(i));
    }
    return isSame;
  }

  private static byte lower(byte letter) {
    return letter >= 'A' && letter <= 'Z' ? (byte) (letter - 'A' + 'a') : letter;
  }
}
