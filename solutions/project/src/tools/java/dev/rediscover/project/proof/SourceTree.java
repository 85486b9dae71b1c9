package dev.rediscover.project.proof;

import dev.rediscover.lessons.course.ModuleSources;
import dev.rediscover.lessons.course.SharedRaft;
import dev.rediscover.project.harness.ServerCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The sources of the reference server, by class name, and edits to them.
///
/// An edit list has one instruction per line, and indented lines continue the previous one:
///
/// - `file: Name` selects a class, and `delete: Name ...` removes classes.
/// - `find: text` followed by `put: text` replaces text that occurs exactly once. Any run of white
///   space matches any other.
/// - `cut: text` removes the statement or member that starts on the one line with this text,
///   together with its comment.
/// - `write:` replaces or creates the whole selected class.
///
/// The imports of the reference's own classes follow the edits.
record SourceTree(Map<String, String> files) {
  static final String PACKAGE = "src/main/java/dev/rediscover/project";

  private static final String RAFT_PACKAGE = "dev.rediscover.project.raft";
  private static final Pattern IMPORT = Pattern.compile("(?m)^import ([\\w.*]+);\n");

  /// One instruction of an edit list.
  record Instruction(String name, String value) {}

  static Path module() {
    return ServerCommand.repository().resolve("solutions/project");
  }

  /// The reference, including the Raft and the host that it shares with the guided track.
  static SourceTree reference() throws IOException {
    var paths = new ArrayList<>(ModuleSources.of(module()).files().values());
    paths.addAll(SharedRaft.givenSources(ServerCommand.repository()).values());
    paths.addAll(SharedRaft.referenceSources(ServerCommand.repository()).values());
    return read(paths);
  }

  /// The sources of this module alone.
  static SourceTree own() throws IOException {
    return read(ModuleSources.of(module()).files().values());
  }

  private static SourceTree read(Collection<Path> paths) throws IOException {
    var files = new TreeMap<String, String>();
    for (Path path : paths) {
      String name = path.getFileName().toString().replace(".java", "");
      if (files.put(name, Files.readString(path).replace("\r\n", "\n")) != null) {
        throw new IllegalStateException("the reference has two classes named " + name);
      }
    }
    return new SourceTree(files);
  }

  /// The reference without the package of week 7.
  static SourceTree server() throws IOException {
    SourceTree tree = own();
    var files = new TreeMap<>(tree.files);
    files.keySet().removeIf(name -> tree.packageOf(name).startsWith(RAFT_PACKAGE));
    return new SourceTree(files);
  }

  private String packageOf(String name) {
    String text = files.get(name);
    return text.substring("package ".length(), text.indexOf(';'));
  }

  /// The file of a class, relative to the root of the sources.
  String pathOf(String name) {
    return packageOf(name).replace('.', '/') + "/" + name + ".java";
  }

  /// The text of each class, by its [#pathOf].
  Map<String, String> byPath() {
    var texts = new TreeMap<String, String>();
    files.forEach((name, text) -> texts.put(pathOf(name), text));
    return texts;
  }

  /// The reference as it stands at the end of a week, derived by undoing the later weeks.
  static SourceTree afterWeek(int week) throws IOException {
    SourceTree tree = server();
    for (List<Instruction> undo : readEntries("weeks.txt", "undo week")) {
      if (Integer.parseInt(undo.getFirst().value()) > week) {
        tree = tree.edited(undo.subList(1, undo.size()));
      }
    }
    return tree;
  }

  /// Reads a file in `proof/`. Each entry starts with the instruction `header`.
  static List<List<Instruction>> readEntries(String file, String header) throws IOException {
    String text = Files.readString(module().resolve("proof").resolve(file)).replace("\r\n", "\n");
    var entries = new ArrayList<List<Instruction>>();
    for (String block : text.split("(?m)^(?=\\S)")) {
      if (!block.startsWith("#")) {
        String[] parts = block.split(":", 2);
        if (parts[0].equals(header)) {
          entries.add(new ArrayList<>());
        }
        entries.getLast().add(new Instruction(parts[0], parts[1].replace("\n  ", "\n").strip()));
      }
    }
    return entries;
  }

  SourceTree edited(List<Instruction> edits) {
    var result = new TreeMap<>(files);
    String file = "";
    String find = "";
    for (Instruction edit : edits) {
      switch (edit.name()) {
        case "file" -> file = edit.value();
        case "delete" -> result.keySet().removeAll(Set.of(edit.value().split("\\s+")));
        case "write" -> result.put(file, edit.value() + "\n");
        case "find" -> find = edit.value();
        case "put" -> result.put(file, replace(file, result.get(file), find, edit.value()));
        case "cut" -> result.put(file, cut(file, result.get(file), edit.value()));
        default -> throw new IllegalArgumentException("unknown instruction " + edit);
      }
    }
    var tree = new SourceTree(Map.copyOf(result));
    result.replaceAll((name, _) -> tree.withImports(name, this));
    return new SourceTree(result);
  }

  private static MatchResult locate(String file, String text, String find) {
    String pattern =
        Stream.of(find.split("\\s+")).map(Pattern::quote).collect(Collectors.joining("\\s+"));
    List<MatchResult> matches = Pattern.compile(pattern).matcher(text).results().toList();
    if (matches.size() != 1) {
      throw new IllegalArgumentException(file + " has " + matches.size() + " matches of: " + find);
    }
    return matches.getFirst();
  }

  private static String replace(String file, String text, String find, String put) {
    MatchResult match = locate(file, text, find);
    int lineStart = text.lastIndexOf('\n', match.start()) + 1;
    String indent = " ".repeat(indentOf(text.substring(lineStart)));
    return text.substring(0, match.start())
        + put.replace("\n", "\n" + indent)
        + text.substring(match.end());
  }

  private static String cut(String file, String text, String find) {
    var lines = new ArrayList<>(text.lines().toList());
    int first =
        (int) text.chars().limit(locate(file, text, find).start()).filter(c -> c == '\n').count();
    int indent = indentOf(lines.get(first));
    int end = first + 1;
    for (int i = end; i < lines.size(); i++) {
      String line = lines.get(i);
      if (!line.isBlank()) {
        if (indentOf(line) < indent
            || (indentOf(line) == indent && !line.strip().startsWith("}"))) {
          break;
        }
        end = i + 1;
      }
    }
    while (lines.get(first - 1).strip().startsWith("//")) {
      first--;
    }
    lines.subList(first, end).clear();
    return (String.join("\n", lines) + "\n")
        .replaceAll("\n{3,}", "\n\n")
        .replaceAll("\n\n( *})", "\n$1");
  }

  private static int indentOf(String line) {
    return line.length() - line.stripLeading().length();
  }

  /// Drops the imports that a class no longer uses, and imports the classes that it now uses.
  private String withImports(String name, SourceTree before) {
    String text = files.get(name);
    List<MatchResult> lines = IMPORT.matcher(text).results().toList();
    String code = text.replaceAll("(?m)^(import | *//).*\n", "");
    Set<String> words = Set.copyOf(List.of(code.split("\\W+")));
    var imports = new TreeSet<String>();
    for (MatchResult line : lines) {
      List<String> parts = List.of(line.group(1).split("\\."));
      boolean isDeleted =
          parts.stream()
              .anyMatch(part -> before.files.containsKey(part) && !files.containsKey(part));
      boolean isUsed =
          parts.getLast().equals("*")
              || words.contains(parts.getLast())
              || text.contains("[" + parts.getLast() + "]");
      if (isUsed && !isDeleted) {
        imports.add(line.group(1));
      }
    }
    Set<String> known = Set.copyOf(List.of(before.files.getOrDefault(name, "").split("\\W+")));
    for (String other : files.keySet()) {
      boolean isNew = words.contains(other) && !known.contains(other);
      if (isNew && !packageOf(other).equals(packageOf(name))) {
        imports.add(packageOf(other) + "." + other);
      }
    }
    return lines.isEmpty()
        ? text
        : text.substring(0, lines.getFirst().start())
            + imports.stream().map(type -> "import " + type + ";\n").collect(Collectors.joining())
            + text.substring(lines.getLast().end());
  }

  /// The classes that differ from those of another tree.
  SourceTree changedSince(SourceTree base) {
    var changed = new TreeMap<>(files);
    changed.entrySet().removeAll(base.files.entrySet());
    return new SourceTree(changed);
  }
}
