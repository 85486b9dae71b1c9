package dev.rediscover.command.traits;

import dev.rediscover.command.Argument;
import dev.rediscover.command.Call;
import dev.rediscover.command.Command;
import dev.rediscover.command.CommandFlag;
import dev.rediscover.command.KeySpec;
import dev.rediscover.command.KeyVisitor;
import dev.rediscover.command.ManualPage;
import dev.rediscover.resp.Words;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The columns that the server adds to a command's row: traits, keyspace events, memory cost and
/// the manual page. Code that treats a command specially asks for a trait and never compares names.
///
/// [Command] is an exercise of week 2 and the server must also run on a learner's version, so it
/// has no field for them, and it is all that a gate receives. So this object is the command's
/// [KeySpec.Finder], the only part of a command that the server implements. Every copy of a command
/// shares its immutable [KeySpec], and reaching the columns takes no lookup.
///
/// Thread: any; [RowBuilder] sets them before the command is used.
@NullMarked
public final class CommandTraits implements KeySpec.Finder {
  private static final CommandTraits DEFAULTS = new CommandTraits("", KeySpec.NONE);

  private final String name;
  private final KeySpec declaredKeys;
  final Set<Trait> traits = EnumSet.noneOf(Trait.class);
  @Nullable String event;
  String deleteEvent = "del";
  EventRule eventRule = EventRule.FIXED;
  @Nullable EventClass eventClass;
  @Nullable CostModel cost;
  String syntax = "";
  final List<ManualPage.Change> history = new ArrayList<>();
  ManualPage.@Nullable Deprecation deprecation;

  private CommandTraits(String name, KeySpec declaredKeys) {
    this.name = name;
    this.declaredKeys = declaredKeys;
  }

  /// Returns the command's columns, or new ones if it has none or reuses another command's keys.
  static CommandTraits forEditing(Command command) {
    CommandTraits found = of(command);
    return found.name.equals(command.name())
        ? found
        : new CommandTraits(command.name(), command.keys());
  }

  /// The declared keys, with this object as their finder.
  KeySpec keys() {
    return new KeySpec(declaredKeys.parts(), this, declaredKeys.onlyKey());
  }

  @Override
  public void find(Words words, KeyVisitor visitor) {
    declaredKeys.forEach(words, visitor);
  }

  private static CommandTraits of(Command command) {
    return command.keys().finder() instanceof CommandTraits columns ? columns : DEFAULTS;
  }

  /// Whether the command has this trait.
  public static boolean has(Command command, Trait trait) {
    return of(command).traits.contains(trait);
  }

  /// Whether the call's command has this trait; false for an unknown command.
  public static boolean has(Call call, Trait trait) {
    return call.command() != null && has(call.command(), trait);
  }

  /// The keyspace event for a changed key under [EventRule#FIXED]; by default the command's name.
  public static String event(Command command) {
    String event = of(command).event;
    return event == null ? command.name().replace('|', '-') : event;
  }

  /// The keyspace event for a key that the command has deleted.
  public static String deleteEvent(Command command) {
    return of(command).deleteEvent;
  }

  /// How the keyspace event for a changed key is chosen.
  public static EventRule eventRule(Command command) {
    return of(command).eventRule;
  }

  /// The event class of the data type that has added the command, or null if none has.
  public static @Nullable EventClass eventClass(Command command) {
    return of(command).eventClass;
  }

  /// The cost model of a write. By default it follows from the `denyoom` flag.
  public static CostModel cost(Command command) {
    CostModel cost = of(command).cost;
    if (cost != null) {
      return cost;
    }
    return command.is(CommandFlag.DENYOOM) ? CostModel.PLAIN : CostModel.REMOVAL;
  }

  /// The command's page for COMMAND DOCS, with its syntax parsed by the given function.
  public static ManualPage page(Command command, Function<String, List<Argument>> parser) {
    CommandTraits it = of(command);
    return new ManualPage(
        parser.apply(it.syntax), it.history, it.deprecation, has(command, Trait.INTERNAL));
  }
}
