package dev.rediscover.drills.cost;

import static java.lang.constant.ConstantDescs.CD_Integer;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Makes one method report its entry, its backward jumps and its library calls to [Operations].
final class CountingTransform implements CodeTransform {
  private static final ClassDesc OPERATIONS = ClassDesc.of(Operations.class.getName());
  private static final ClassDesc STREAM = ClassDesc.of("java.util.stream.Stream");

  private final Set<Label> earlierLabels = new HashSet<>();

  @Override
  public void atStart(CodeBuilder code) {
    code.invokestatic(OPERATIONS, "step", MTD_void);
  }

  @Override
  public void accept(CodeBuilder code, CodeElement element) {
    switch (element) {
      case LabelTarget target -> earlierLabels.add(target.label());
      case BranchInstruction jump when earlierLabels.contains(jump.target()) ->
          code.invokestatic(OPERATIONS, "step", MTD_void);
      case InvokeInstruction call when isLibrary(call) -> report(code, call);
      default -> {}
    }
    code.with(element);
    if (element instanceof InvokeInstruction call
        && call.name().equalsString("stream")
        && call.typeSymbol().returnType().equals(STREAM)) {
      code.invokestatic(OPERATIONS, "counted", MethodTypeDesc.of(STREAM, STREAM));
    }
  }

  private static boolean isLibrary(InvokeInstruction call) {
    String owner = call.owner().asInternalName();
    return owner.matches("java/util/(concurrent/)?\\w+|java/lang/System|\\[.*");
  }

  /// Passes the receiver and the arguments in an array, and leaves them on the operand stack.
  private static void report(CodeBuilder code, InvokeInstruction call) {
    List<ClassDesc> parameters = call.typeSymbol().parameterList();
    var kinds = new ArrayList<>(parameters.stream().map(TypeKind::from).toList());
    if (call.opcode() != Opcode.INVOKESTATIC && !call.name().equalsString("<init>")) {
      kinds.addFirst(TypeKind.REFERENCE);
    }
    int[] slots = kinds.stream().mapToInt(code::allocateLocal).toArray();
    for (int i = slots.length - 1; i >= 0; i--) {
      code.storeLocal(kinds.get(i), slots[i]);
    }
    boolean isByIndex = !parameters.isEmpty() && parameters.getFirst().equals(CD_int);
    code.loadConstant(call.name().stringValue() + (isByIndex ? "At" : ""));
    code.loadConstant(slots.length).anewarray(CD_Object);
    for (int i = 0; i < slots.length; i++) {
      code.dup().loadConstant(i);
      switch (kinds.get(i)) {
        case REFERENCE -> code.aload(slots[i]);
        case INT ->
            code.iload(slots[i])
                .invokestatic(CD_Integer, "valueOf", MethodTypeDesc.of(CD_Integer, CD_int));
        default -> code.aconst_null();
      }
      code.aastore();
    }
    code.invokestatic(
        OPERATIONS, "libraryCall", MethodTypeDesc.of(CD_void, CD_String, CD_Object.arrayType()));
    for (int i = 0; i < slots.length; i++) {
      code.loadLocal(kinds.get(i), slots[i]);
    }
  }
}
