package dev.rediscover.tools.serve;

import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_Throwable;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.StackMapFrameInfo;
import java.lang.classfile.attribute.StackMapFrameInfo.ObjectVerificationTypeInfo;
import java.lang.classfile.attribute.StackMapTableAttribute;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Makes the learner's methods pass each exception to [FaultReport] before they throw it on. The
/// server catches exceptions in many places and threads, and often logs only their message.
@NullMarked
final class FaultHandlers {
  private FaultHandlers() {}

  /// @param exercises the exercise of each of the learner's methods
  static void addTo(ClassSet mine, Map<MemberId, String> exercises) {
    var byTitle = new HashMap<String, String>();
    exercises.forEach((method, exercise) -> byTitle.put(method.title(), exercise));
    List<ClassModel> types =
        exercises.keySet().stream()
            .map(MemberId::owner)
            .distinct()
            .flatMap(name -> mine.type(name).stream())
            .toList();
    for (ClassModel type : types) {
      mine.add(
          ReferenceGraft.WRITER.transformClass(
              type,
              (copy, element) -> {
                if (element instanceof MethodModel method && method.code().isPresent()) {
                  MemberId id = MemberId.of(method);
                  String exercise = id.isLambda() ? byTitle.get(id.title()) : exercises.get(id);
                  if (exercise != null) {
                    copy.withMethodBody(
                        method.methodName(),
                        method.methodType(),
                        method.flags().flagsMask(),
                        code -> wrap(method.code().orElseThrow(), id.title(), exercise, code));
                    return;
                  }
                }
                copy.with(element);
              }));
    }
  }

  private static void wrap(CodeModel body, String method, String exercise, CodeBuilder code) {
    body.forEach(code);
    Label handler = code.newBoundLabel();
    code.exceptionCatchAll(code.startLabel(), handler, handler)
        .loadConstant(method)
        .loadConstant(exercise)
        .invokestatic(
            ClassDesc.of(FaultReport.class.getName()),
            "report",
            MethodTypeDesc.of(CD_Throwable, CD_Throwable, CD_String, CD_String))
        .athrow();
    var frames = new ArrayList<StackMapFrameInfo>();
    body.findAttribute(Attributes.stackMapTable()).ifPresent(old -> frames.addAll(old.entries()));
    frames.add(
        StackMapFrameInfo.of(
            handler, List.of(), List.of(ObjectVerificationTypeInfo.of(CD_Throwable))));
    code.with(StackMapTableAttribute.of(frames));
  }
}
