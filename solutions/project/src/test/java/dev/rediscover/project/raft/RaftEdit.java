package dev.rediscover.project.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.lessons.course.SharedRaft;
import dev.rediscover.project.harness.ServerCommand;
import dev.rediscover.tools.source.MemoryCompiler;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An entry of `proof/raft/edits.txt`, compiled into a copy of the reference.
///
/// @param lines the entry's `field: value` lines
record RaftEdit(List<String> lines, Function<RaftEnvironment, ConsensusModule> factory) {
  private static final String PACKAGE = Raft.class.getPackageName();
  private static final Path SOURCES = Path.of("src/main/java", PACKAGE.split("\\."));

  /// The value of a field, or the empty string.
  String get(String field) {
    return values(lines, field).stream().findFirst().orElse("");
  }

  /// Compiles the wanted entries for the Java twin of the Python Raft.
  static List<RaftEdit> compileTwin(Predicate<String> isWanted)
      throws IOException, ReflectiveOperationException {
    Path folder = Path.of("proof/raft/twin");
    var files = List.of(folder.resolve("Raft.java.txt"), folder.resolve("PersistentLog.java.txt"));
    return compile(folder, files, isWanted);
  }

  /// Compiles the entries whose `mistake` field is wanted.
  static List<RaftEdit> compile(Predicate<String> isWanted)
      throws IOException, ReflectiveOperationException {
    var files = new ArrayList<>(SharedRaft.referenceSources(ServerCommand.repository()).values());
    files.add(SOURCES.resolve("Raft.java"));
    return compile(Path.of("proof/raft"), files, isWanted);
  }

  /// Compiles the entries at once, each into its own package.
  private static List<RaftEdit> compile(Path folder, List<Path> files, Predicate<String> isWanted)
      throws IOException, ReflectiveOperationException {
    var entries = new ArrayList<List<String>>();
    var sources = new HashMap<String, String>();
    for (String block : Files.readString(folder.resolve("edits.txt")).split("\\R\\R")) {
      List<String> lines = block.lines().toList();
      if (!block.startsWith("#") && isWanted.test(String.join("", values(lines, "mistake")))) {
        sources.putAll(edited("edit" + entries.size(), files, lines));
        entries.add(lines);
      }
    }
    var compiled = new MemoryCompiler().compile(sources, MemoryCompiler.ownClasspath());
    assertThat(compiled.error()).as("compiler errors").isEmpty();
    ClassLoader loader =
        new ClassLoader(RaftEdit.class.getClassLoader()) {
          @Override
          protected Class<?> findClass(String name) throws ClassNotFoundException {
            byte[] bytes = compiled.classes().get(name);
            return bytes == null
                ? super.findClass(name)
                : defineClass(name, bytes, 0, bytes.length);
          }
        };
    var edits = new ArrayList<RaftEdit>();
    for (List<String> lines : entries) {
      Constructor<?> constructor =
          loader.loadClass("edit" + edits.size() + ".Raft").getConstructor(RaftEnvironment.class);
      edits.add(new RaftEdit(lines, env -> create(constructor, env)));
    }
    return edits;
  }

  private static Map<String, String> edited(String name, List<Path> originals, List<String> lines)
      throws IOException {
    var files = new HashMap<String, String>();
    String header = String.format(Locale.ROOT, "package %s; import %s.*;", name, PACKAGE);
    for (Path file : originals) {
      String text = Files.readString(file).replaceAll("import dev.rediscover.raftnode.*", "");
      String path = name + "/" + file.getFileName().toString().replace(".txt", "");
      files.put(path, text.replaceFirst("package .*", header));
    }
    List<String> finds = values(lines, "find");
    for (int i = 0; i < finds.size(); i++) {
      Pattern find = Pattern.compile(Pattern.quote(finds.get(i)).replace(" ", "\\E\\s+\\Q"));
      String put = Matcher.quoteReplacement(values(lines, "put").get(i));
      assertThat(find.matcher(String.join("", files.values())).results().count())
          .as("%s: matches of %s", lines.getFirst(), finds.get(i))
          .isOne();
      files.replaceAll((_, text) -> find.matcher(text).replaceAll(put));
    }
    return files;
  }

  private static List<String> values(List<String> lines, String field) {
    return lines.stream()
        .filter(line -> line.startsWith(field + ":"))
        .map(line -> line.substring(field.length() + 1).strip())
        .toList();
  }

  private static ConsensusModule create(Constructor<?> constructor, RaftEnvironment env) {
    try {
      return (ConsensusModule) constructor.newInstance(env);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("the edited constructor failed", e);
    }
  }
}
