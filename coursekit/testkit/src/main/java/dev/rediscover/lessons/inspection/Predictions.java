package dev.rediscover.lessons.inspection;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// In a cohort, a prediction must state its answer. The published ones run the code instead.
@NullMarked
final class Predictions {
  private static final String PREDICTIONS = "dev/rediscover/prediction/";

  /// A prediction is a text. It may be put together, but of nothing that could know the answer.
  private static final Set<String> TEXTS =
      Set.of(
          "java/lang/Integer",
          "java/lang/Long",
          "java/lang/Object",
          "java/lang/String",
          "java/lang/StringBuilder",
          "java/lang/UnsupportedOperationException",
          "java/util/List",
          "java/util/StringJoiner");

  private Predictions() {}

  /// True if this class could have its answers from another one.
  static boolean inherits(ClassModel type) {
    return type.thisClass().asInternalName().startsWith(PREDICTIONS)
        && type.superclass().stream()
            .noneMatch(up -> up.asInternalName().equals("java/lang/Object"));
  }

  /// Whether a method is a prediction that may compute its answer.
  static boolean runsCode(ClassModel type, MethodModel method) {
    return type.thisClass().asInternalName().startsWith(PREDICTIONS)
        && method.code().stream()
            .flatMap(code -> code.elementStream())
            .anyMatch(Predictions::mayKnowTheAnswer);
  }

  private static boolean mayKnowTheAnswer(CodeElement element) {
    return switch (element) {
      case InvokeInstruction call -> !TEXTS.contains(call.owner().asInternalName());
      case InvokeDynamicInstruction call ->
          !call.bootstrapMethod().owner().displayName().equals("StringConcatFactory");
      case FieldInstruction _ -> true;
      default -> false;
    };
  }
}
