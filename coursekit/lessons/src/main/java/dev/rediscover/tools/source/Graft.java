package dev.rediscover.tools.source;

import dev.rediscover.tools.source.SourceMembers.Kind;
import dev.rediscover.tools.source.SourceMembers.Member;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Puts members of one version of a source file into another version of it.
///
/// Invariant: whatever is not chosen stays as it was, to the byte. Both texts end their lines with `\n`.
public final class Graft {
  private static final Pattern IMPORT =
      Pattern.compile("(?m)^import (?:static )?[\\w.]*\\.(\\w+|\\*);$");
  private static final Pattern PACKAGE = Pattern.compile("(?m)^package .*;$");

  // The updater runs this class without the test kit, which has Marked and Identifiers.
  private static final String MARK = "\\s*// (exercise|solution) \\S+ (begin|end)(: .*)?\\s*";
  private static final String NO_CODE =
      "(?<!/)//(?!/).*|/\\*(?!\\*)(?s:.*?)\\*/|'\\\\?.'|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"";

  private final String into;
  private final String from;
  private final List<Member> there;
  private final List<Member> fields;
  private final List<Edit> edits = new ArrayList<>();

  private record Edit(int from, int to, String text) {}

  private Graft(String into, String from) {
    this.into = into;
    this.from = from;
    there = SourceMembers.withTypes(into);
    fields =
        SourceMembers.withTypes(from).stream()
            .filter(member -> member.kind() == Kind.FIELD)
            .toList();
  }

  /// `into` with the chosen members of `from` in the place of its own. One that it lacks is added
  /// after the last member of its class, with the comment above it.
  public static String of(String into, String from, List<Member> chosen) {
    var graft = new Graft(into, from);
    chosen.forEach(graft::take);
    return withImports(graft.text(), from);
  }

  private void take(Member member) {
    if (member.kind() == Kind.COMPONENT) {
      return;
    }
    Optional<Member> old = there.stream().filter(member::isSame).findFirst();
    if (old.isPresent()) {
      edits.add(new Edit(old.get().from(), old.get().to(), code(member)));
      return;
    }
    // Where its class is not there either, the class is one of the chosen, or nothing needs this.
    there.stream()
        .filter(other -> other.type().equals(member.type()) && other.kind() != Kind.COMPONENT)
        .max(Comparator.comparingInt(Member::to))
        .ifPresent(last -> {
          String text = "\n\n" + before(member.from()) + code(member);
          edits.add(new Edit(last.to(), last.to(), text));
        });
  }

  private String code(Member member) {
    List<Member> together =
        member.kind() == Kind.FIELD
            ? fields.stream().filter(other -> other.from() == member.from()).toList()
            : List.of();
    if (together.size() < 2) {
      return code(member.from(), member.to());
    }
    // int a, b = 2; has two fields: each gets a line of its own.
    String first = from.substring(member.from(), together.getFirst().to());
    String word = "(?<![\\w$])" + Pattern.quote(together.getFirst().name());
    Matcher name = Pattern.compile(word + "[\\s\\[\\]]*[=,]").matcher(first);
    int head = member.from() + (name.find() ? name.start() : 0);
    int at = together.indexOf(member);
    int begin = at == 0 ? head : together.get(at - 1).to();
    String own = from.substring(begin, member.to() - 1).strip();
    return from.substring(member.from(), head) + own + ";";
  }

  /// The text of `from` without the marks of a solution.
  private String code(int begin, int end) {
    String text = from.substring(begin, end);
    return String.join("\n", text.lines().filter(line -> !line.matches(MARK)).toList());
  }

  /// The comment above a member, and the indentation of its first line.
  private String before(int at) {
    int begin = from.lastIndexOf('\n', at - 1) + 1;
    if (!from.substring(begin, at).isBlank()) {
      // Another member is on the same line.
      return "  ";
    }
    while (begin > 0) {
      int above = from.lastIndexOf('\n', begin - 2) + 1;
      String line = from.substring(above, begin - 1).strip();
      if (line.endsWith("*/")) {
        above = from.lastIndexOf('\n', from.lastIndexOf("/*", begin - 2)) + 1;
        line = from.substring(above, begin - 1).strip();
      }
      if (!line.startsWith("//") && !line.startsWith("/*") || line.matches(MARK)) {
        break;
      }
      begin = above;
    }
    return from.substring(begin, at);
  }

  private String text() {
    // From the end on, so that the places before stay true. What lies in a replaced class went with
    // it.
    edits.sort(
        Comparator.comparingInt(Edit::from).thenComparing(Edit::to, Comparator.reverseOrder()));
    var kept = new ArrayList<Edit>();
    for (Edit edit : edits) {
      if (kept.isEmpty() || edit.from >= kept.getLast().to) {
        kept.add(edit);
      }
    }
    var text = new StringBuilder(into);
    for (Edit edit : kept.reversed()) {
      text.replace(edit.from, edit.to, edit.text);
    }
    return text.toString();
  }

  /// `text` with the imports of `other` that it uses and lacks.
  private static String withImports(String text, String other) {
    String code = IMPORT.matcher(text).replaceAll("").replaceAll(NO_CODE, " ");
    List<String> used = List.of(code.split("\\P{javaJavaIdentifierPart}+"));
    var missing = new StringBuilder();
    Matcher imports = IMPORT.matcher(other);
    while (imports.find()) {
      boolean isUsed = imports.group(1).equals("*") || used.contains(imports.group(1));
      if (isUsed && !text.contains(imports.group())) {
        missing.append(imports.group()).append('\n');
      }
    }
    if (missing.isEmpty()) {
      return text;
    }
    Matcher first = IMPORT.matcher(text);
    if (first.find()) {
      return text.substring(0, first.start()) + missing + text.substring(first.start());
    }
    Matcher head = PACKAGE.matcher(text);
    int at = head.find() ? head.end() : 0;
    return text.substring(0, at) + "\n\n" + missing + text.substring(at);
  }
}
