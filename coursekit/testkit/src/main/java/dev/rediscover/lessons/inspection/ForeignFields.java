package dev.rediscover.lessons.inspection;

import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.DirectMethodHandleDesc;
import java.util.List;
import java.util.Set;

/// Finds methods that could get at the fields of a test's objects, which lie in the same package.
///
/// A class that a method names is the submission's own, or it's refused. So whoever looks for a field must name
/// the class right there, and have none from anywhere else.
final class ForeignFields {
  private static final Set<String> FINDERS =
      Set.of("findStaticVarHandle", "findVarHandle", "newUpdater");
  private static final String CLASS = "Ljava/lang/Class;";

  private ForeignFields() {}

  /// True if the method finds fields, and may do it in any class.
  static boolean areIn(MethodModel method) {
    List<CodeElement> code = method.code().map(CodeModel::elementList).orElse(List.of());
    boolean mayHaveAny =
        method.methodType().stringValue().contains(CLASS)
            || code.stream().anyMatch(ForeignFields::givesAClass);
    return code.stream()
        .anyMatch(element ->
            switch (element) {
              case InvokeInstruction call ->
                  mayHaveAny && FINDERS.contains(call.name().stringValue());
              case InvokeDynamicInstruction call ->
                  call.bootstrapArgs().stream().anyMatch(ForeignFields::isFinder);
              default -> false;
            });
  }

  private static boolean isFinder(Object argument) {
    return argument instanceof DirectMethodHandleDesc handle
        && FINDERS.contains(handle.methodName());
  }

  private static boolean givesAClass(CodeElement element) {
    return switch (element) {
      case InvokeInstruction call ->
          call.type().stringValue().replaceFirst(".*\\)", "").contains(CLASS);
      // Not `Integer.TYPE`, which is the field's own type.
      case FieldInstruction field ->
          field.type().stringValue().contains(CLASS) && !field.name().equalsString("TYPE");
      case TypeCheckInstruction check -> check.type().asInternalName().contains("java/lang/Class");
      default -> false;
    };
  }
}
