package dev.rediscover.workshop.proof;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import dev.rediscover.lessons.Fingerprint;
import dev.rediscover.lessons.Unchecked;
import dev.rediscover.lessons.retired.RetiredExercises;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.jspecify.annotations.NullMarked;

/// The checks and test helpers of one version of the course, without comments and layout.
@NullMarked
final class TestInventory {
  /// The sources that judge exercises, drills and stages. The group names the module.
  static final Pattern SOURCES =
      Pattern.compile(
          "(?!.*(?:Lab|Show|Bench)\\.java)"
              + ("((?:" + RetiredExercises.FOLDER + "/)?week[^/]+|exercises(?:/project)?")
              + "|coursekit/simulator(?=/src/main/.*/raft/))"
              + "/src/(?:test|main(?=.*/simulator/))/.*\\.java");

  private static final Set<String> TESTS =
      Set.of("Test", "ParameterizedTest", "RepeatedTest", "TestFactory", "Property", "Example");

  /// The annotations that cannot change a test's result.
  private static final Set<String> LABELS = Set.of("Exercise", "Step", "SeeHint", "DisplayName");

  /// @param test the class without its package, and the method: `DictTest#find`
  record Name(String exercise, String test) implements Comparable<Name> {
    @Override
    public int compareTo(Name other) {
      return toString().compareTo(other.toString());
    }

    @Override
    public String toString() {
      return exercise + " " + test;
    }
  }

  /// @param code the fingerprint of the method without its name
  record Check(String code, boolean isRetired) {}

  private final Map<Name, Check> checks = new TreeMap<>();
  private final Map<String, Set<String>> helpers = new TreeMap<>();

  /// @param texts the [#SOURCES] by their paths in the repository
  TestInventory(Map<String, String> texts) {
    List<JavaFileObject> files =
        texts.entrySet().stream()
            .map(file ->
                SimpleJavaFileObject.forSource(
                    URI.create("text:/" + file.getKey()), file.getValue()))
            .toList();
    var parser =
        (JavacTask)
            ToolProvider.getSystemJavaCompiler().getTask(null, null, null, null, null, files);
    for (CompilationUnitTree unit : Unchecked.get(parser::parse)) {
      String path = unit.getSourceFile().toUri().getPath().substring(1);
      String module = SOURCES.matcher(path).replaceFirst("$1");
      var members = new TreeSet<String>();
      for (Tree declaration : unit.getTypeDecls()) {
        if (declaration instanceof ClassTree type) {
          add(
              type,
              type.getSimpleName().toString(),
              Optional.empty(),
              path.matches(RetiredExercises.FOLDER + "/.*"),
              members);
        }
      }
      helpers.put(module + path.substring(path.lastIndexOf('/')), members);
    }
  }

  Map<Name, Check> checks() {
    return checks;
  }

  /// Everything in a file but its tests, by the module and the file's name.
  Map<String, Set<String>> helpers() {
    return helpers;
  }

  static String fingerprint(Object code) {
    return Fingerprint.ofText(code.toString()).substring(0, 8);
  }

  private void add(
      ClassTree type, String name, Optional<String> outer, boolean isRetired, Set<String> members) {
    Optional<String> exercise = exercise(type.getModifiers()).or(() -> outer);
    members.add(name + annotations(type.getModifiers()) + type.getExtendsClause());
    for (Tree member : type.getMembers()) {
      if (member instanceof ClassTree inner) {
        add(inner, name + "$" + inner.getSimpleName(), exercise, isRetired, members);
      } else if (member instanceof MethodTree test && isTest(test)) {
        String code = annotations(test.getModifiers()) + test.getParameters() + test.getBody();
        exercise(test.getModifiers())
            .or(() -> exercise)
            .map(id -> new Name(id, name + "#" + test.getName()))
            .ifPresent(check -> checks.put(check, new Check(fingerprint(code), isRetired)));
      } else {
        members.add(name + " " + member);
      }
    }
  }

  private static boolean isTest(MethodTree method) {
    return method.getModifiers().getAnnotations().stream()
        .anyMatch(mark -> TESTS.contains(nameOf(mark)));
  }

  private static String annotations(ModifiersTree modifiers) {
    return modifiers.getAnnotations().stream()
        .filter(mark -> !LABELS.contains(nameOf(mark)))
        .toList()
        .toString();
  }

  private static Optional<String> exercise(ModifiersTree modifiers) {
    return modifiers.getAnnotations().stream()
        .filter(mark -> nameOf(mark).equals("Exercise"))
        .flatMap(mark -> mark.getArguments().stream())
        .map(
            argument -> argument instanceof AssignmentTree named ? named.getExpression() : argument)
        .filter(value -> value.getKind() == Tree.Kind.STRING_LITERAL)
        .map(value -> ((LiteralTree) value).getValue().toString())
        .findFirst();
  }

  private static String nameOf(AnnotationTree mark) {
    return mark.getAnnotationType().toString().replaceFirst(".*\\.", "");
  }
}
