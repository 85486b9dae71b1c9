package dev.rediscover.replication;

import dev.rediscover.lessons.question.HuntPack;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.MethodModel;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Constructor;
import java.util.List;
import java.util.Map;

/// Subclasses of your protocol classes with the reference's handlers of exercise 4.9. Their
/// bytecode comes from the bug hunts' archive, so that the tests do not contain that exercise's
/// solution.
final class ReferenceTimers {
  private static final Map<String, byte[]> REFERENCE = HuntPack.with("4.31").right();
  private static final Constructor<?> PRIMARY =
      subclass(PrimaryProtocol.class, List.of("sendHeartbeats", "onKeepalive", "checkReplica"));
  private static final Constructor<?> REPLICA =
      subclass(
          ReplicaProtocol.class,
          List.of("onDisconnect", "connectIfDue", "checkTimeout", "sendHeartbeat"));

  private ReferenceTimers() {}

  static PrimaryProtocol addTo(PrimaryProtocol own) {
    return (PrimaryProtocol) create(PRIMARY, own.primary, own.stream, own.effects);
  }

  static ReplicaProtocol addTo(ReplicaProtocol own) {
    return (ReplicaProtocol) create(REPLICA, own.link, own.stream, own.effects);
  }

  private static Object create(Constructor<?> constructor, Object... arguments) {
    try {
      return constructor.newInstance(arguments);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Constructor<?> subclass(Class<?> protocol, List<String> handlers) {
    ClassDesc parent = ClassDesc.of(protocol.getName());
    byte[] file =
        ClassFile.of()
            .build(
                parent.nested("ReferenceTimers"),
                type -> {
                  type.withSuperclass(parent);
                  for (MethodModel method :
                      ClassFile.of().parse(REFERENCE.get(protocol.getName())).methods()) {
                    if (method.methodName().equalsString(ConstantDescs.INIT_NAME)) {
                      addConstructor(type, parent, method.methodTypeSymbol());
                    } else if (handlers.contains(method.methodName().stringValue())) {
                      type.with(method);
                    }
                  }
                });
    try {
      return MethodHandles.lookup().defineClass(file).getDeclaredConstructors()[0];
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Adds a constructor that passes its arguments, which are all references, to the superclass.
  private static void addConstructor(
      ClassBuilder type, ClassDesc parent, MethodTypeDesc signature) {
    type.withMethodBody(
        ConstantDescs.INIT_NAME,
        signature,
        0,
        code -> {
          for (int slot = 0; slot <= signature.parameterCount(); slot++) {
            code.aload(slot);
          }
          code.invokespecial(parent, ConstantDescs.INIT_NAME, signature).return_();
        });
  }
}
