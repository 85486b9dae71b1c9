package dev.rediscover.tools.cli;

import java.util.Iterator;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/// Shell completion. Picocli creates the lists of values on every run, so they read nothing until
/// they are iterated.
@Command(name = "completion", description = "Print a completion script for bash and zsh.")
@NullMarked
record Completions(Supplier<CommandLine> parser) implements Runnable {
  @Override
  public void run() {
    System.out.print(AutoComplete.bash("course", parser.get()));
  }

  private static Stream<String> weeks(Catalog catalog) {
    return IntStream.rangeClosed(1, catalog.lastWeek()).mapToObj(n -> "week" + n);
  }

  static final class Weeks implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return weeks(new Catalog(Context.root())).iterator();
    }
  }

  static final class Targets implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      var catalog = new Catalog(Context.root());
      Stream<String> ids =
          catalog.modules().stream()
              .flatMap(m ->
                  Stream.concat(
                      catalog.ids(m).stream(), catalog.lesson(m).steps().keySet().stream()));
      Stream<String> modules =
          catalog.modules().stream()
              .filter(module -> module.startsWith(catalog.drills()))
              .map(module -> String.valueOf(module.getFileName()));
      return Stream.concat(Stream.concat(weeks(catalog), modules), ids).iterator();
    }
  }

  static final class LabNames implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Labs.find(Context.root()).keySet().iterator();
    }
  }
}
