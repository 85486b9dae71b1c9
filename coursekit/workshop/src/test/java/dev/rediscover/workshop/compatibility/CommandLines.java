package dev.rediscover.workshop.compatibility;

import dev.rediscover.config.Config;
import dev.rediscover.config.SettingsHelp;
import dev.rediscover.server.process.CommandLineFlags;
import dev.rediscover.web.NodeClient.Credentials;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;
import picocli.CommandLine;

/// Asks the programs' own parsers which flags they know, without running the programs.
final class CommandLines implements AutoCloseable {
  /// A flag in a usage text, or a word in its first column, such as a section of `./compare`.
  private static final Pattern WORD =
      Pattern.compile("(?m)((?<![\\w-])--?[a-z][a-z0-9-]*|(?<=^  )[a-z]+(?=  ))");

  private static final String PLAYGROUND = "playground.PlaygroundFlags";
  private static final String CREATE_CLUSTER = "playground.CreateCluster";
  private static final String COMPARE = "compare.CompareArguments";
  private static final String LOAD_TESTER = "load.LoadOptions";

  private final URLClassLoader loader;
  private final Config config = new Config();

  CommandLines(Path root) throws IOException {
    URL benchmark = root.resolve("benchmark/target/classes").toUri().toURL();
    loader = new URLClassLoader(new URL[] {benchmark}, getClass().getClassLoader());
  }

  /// The known flags in the usage texts, each after the name of its program: `serve --port`.
  List<String> offered() {
    StringWriter help = new StringWriter();
    SettingsHelp.print(new PrintWriter(help));
    List<String> lines = new ArrayList<>();
    Map.of(
            "serve", help,
            "playground", new CommandLine(type(PLAYGROUND)).getUsageMessage(),
            "create-cluster", field(CREATE_CLUSTER, "USAGE", null),
            "compare", call(COMPARE, "usage"),
            "LoadTester", field(LOAD_TESTER, "USAGE", null))
        .forEach((program, usage) ->
            SourceTree.find(WORD, usage.toString())
                .forEach(flag -> lines.add(program + " " + flag)));
    return lines.stream().filter(this::isKnown).toList();
  }

  /// Whether a program treats a flag differently from one that does not exist.
  ///
  /// @param line a line of [#offered()]
  boolean isKnown(String line) {
    String program = line.substring(0, line.indexOf(' '));
    String flag = line.substring(program.length() + 1);
    String unknown = flag.replaceFirst("[a-z].*", "zzzz");
    return !outcome(program, flag).equals(outcome(program, unknown).replace(unknown, flag));
  }

  private String outcome(String program, String flag) {
    String[] words = {flag};
    try {
      return String.valueOf(
          switch (program) {
            case "serve" ->
                CommandLineFlags.apply(
                    words,
                    config,
                    InputStream.nullInputStream(),
                    new PrintWriter(Writer.nullWriter()));
            case "playground" ->
                field(PLAYGROUND, "forNodes", call(PLAYGROUND, "parse", (Object) words));
            case "create-cluster" ->
                call(CREATE_CLUSTER, "parse", List.of(flag), new Credentials("", "")) != null;
            case "compare" -> call(COMPARE, "parse", List.of(flag)) != null;
            case "LoadTester" -> call(LOAD_TESTER, "parse", (Object) words) != null;
            default -> throw new AssertionError("unknown program: " + program);
          });
    } catch (RuntimeException refusal) {
      return refusal.toString();
    }
  }

  // The parsers are package-private, so these three reach them by reflection.

  private Class<?> type(String name) {
    return ReflectionSupport.tryToLoadClass("dev.rediscover." + name, loader)
        .getOrThrow(IllegalStateException::new);
  }

  private Object call(String type, String method, Object... arguments) {
    var candidates =
        ReflectionSupport.findMethods(
            type(type), each -> each.getName().equals(method), HierarchyTraversalMode.BOTTOM_UP);
    return ReflectionSupport.invokeMethod(candidates.getFirst(), null, arguments);
  }

  private Object field(String type, String name, Object instance) {
    try {
      return ReflectionSupport.tryToReadFieldValue(type(type).getDeclaredField(name), instance)
          .getOrThrow(IllegalStateException::new);
    } catch (NoSuchFieldException moved) {
      throw new IllegalStateException(type + " has no field " + name, moved);
    }
  }

  @Override
  public void close() throws IOException {
    loader.close();
  }
}
