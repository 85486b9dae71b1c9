package dev.rediscover.lessons.inspection;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// An overestimate of the learner's methods that a test can call. It leaves out `main` methods and
/// the code that only they use, such as the server of the project track.
@NullMarked
final class ReachableCode {
  private final Map<String, ClassModel> classes;
  private final Set<String> reachedClasses = new HashSet<>();
  private final Set<MethodModel> reached = new HashSet<>();
  private final Queue<MethodModel> pending = new ArrayDeque<>();

  /// Follows the calls from the classes that the tests know.
  ReachableCode(Map<String, ClassModel> classes, Predicate<ClassModel> isKnown) {
    this.classes = classes;
    classes.values().stream()
        .filter(isKnown)
        .forEach(model -> reach(model.thisClass().asInternalName(), ReachableCode::isEntry));
    while (!pending.isEmpty()) {
      pending.remove().code().ifPresent(code -> code.forEach(this::follow));
    }
  }

  boolean contains(ClassModel model) {
    return reachedClasses.contains(model.thisClass().asInternalName());
  }

  boolean contains(MethodModel method) {
    return reached.contains(method);
  }

  private static boolean isEntry(MethodModel method) {
    return !method.flags().has(AccessFlag.PRIVATE) && !method.methodName().equalsString("main");
  }

  /// Whether a method can run without a call that names its class.
  private static boolean isCalledIndirectly(MethodModel method) {
    return method.methodName().equalsString("<clinit>")
        || (isEntry(method) && !method.flags().has(AccessFlag.STATIC));
  }

  private void follow(CodeElement element) {
    switch (element) {
      case InvokeInstruction call ->
          reachByName(call.owner().asInternalName(), call.name().stringValue());
      case FieldInstruction field -> reach(field.owner().asInternalName(), _ -> false);
      case InvokeDynamicInstruction call -> {
        for (ConstantDesc argument : call.bootstrapArgs()) {
          if (argument instanceof DirectMethodHandleDesc handle) {
            reachByName(Inspector.internal(handle.owner()), handle.methodName());
          }
        }
      }
      default -> {}
    }
  }

  private void reachByName(String type, String name) {
    reach(type, method -> method.methodName().equalsString(name));
  }

  private void reach(String type, Predicate<MethodModel> isCalled) {
    ClassModel model = classes.get(type);
    if (model == null) {
      return;
    }
    boolean isNew = reachedClasses.add(type);
    for (MethodModel method : model.methods()) {
      if ((isCalled.test(method) || (isNew && isCalledIndirectly(method))) && reached.add(method)) {
        pending.add(method);
      }
    }
    model.superclass().ifPresent(parent -> reach(parent.asInternalName(), isCalled));
    model.interfaces().forEach(parent -> reach(parent.asInternalName(), isCalled));
  }
}
