package dev.rediscover.tools.serve;

import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.ConstantInstruction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Recognizes the message of a starter's placeholder among the constants of compiled code.
@NullMarked
final class PlaceholderText {
  private static final Pattern MESSAGE = Pattern.compile("exercise (\\d+\\.\\d+): .*");

  private PlaceholderText() {}

  /// The messages of the placeholders that a method has for an exercise.
  static List<String> in(MethodModel method, String id) {
    var messages = new ArrayList<String>();
    for (CodeElement element : method.code().map(CodeModel::elementList).orElse(List.of())) {
      if (element instanceof ConstantInstruction constant
          && constant.constantValue() instanceof String text
          && exercise(text).filter(id::equals).isPresent()) {
        messages.add(text);
      }
    }
    return messages;
  }

  /// The exercise that a constant names, if it is such a message.
  static Optional<String> exercise(String constant) {
    return Optional.of(MESSAGE.matcher(constant)).filter(Matcher::matches).map(id -> id.group(1));
  }
}
