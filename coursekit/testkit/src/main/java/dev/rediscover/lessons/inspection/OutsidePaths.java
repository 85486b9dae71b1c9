package dev.rediscover.lessons.inspection;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.ConstantInstruction.LoadConstantInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.constant.ConstantDesc;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Finds literal paths such as `/tmp/trace.log`, which the grader's sandbox blocks at run time.
@NullMarked
final class OutsidePaths {
  private static final Pattern OUTSIDE =
      Pattern.compile("(/(tmp|var|home|root|Users|mnt|workspaces)\\b|([A-Z]:|\\.\\.)[/\\\\]).*");

  private OutsidePaths() {}

  /// A sentence about the first such path in a method.
  static Optional<String> in(ClassModel model, MethodModel method) {
    for (CodeElement element : method.code().map(CodeModel::elementList).orElse(List.of())) {
      for (ConstantDesc constant : constants(element)) {
        if (constant instanceof String text && OUTSIDE.matcher(text).matches()) {
          // A concatenation marks its operands with control characters.
          String path = text.replaceAll("\\p{Cntrl}", "*");
          return Optional.of(
              Inspector.title(model, method)
                  + " uses "
                  + path
                  + ", outside the working directory.");
        }
      }
    }
    return Optional.empty();
  }

  private static List<ConstantDesc> constants(CodeElement element) {
    return switch (element) {
      case LoadConstantInstruction load -> List.of(load.constantValue());
      case InvokeDynamicInstruction call -> call.bootstrapArgs();
      default -> List.of();
    };
  }
}
