package dev.rediscover.command.traits;

import dev.rediscover.command.AclCategory;
import dev.rediscover.command.Command;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.Handler;
import dev.rediscover.command.ManualPage;
import dev.rediscover.command.RowWriter;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/// Fills in the columns of one row. Each method takes effect in the table at once.
///
/// Thread: the one that sets up the server.
@NullMarked
public final class RowBuilder {
  private final CommandTable table;
  private final CommandTraits columns;
  private final Set<AclCategory> categories = EnumSet.noneOf(AclCategory.class);
  private List<String> tips;
  private CommandTable.Row row;

  /// Extends a row that is in the table already; a subcommand's name has the form `config|get`.
  public RowBuilder(CommandTable table, String name) {
    this.table = table;
    row = table.find(name);
    tips = row.command().tips();
    columns = CommandTraits.forEditing(row.command());
    categories.addAll(row.command().categories());
    arity(row.command().arity());
  }

  /// Sets the Redis version that introduced the command, its time complexity and its summary.
  public RowBuilder doc(String since, String complexity, String summary) {
    return store(row.command().arity(), since, complexity, summary);
  }

  /// Sets the arguments after the name, in the notation of `manual.ArgumentReader`.
  public RowBuilder syntax(String notation) {
    columns.syntax = notation;
    return this;
  }

  /// Adds an entry to the command's history, which lists the oldest change first.
  public RowBuilder changed(String version, String change) {
    columns.history.add(new ManualPage.Change(version, change));
    return this;
  }

  /// Marks the command as deprecated since this version.
  public RowBuilder deprecated(String version, String replacement) {
    columns.deprecation = new ManualPage.Deprecation(version, replacement);
    return this;
  }

  /// Sets the hints for cluster clients.
  public RowBuilder tips(String... hints) {
    tips = List.of(hints);
    return arity(row.command().arity());
  }

  /// Adds ACL categories to those that follow from the group and the flags.
  public RowBuilder also(AclCategory... more) {
    Collections.addAll(categories, more);
    return this;
  }

  /// Removes the ACL category that follows from the group.
  public RowBuilder outsideItsGroup() {
    categories.removeAll(RowWriter.categories(row.command().group()));
    return this;
  }

  /// Adds traits.
  public RowBuilder traits(Trait... traits) {
    Collections.addAll(columns.traits, traits);
    return this;
  }

  /// Sets the keyspace event for a changed key, which is by default the command's name.
  public RowBuilder emits(String event) {
    columns.event = event;
    return this;
  }

  /// Sets the keyspace event for a deleted key, which is by default `del`.
  public RowBuilder emitsOnDelete(String event) {
    columns.deleteEvent = event;
    return this;
  }

  /// Lets the keyspace event depend on the arguments.
  public RowBuilder emitsBy(EventRule rule) {
    columns.eventRule = rule;
    return this;
  }

  /// Sets the class of the keyspace events. A type's descriptor does this for all its commands.
  public RowBuilder eventClass(EventClass eventClass) {
    columns.eventClass = eventClass;
    return this;
  }

  /// Sets the memory cost model, which by default follows from the `denyoom` flag.
  public RowBuilder costs(CostModel model) {
    columns.cost = model;
    return this;
  }

  /// Replaces the arity.
  public RowBuilder arity(int arity) {
    Command old = row.command();
    return store(arity, old.since(), old.complexity(), old.summary());
  }

  /// Replaces the handler with one that wraps it.
  public RowBuilder wrap(UnaryOperator<Handler> wrapper) {
    return store(row.command(), wrapper.apply(row.handler()));
  }

  private RowBuilder store(int arity, String since, String complexity, String summary) {
    Command old = row.command();
    // formatter:off
    return store(
        new Command(old.name(), arity, columns.keys(), old.flags(), old.group(), since, complexity,
                    summary, tips, Collections.unmodifiableSet(categories)),
        row.handler());
    // formatter:on
  }

  private RowBuilder store(Command command, Handler handler) {
    row = new CommandTable.Row(command, handler, row.subcommands());
    RowWriter.put(table, row);
    return this;
  }
}
