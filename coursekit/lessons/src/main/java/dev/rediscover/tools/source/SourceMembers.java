package dev.rediscover.tools.source;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.LineMap;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import javax.lang.model.element.Modifier;
import javax.tools.Diagnostic;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/// The members of the classes in a source file, and the lines that each takes.
///
/// Cost: parses the file; nothing is resolved, so it needn't compile.
public final class SourceMembers {
  /// A member.
  ///
  /// @param type the simple name of the class that it is in; `Outer.Nested` for a nested one; empty for a
  ///     class that is in no other
  /// @param name its name; a constructor has its class's
  /// @param parameters the types of a method's parameters, as they are written; a block's number in its
  ///     class; else empty
  /// @param kind what it is
  /// @param first its first line, counted from 1
  /// @param last its last line
  /// @param from where it begins in the text, without the comments above it
  /// @param to where it ends
  public record Member(
      String type,
      String name,
      String parameters,
      Kind kind,
      int first,
      int last,
      int from,
      int to) {
    /// True for the same member of another version of the file, whatever is in it now.
    public boolean isSame(Member other) {
      return kind == other.kind
          && type.equals(other.type)
          && name.equals(other.name)
          && parameters.equals(other.parameters);
    }

    /// `Dict.find`.
    public String title() {
      if (type.isEmpty()) {
        return name;
      }
      return kind == Kind.METHOD && name.equals(type.substring(type.lastIndexOf('.') + 1))
          ? "new " + name
          : type + "." + name;
    }

    /// True if the line is one of this member's.
    public boolean holds(int line) {
      return first <= line && line <= last;
    }
  }

  /// What a member can be.
  public enum Kind {
    /// A method or a constructor.
    METHOD,
    /// A field or a constant.
    FIELD,
    /// A class.
    TYPE,
    /// Statements that run when the class is loaded, or an object of it made.
    BLOCK,
    /// A component of a record.
    COMPONENT
  }

  private SourceMembers() {}

  /// The methods, constructors and fields of a source text, classes inside classes included.
  public static List<Member> of(String text) {
    return withTypes(text).stream()
        .filter(member -> member.kind() != Kind.TYPE && member.kind() != Kind.BLOCK)
        .toList();
  }

  /// The same and the blocks, with each class as a member of its own before what is in it.
  public static List<Member> withTypes(String text) {
    return parse(text, new ArrayList<>());
  }

  /// Whether the text can be read as Java: every brace has its other half, every statement its end.
  public static boolean isWhole(String text) {
    var errors = new ArrayList<Diagnostic<? extends JavaFileObject>>();
    parse(text, errors);
    return errors.stream().noneMatch(error -> error.getKind() == Diagnostic.Kind.ERROR);
  }

  private static List<Member> parse(
      String text, List<Diagnostic<? extends JavaFileObject>> errors) {
    JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
    var source = SimpleJavaFileObject.forSource(URI.create("string:///Source.java"), text);
    var task =
        (JavacTask)
            javac.getTask(
                new StringWriter(),
                null,
                errors::add,
                List.of("-proc:none"),
                null,
                List.of(source));
    try {
      CompilationUnitTree unit = task.parse().iterator().next();
      var scanner = new Scanner(unit, Trees.instance(task).getSourcePositions());
      scanner.scan(unit, null);
      return List.copyOf(scanner.members);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// The classes that have members here, by the names that [Member#type()] gives.
  public static Set<String> types(List<Member> members) {
    return members.stream().map(Member::type).collect(Collectors.toSet());
  }

  private static final class Scanner extends TreeScanner<Void, Void> {
    final List<Member> members = new ArrayList<>();
    private final CompilationUnitTree unit;
    private final SourcePositions positions;
    private final Deque<String> types = new ArrayDeque<>();

    Scanner(CompilationUnitTree unit, SourcePositions positions) {
      this.unit = unit;
      this.positions = positions;
    }

    @Override
    public Void visitClass(ClassTree tree, Void unused) {
      if (!tree.getSimpleName().isEmpty()) {
        if (types.isEmpty()) {
          add(tree, "", tree.getSimpleName().toString(), "", Kind.TYPE);
        }
        String outer = types.isEmpty() ? "" : types.peek() + ".";
        types.push(outer + tree.getSimpleName());
        for (Tree member : tree.getMembers()) {
          add(member, tree.getKind() == Tree.Kind.RECORD);
        }
        super.visitClass(tree, unused);
        types.pop();
      }
      return null;
    }

    private void add(Tree member, boolean isRecord) {
      String type = types.peek();
      switch (member) {
        case MethodTree method -> {
          String name = method.getName().toString();
          boolean isConstructor = name.equals("<init>");
          add(
              member,
              type,
              isConstructor ? type.substring(type.lastIndexOf('.') + 1) : name,
              method.getParameters().stream()
                  .map(parameter -> String.valueOf(parameter.getType()))
                  .collect(Collectors.joining(", ")),
              Kind.METHOD);
        }
        case VariableTree field -> {
          boolean isStatic = field.getModifiers().getFlags().contains(Modifier.STATIC);
          Kind kind = isRecord && !isStatic ? Kind.COMPONENT : Kind.FIELD;
          add(member, type, field.getName().toString(), "", kind);
        }
        case ClassTree nested ->
            add(member, type, nested.getSimpleName().toString(), "", Kind.TYPE);
        case BlockTree block -> {
          long before =
              members.stream()
                  .filter(other -> other.kind() == Kind.BLOCK && other.type().equals(type))
                  .count();
          String name = block.isStatic() ? "static {}" : "{}";
          add(member, type, name, String.valueOf(before + 1), Kind.BLOCK);
        }
        default -> {}
      }
    }

    private void add(Tree member, String type, String name, String parameters, Kind kind) {
      LineMap lines = unit.getLineMap();
      long from = positions.getStartPosition(unit, member);
      long to = positions.getEndPosition(unit, member);
      int first = (int) lines.getLineNumber(from);
      int last = to < 0 ? first : (int) lines.getLineNumber(to);
      members.add(
          new Member(
              type, name, parameters, kind, first, last, (int) from, (int) Math.max(from, to)));
    }
  }
}
