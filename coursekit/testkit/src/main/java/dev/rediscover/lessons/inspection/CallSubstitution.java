package dev.rediscover.lessons.inspection;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodBuilder;
import java.lang.classfile.MethodElement;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.MethodRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.Map;
import java.util.Set;
import java.util.logging.Logger;
import org.jspecify.annotations.NullMarked;

/// Redirects a class's calls of some JDK methods to their [Substitutes].
@NullMarked
public final class CallSubstitution {
  private static final ClassDesc SUBSTITUTES = ClassDesc.of(Substitutes.class.getName());

  /// The class of each method whose overloads all have a substitute.
  private static final Map<String, Class<?>> OWNERS =
      Map.ofEntries(
          Map.entry("getenv", System.class),
          Map.entry("getProperties", System.class),
          Map.entry("getProperty", System.class),
          Map.entry("setProperty", System.class),
          Map.entry("clearProperty", System.class),
          Map.entry("getBoolean", Boolean.class),
          Map.entry("getInteger", Integer.class),
          Map.entry("getLong", Long.class),
          Map.entry("addShutdownHook", Runtime.class),
          Map.entry("addHandler", Logger.class),
          Map.entry("getHandlers", Logger.class));

  private static final Set<String> PRINTS_TO =
      Set.of("(Ljava/io/PrintStream;)V", "(Ljava/io/PrintWriter;)V");

  private CallSubstitution() {}

  /// The class with these calls redirected.
  public static ClassModel apply(ClassModel model) {
    for (PoolEntry entry : model.constantPool()) {
      if (entry instanceof MethodRefEntry method
          && (OWNERS.containsKey(method.name().stringValue())
              || method.name().equalsString("printStackTrace"))) {
        return ClassFile.of().parse(rewrite(model, CallSubstitution::redirect));
      }
    }
    return model;
  }

  /// Applies a change to all code. It must not alter the types on the stack.
  static byte[] rewrite(ClassModel model, CodeTransform change) {
    // Computing stack maps needs the class hierarchy, and the compiler's maps remain valid.
    return ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS)
        .transformClass(
            model,
            ClassTransform.transformingMethods((method, element) -> copy(method, element, change)));
  }

  private static void copy(MethodBuilder method, MethodElement element, CodeTransform change) {
    if (element instanceof CodeModel body) {
      method.withCode(code -> {
        body.forEach(each -> change.accept(code, each));
        body.findAttribute(Attributes.stackMapTable()).ifPresent(code::with);
      });
    } else {
      method.with(element);
    }
  }

  private static void redirect(CodeBuilder code, CodeElement element) {
    switch (element) {
      case InvokeInstruction call when hasSubstitute(call) -> {
        MethodTypeDesc type = call.typeSymbol();
        if (call.opcode() != Opcode.INVOKESTATIC) {
          type = type.insertParameterTypes(0, ConstantDescs.CD_Object);
        }
        code.invokestatic(SUBSTITUTES, call.name().stringValue(), type);
      }
      case InvokeDynamicInstruction call -> {
        var arguments = call.bootstrapArgs().stream().map(CallSubstitution::redirected);
        code.invokedynamic(
            call.invokedynamic().asSymbol().withArgs(arguments.toArray(ConstantDesc[]::new)));
      }
      default -> code.with(element);
    }
  }

  /// Redirects a static method reference, such as `System::getenv`.
  private static ConstantDesc redirected(ConstantDesc argument) {
    return argument instanceof DirectMethodHandleDesc handle
            && handle.kind() == DirectMethodHandleDesc.Kind.STATIC
            && hasSubstitute(handle.owner(), handle.methodName())
        ? MethodHandleDesc.ofMethod(
            handle.kind(), SUBSTITUTES, handle.methodName(), handle.invocationType())
        : argument;
  }

  private static boolean hasSubstitute(InvokeInstruction call) {
    // Every exception class inherits this method.
    return call.name().equalsString("printStackTrace")
        ? call.opcode() == Opcode.INVOKEVIRTUAL && PRINTS_TO.contains(call.type().stringValue())
        : hasSubstitute(call.owner().asSymbol(), call.name().stringValue());
  }

  private static boolean hasSubstitute(ClassDesc owner, String name) {
    Class<?> type = OWNERS.get(name);
    return type != null && type.descriptorString().equals(owner.descriptorString());
  }
}
