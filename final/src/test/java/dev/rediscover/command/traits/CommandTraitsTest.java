package dev.rediscover.command.traits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.command.Command;
import dev.rediscover.command.CommandGroup;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.KeySpec;
import dev.rediscover.manual.Manual;
import dev.rediscover.server.testing.RunningServer;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The server's columns belong to a command's definition.
class CommandTraitsTest {
  @RegisterExtension static final RunningServer SERVER = new RunningServer();

  private static Command command(String name) {
    return SERVER.node().table.find(name).command();
  }

  @Test
  void everySyntax_parses_andDeclaresTheKeys() {
    var manual = new Manual();
    assertThat(SERVER.node().table.all())
        .flatMap(row -> row.subcommands() == null ? List.of(row) : row.subcommands().all())
        .map(CommandTable.Row::command)
        .allMatch(each -> !manual.page(each).arguments().isEmpty() || each.keys().isNone());
  }

  @Test
  void columns_followTheDefinitionAndNotTheName() {
    var table = new CommandTable();
    var rows = new CommandRows(table, CommandGroup.STRING);
    rows.add("MINE", 1, KeySpec.NONE, (_, _) -> {}).traits(Trait.PUBLISHES).emits("x").tips("tip");
    rows.add("PUBLISH", 1, KeySpec.NONE, (_, _) -> {});
    new RowBuilder(table, "mine").wrap(handler -> handler).arity(2);

    Command copy = table.find("mine").command().with(Set.of());
    assertThat(CommandTraits.has(copy, Trait.PUBLISHES)).isTrue();
    assertThat(CommandTraits.event(copy)).isEqualTo("x");
    assertThat(copy.tips()).containsExactly("tip");
    assertThat(CommandTraits.has(table.find("publish").command(), Trait.PUBLISHES)).isFalse();
  }

  @Test
  void columns_surviveCopiesOfTheCommandsCollections() {
    Command old = command("setex");
    var copy =
        new Command(
            old.name(),
            old.arity(),
            old.keys(),
            Set.copyOf(old.flags()),
            old.group(),
            old.since(),
            old.complexity(),
            old.summary(),
            List.copyOf(old.tips()),
            Set.copyOf(old.categories()));

    assertThat(CommandTraits.event(copy)).isEqualTo("set");
  }

  @Test
  void commandWithAnotherCommandsKeys_hasItsOwnColumns() {
    var table = new CommandTable();
    var rows = new CommandRows(table, CommandGroup.STRING);
    rows.add("FIRST", 2, KeySpec.ONE, (_, _) -> {}).emits("x");
    Command first = table.find("first").command();
    rows.add("SECOND", 2, first.keys(), (_, _) -> {}).traits(Trait.PUBLISHES);
    Command second = table.find("second").command();

    assertThat(CommandTraits.event(second)).isEqualTo("second");
    assertThat(CommandTraits.has(first, Trait.PUBLISHES)).isFalse();
    assertThat(second.keys().onlyKey()).isEqualTo(1);
  }

  @Test
  void subcommands_haveTheTraitsGivenToTheirContainer() {
    assertThat(SERVER.node().table.find("client").subcommands().all())
        .allMatch(row -> CommandTraits.has(row.command(), Trait.KEEPS_CLIENT_CACHING));
    assertThat(CommandTraits.has(command("client"), Trait.KEEPS_CLIENT_CACHING)).isFalse();
  }

  @Test
  void unsetColumns_haveTheDefaults() {
    assertThat(CommandTraits.event(command("xgroup|create"))).isEqualTo("xgroup-create");
    assertThat(CommandTraits.cost(command("lpush"))).isEqualTo(CostModel.PLAIN);
    assertThat(CommandTraits.cost(command("del"))).isEqualTo(CostModel.REMOVAL);
  }
}
