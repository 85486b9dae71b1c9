package dev.rediscover.grader.submission;

import dev.rediscover.lessons.inspection.RecordMembers;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.Map;
import java.util.Optional;

/// Keeps a submission's objects from being equal to whatever a test expects.
///
/// A test asks the answer whether it equals the expected one, and prints both. So an `equals` that a person
/// wrote is only asked about objects of its own class. And a record that the course has, too, keeps what the
/// compiler makes of it.
final class Equality {
  private static final String WRITTEN = "equals$written";
  private static final MethodTypeDesc TYPE =
      MethodTypeDesc.of(ConstantDescs.CD_boolean, ConstantDescs.CD_Object);

  private final Reference reference;
  private final ClassModel model;
  private final Map<String, MethodModel> made;

  Equality(Reference reference, ClassModel model) {
    this.reference = reference;
    this.model = model;
    this.made = reference.made(model);
  }

  /// The method that counts instead of this one, if it's one that the compiler makes in our solution.
  Optional<MethodModel> replacement(MethodModel method) {
    return Optional.ofNullable(made.get(RecordMembers.key(method)))
        .filter(ours -> !RecordMembers.code(ours).equals(RecordMembers.code(method)));
  }

  /// True if this method is only to see objects of its own class.
  boolean needsGuard(MethodModel method) {
    return RecordMembers.isWrittenEquals(method)
        && !reference.has(model.thisClass().asInternalName());
  }

  /// Puts the method into the class under another name, and one before it that looks at the type.
  void guard(ClassBuilder type, MethodModel method) {
    ClassDesc own = model.thisClass().asSymbol();
    CodeModel written = method.code().orElseThrow();
    type.withMethod(
        WRITTEN,
        TYPE,
        ClassFile.ACC_PRIVATE | ClassFile.ACC_SYNTHETIC,
        renamed -> renamed.with(written));
    type.withMethodBody(
        "equals",
        TYPE,
        method.flags().flagsMask(),
        code ->
            code.aload(1)
                .instanceOf(own)
                .ifThen(same -> same.aload(0).aload(1).invokespecial(own, WRITTEN, TYPE).ireturn())
                .iconst_0()
                .ireturn());
  }
}
