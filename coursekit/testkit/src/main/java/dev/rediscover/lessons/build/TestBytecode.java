package dev.rediscover.lessons.build;

import dev.rediscover.lessons.course.ExerciseId;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The bytecode of one test, together with the code that it uses in the module's test classes.
@NullMarked
public final class TestBytecode {
  private final Function<String, Optional<ClassModel>> classes;
  private final String owner;
  private final String name;

  /// @param classes finds a test class by its internal name
  public TestBytecode(Function<String, Optional<ClassModel>> classes, String owner, String name) {
    this.classes = classes;
    this.owner = owner;
    this.name = name;
  }

  /// The ID of its step, exercise or stage, or an empty string.
  public String id() {
    return ExerciseId.ofStep(
        annotation("Exercise").orElse(""), annotation("Step").map(Integer::valueOf).orElse(0));
  }

  /// Whether it runs a range of seeds in the simulator.
  public boolean simulates() {
    return calls("dev/rediscover/simulator/Simulation.run"::equals);
  }

  /// Whether it calls a matching method, which is named as in `java/util/List.add`.
  public boolean calls(Predicate<String> method) {
    return reaches(code ->
        code instanceof InvokeInstruction call
            && method.test(call.owner().asInternalName() + "." + call.name().stringValue()));
  }

  /// Whether it uses this string literal, such as the name of a system property.
  public boolean has(String literal) {
    return reaches(
        code -> code instanceof ConstantInstruction load && literal.equals(load.constantValue()));
  }

  private Optional<String> annotation(String type) {
    Stream<ClassModel> around =
        Stream.of(owner, owner.replaceFirst("\\$.*", "")).flatMap(this::withSuperclasses);
    return Stream.<AttributedElement>concat(methods(owner, name), around)
        .flatMap(element -> element.findAttribute(Attributes.runtimeVisibleAnnotations()).stream())
        .flatMap(all -> all.annotations().stream())
        .filter(mark -> mark.className().equalsString("Ldev/rediscover/lessons/" + type + ";"))
        .flatMap(mark -> mark.elements().stream())
        .filter(element -> element.name().equalsString("value"))
        .map(element -> ((AnnotationValue.OfConstant) element.value()).resolvedValue().toString())
        .findFirst();
  }

  private boolean reaches(Predicate<CodeElement> wanted) {
    var pending = new ArrayList<>(body(owner, name));
    var seen = new HashSet<MemberRefEntry>();
    while (!pending.isEmpty()) {
      CodeElement code = pending.removeLast();
      if (wanted.test(code)) {
        return true;
      } else if (code instanceof InvokeInstruction call && seen.add(call.method())) {
        pending.addAll(body(call.owner().asInternalName(), call.name().stringValue()));
      } else if (code instanceof FieldInstruction use && seen.add(use.field())) {
        pending.addAll(initializer(use));
      }
    }
    return false;
  }

  /// The code that computes a static field: from the previous assignment up to its own.
  private List<CodeElement> initializer(FieldInstruction use) {
    var statement = new ArrayList<CodeElement>();
    for (CodeElement code : body(use.owner().asInternalName(), "<clinit>")) {
      statement.add(code);
      if (code instanceof FieldInstruction store && store.opcode() == Opcode.PUTSTATIC) {
        if (store.name().equalsString(use.name().stringValue())) {
          return List.copyOf(statement);
        }
        statement.clear();
      }
    }
    return List.of();
  }

  private List<CodeElement> body(String type, String method) {
    return methods(type, method)
        .flatMap(model -> model.code().stream())
        .flatMap(CodeModel::elementStream)
        .toList();
  }

  /// All overloads of a method, and their lambdas.
  private Stream<MethodModel> methods(String type, String method) {
    return withSuperclasses(type)
        .flatMap(model -> model.methods().stream())
        .filter(model ->
            model.methodName().equalsString(method)
                || model.methodName().stringValue().startsWith("lambda$" + method + "$"));
  }

  private Stream<ClassModel> withSuperclasses(String type) {
    ClassModel model = classes.apply(type).orElse(null);
    if (model == null) {
      return Stream.of();
    }
    return Stream.concat(
        Stream.of(model),
        model.superclass().stream().flatMap(parent -> withSuperclasses(parent.asInternalName())));
  }
}
