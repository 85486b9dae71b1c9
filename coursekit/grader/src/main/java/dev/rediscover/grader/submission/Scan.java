package dev.rediscover.grader.submission;

import dev.rediscover.lessons.inspection.CallSubstitution;
import dev.rediscover.lessons.inspection.Inspector;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Looks through a submission's class before anybody runs it.
///
/// A method that uses what no solution needs keeps its name and loses its code: it throws instead, and says
/// why. So an honest mistake costs the exercises that the method is in, and a clever one does nothing.
final class Scan {
  private static final ClassDesc REFUSAL = ClassDesc.of("java.lang.SecurityException");

  private final Inspector inspector;
  private final Reference reference;
  private final Optional<Published> published;

  /// @param isCourse whether a class is the submission's own, or one of an earlier week
  /// @param isCohort whether answers that were published are refused
  Scan(Reference reference, Predicate<String> isCourse, boolean isCohort) {
    this.inspector = new Inspector(reference.profile(), isCourse, isCohort);
    this.reference = reference;
    this.published = isCohort ? Optional.of(new Published(reference)) : Optional.empty();
  }

  /// What came of a class.
  ///
  /// @param bytes the class without the code that was refused
  /// @param notes what was refused or replaced, a sentence for each method
  /// @param fatal why the class can't be used at all; empty if it can
  record Scanned(byte[] bytes, List<String> notes, String fatal) {}

  Scanned scan(byte[] bytes) {
    ClassFile files = ClassFile.of();
    ClassModel model = CallSubstitution.apply(files.parse(bytes));
    var equality = new Equality(reference, model);
    String fatal = inspector.refusal(model).orElse("");
    var refused = new LinkedHashMap<MethodModel, String>();
    var notes = new ArrayList<String>();
    for (MethodModel method : model.methods()) {
      String where = Inspector.title(model, method);
      if (equality.replacement(method).isPresent()) {
        notes.add(where + " is ignored, because the tests rely on the record's generated version.");
        continue;
      }
      published
          .filter(_ -> method.code().isPresent())
          .flatMap(answers -> answers.wrong(model, method))
          .or(() -> inspector.refusal(model, method))
          .ifPresent(why -> refused.put(method, why + " The grader didn't run it."));
    }
    notes.addAll(refused.values());
    byte[] clean =
        files.transformClass(
            model,
            (type, element) -> {
              if (!(element instanceof MethodModel method)) {
                type.with(element);
              } else if (refused.containsKey(method)) {
                refuse(type, method, refused.get(method));
              } else if (equality.needsGuard(method)) {
                equality.guard(type, method);
              } else {
                type.with(equality.replacement(method).orElse(method));
              }
            });
    return new Scanned(clean, notes, fatal);
  }

  private static void refuse(ClassBuilder type, MethodModel method, String why) {
    type.withMethodBody(
        method.methodName(),
        method.methodType(),
        method.flags().flagsMask(),
        code ->
            code.new_(REFUSAL)
                .dup()
                .loadConstant(why)
                .invokespecial(
                    REFUSAL,
                    "<init>",
                    MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_String))
                .athrow());
  }
}
