package dev.rediscover.lessons.inspection;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.RecordComponentInfo;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// What the compiler makes of a record: its constructor, its accessors, `equals`, `hashCode` and `toString`.
public final class RecordMembers {
  private RecordMembers() {}

  /// The names and types of a record's components, in order; none for another class.
  public static List<String> components(ClassModel model) {
    return model.findAttribute(Attributes.record()).stream()
        .flatMap(all -> all.components().stream())
        .map(RecordMembers::text)
        .toList();
  }

  private static String text(RecordComponentInfo component) {
    return component.name().stringValue() + " " + component.descriptor().stringValue();
  }

  /// Those members of a record that nobody has written, and its constructor, by their name and type.
  ///
  /// Two records are equal if their constructors have made the same of them, so that is no learner's business.
  public static Map<String, MethodModel> made(ClassModel model) {
    List<String> components = components(model);
    Map<String, MethodModel> made = new HashMap<>();
    for (MethodModel method : model.methods()) {
      String name = method.methodName().stringValue();
      String result = method.methodTypeSymbol().returnType().descriptorString();
      boolean isAccessor =
          components.contains(name + " " + result)
              && method.methodTypeSymbol().parameterCount() == 0;
      boolean isConstructor =
          name.equals("<init>") && takesAll(components, method.methodTypeSymbol());
      boolean counts = isConstructor || isAccessor && handsOver(method) || isOfRecord(method);
      if (!components.isEmpty() && counts) {
        made.put(key(method), method);
      }
    }
    return made;
  }

  private static boolean takesAll(List<String> components, MethodTypeDesc constructor) {
    return components.stream()
        .map(component -> component.replaceFirst(".* ", ""))
        .toList()
        .equals(constructor.parameterList().stream().map(ClassDesc::descriptorString).toList());
  }

  public static String key(MethodModel method) {
    return method.methodName().stringValue() + method.methodType().stringValue();
  }

  /// True if values are moved, and nothing else is done with them.
  static boolean handsOver(MethodModel method) {
    return method.code().stream()
        .flatMap(code -> code.elementStream())
        .allMatch(RecordMembers::handsOver);
  }

  private static boolean handsOver(CodeElement element) {
    return !(element instanceof Instruction)
        || element instanceof LoadInstruction
        || element instanceof FieldInstruction
        || element instanceof ReturnInstruction
        || element instanceof InvokeInstruction call
            && call.owner().asInternalName().equals("java/lang/Record");
  }

  /// True for an `equals`, a `hashCode` or a `toString` that a record has by itself.
  static boolean isOfRecord(MethodModel method) {
    return method.code().stream()
        .flatMap(code -> code.elementStream())
        .anyMatch(element ->
            element instanceof InvokeDynamicInstruction call
                && call.bootstrapMethod().owner().displayName().equals("ObjectMethods"));
  }

  /// Whether a method overrides `equals` in the source code.
  public static boolean isWrittenEquals(MethodModel method) {
    return method.methodName().equalsString("equals")
        && method.methodType().equalsString("(Ljava/lang/Object;)Z")
        && method.code().isPresent()
        && !isOfRecord(method);
  }

  /// What a method does, to compare it with another one of the same record.
  public static List<String> code(MethodModel method) {
    var code = new ArrayList<String>();
    method
        .code()
        .ifPresent(all ->
            all.elementStream()
                .filter(Instruction.class::isInstance)
                .forEach(element -> code.add(text(element))));
    return code;
  }

  private static String text(CodeElement element) {
    return switch (element) {
      case LoadInstruction load -> load.opcode() + " " + load.slot();
      case FieldInstruction field -> field.opcode() + " " + field.name().stringValue();
      case InvokeDynamicInstruction call -> call.bootstrapMethod().owner().displayName();
      case InvokeInstruction call ->
          call.owner().asInternalName() + "." + call.name().stringValue();
      default -> String.valueOf(((Instruction) element).opcode());
    };
  }
}
