package dev.rediscover.grader.submission;

import dev.rediscover.lessons.inspection.Inspector;
import dev.rediscover.lessons.inspection.RecordMembers;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.ConstantInstruction.LoadConstantInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// Finds a bug hunt's test that is a copy of the published one, which earns nothing in a cohort.
record Published(Reference reference) {
  private static final String HUNTS = "dev/rediscover/hunt/";

  /// What is wrong with a method; nothing if it isn't an answer, or is its author's.
  Optional<String> wrong(ClassModel type, MethodModel method) {
    String name = type.thisClass().asInternalName();
    return name.startsWith(HUNTS)
            && reference.method(name, method).filter(ours -> isCopy(ours, method)).isPresent()
        ? Optional.of(
            Inspector.sentence(type, method, "is the test that was published with the course"))
        : Optional.empty();
  }

  /// Two people may have the same idea for a short test, but not the same words for what it found.
  private static boolean isCopy(MethodModel ours, MethodModel theirs) {
    return RecordMembers.code(ours).equals(RecordMembers.code(theirs))
        && !Collections.disjoint(assertions(ours), assertions(theirs));
  }

  /// What the assertions of a test say when they fail.
  private static List<String> assertions(MethodModel method) {
    var texts = new ArrayList<String>();
    String last = "";
    for (CodeElement element : method.code().orElseThrow()) {
      if (element instanceof LoadConstantInstruction load) {
        last = String.valueOf(load.constantValue());
      } else if (element instanceof InvokeDynamicInstruction call) {
        last = call.bootstrapArgs().toString();
      } else if (element instanceof InvokeInstruction call
          && call.owner().asInternalName().equals("java/lang/AssertionError")) {
        texts.add(last);
      }
    }
    return texts;
  }
}
