package dev.rediscover.lessons.inspection;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.AccessFlag;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// Lets code that was compiled against the reference call a method that a learner has made static,
/// or given other parameter or return types. The board accepts such a change, because it compiles
/// the tests against the learner's code, but the JVM links only to the exact signature.
@NullMarked
public final class SignatureBridges {
  /// A static method gets this suffix if its bridge would have the same name and type.
  private static final String SUFFIX = "$static";

  private final Map<ConstantDesc, ConstantDesc> renamed = new HashMap<>();

  private SignatureBridges() {}

  /// Returns the class files, with a bridge method for each changed signature.
  ///
  /// @param reference finds a class of the reference by its internal name
  public static Map<String, byte[]> addTo(
      Map<String, byte[]> classes, Function<String, Optional<ClassModel>> reference) {
    var bridges = new SignatureBridges();
    var result = new TreeMap<>(classes);
    result.replaceAll((_, file) -> {
      ClassModel own = ClassFile.of().parse(file);
      return reference
          .apply(own.thisClass().asInternalName())
          .filter(given -> !own.flags().has(AccessFlag.INTERFACE) && !onlyIn(given, own).isEmpty())
          .map(given -> ClassFile.of().transformClass(own, bridges.bridging(own, given)))
          .orElse(file);
    });
    if (!bridges.renamed.isEmpty()) {
      result.replaceAll(
          (_, file) -> CallSubstitution.rewrite(ClassFile.of().parse(file), bridges::redirect));
    }
    return result;
  }

  private ClassTransform bridging(ClassModel own, ClassModel given) {
    ClassDesc owner = own.thisClass().asSymbol();
    List<MethodModel> missing = onlyIn(given, own);
    List<MethodModel> added = onlyIn(own, given);
    return (type, element) -> {
      if (!(element instanceof MethodModel method)
          || !overloads(added, method).equals(List.of(method))) {
        type.with(element);
        return;
      }
      String name = method.methodName().stringValue();
      MethodTypeDesc signature = method.methodTypeSymbol();
      for (MethodModel wanted : overloads(missing, method)) {
        if (canCall(wanted, method)) {
          addBridge(type, owner, wanted, method);
          if (wanted.methodTypeSymbol().equals(signature)) {
            renamed.put(handle(owner, name, signature), handle(owner, name + SUFFIX, signature));
            name += SUFFIX;
          }
        }
      }
      type.withMethod(name, signature, method.flags().flagsMask(), method::forEach);
    };
  }

  /// The accessible methods of a class that the other one does not declare in the same way.
  private static List<MethodModel> onlyIn(ClassModel one, ClassModel other) {
    List<String> declared = other.methods().stream().map(SignatureBridges::key).toList();
    return one.methods().stream()
        .filter(method -> !method.flags().has(AccessFlag.PRIVATE))
        .filter(
            method -> !method.flags().has(AccessFlag.SYNTHETIC) && !declared.contains(key(method)))
        .toList();
  }

  private static String key(MethodModel method) {
    return RecordMembers.key(method) + isStatic(method);
  }

  private static boolean isStatic(MethodModel method) {
    return method.flags().has(AccessFlag.STATIC);
  }

  private static List<MethodModel> overloads(List<MethodModel> methods, MethodModel method) {
    int count = method.methodTypeSymbol().parameterCount();
    return methods.stream()
        .filter(one -> one.methodName().equalsString(method.methodName().stringValue()))
        .filter(one -> one.methodTypeSymbol().parameterCount() == count)
        .toList();
  }

  /// A bridge cannot supply a missing receiver or result.
  private static boolean canCall(MethodModel wanted, MethodModel target) {
    return (isStatic(target) || !isStatic(wanted)) && (isVoid(wanted) || !isVoid(target));
  }

  private static boolean isVoid(MethodModel method) {
    return method.methodTypeSymbol().returnType().equals(ConstantDescs.CD_void);
  }

  private static void addBridge(
      ClassBuilder type, ClassDesc owner, MethodModel wanted, MethodModel target) {
    String name = wanted.methodName().stringValue();
    MethodTypeDesc from = wanted.methodTypeSymbol();
    MethodTypeDesc to = target.methodTypeSymbol();
    Opcode call =
        name.equals(ConstantDescs.INIT_NAME) ? Opcode.INVOKESPECIAL : Opcode.INVOKEVIRTUAL;
    int flags = ClassFile.ACC_PUBLIC | (wanted.flags().flagsMask() & ClassFile.ACC_STATIC);
    type.withMethodBody(
        name,
        from,
        flags,
        code -> {
          if (!isStatic(target)) {
            code.aload(0);
          }
          for (int i = 0; i < from.parameterCount(); i++) {
            code.loadLocal(TypeKind.from(from.parameterType(i)), code.parameterSlot(i));
            convert(code, from.parameterType(i), to.parameterType(i));
          }
          code.invoke(isStatic(target) ? Opcode.INVOKESTATIC : call, owner, name, to, false);
          if (!isVoid(wanted)) {
            convert(code, to.returnType(), from.returnType());
          }
          code.return_(TypeKind.from(from.returnType()));
        });
  }

  /// Converts the value on top of the stack, as a cast does.
  private static void convert(CodeBuilder code, ClassDesc from, ClassDesc to) {
    if (from.isPrimitive() && to.isPrimitive()) {
      code.conversion(TypeKind.from(from), TypeKind.from(to));
    } else if (from.isPrimitive()) {
      code.invokestatic(boxed(from), "valueOf", MethodTypeDesc.of(boxed(from), from)).checkcast(to);
    } else if (to.isPrimitive()) {
      code.checkcast(boxed(to))
          .invokevirtual(boxed(to), to.displayName() + "Value", MethodTypeDesc.of(to));
    } else {
      code.checkcast(to);
    }
  }

  private static ClassDesc boxed(ClassDesc primitive) {
    MethodType getter = MethodType.methodType(Class.forPrimitiveName(primitive.displayName()));
    return ClassDesc.of(getter.wrap().returnType().getName());
  }

  private static ConstantDesc handle(ClassDesc owner, String name, MethodTypeDesc type) {
    return MethodHandleDesc.ofMethod(DirectMethodHandleDesc.Kind.STATIC, owner, name, type);
  }

  /// Gives a call or a method reference the new name of its static method.
  private void redirect(CodeBuilder code, CodeElement element) {
    if (element instanceof InvokeInstruction call
        && call.opcode() == Opcode.INVOKESTATIC
        && renamed.containsKey(
            handle(call.owner().asSymbol(), call.name().stringValue(), call.typeSymbol()))) {
      code.invokestatic(
          call.owner().asSymbol(), call.name().stringValue() + SUFFIX, call.typeSymbol());
    } else if (element instanceof InvokeDynamicInstruction call) {
      var arguments = call.bootstrapArgs().stream().map(one -> renamed.getOrDefault(one, one));
      code.invokedynamic(
          call.invokedynamic().asSymbol().withArgs(arguments.toArray(ConstantDesc[]::new)));
    } else {
      code.with(element);
    }
  }
}
