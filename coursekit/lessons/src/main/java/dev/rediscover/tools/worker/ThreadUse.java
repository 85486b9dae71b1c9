package dev.rediscover.tools.worker;

import dev.rediscover.lessons.io.FileBytes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/// Finds the tests that have threads of their own, themselves or through other methods of their class: what
/// they say may depend on luck, so one run proves little.
public final class ThreadUse {
  private static final Set<String> TYPES =
      Set.of(
          "java/lang/Thread",
          "java/lang/Thread$Builder",
          "java/util/concurrent/CountDownLatch",
          "java/util/concurrent/CyclicBarrier",
          "java/util/concurrent/ExecutorService",
          "java/util/concurrent/Executors",
          "java/util/concurrent/Phaser");

  private ThreadUse() {}

  /// True if a test has.
  ///
  /// @param test `dev.rediscover.store.StripedStoreTest#put_fromManyThreads`
  public static boolean by(String test, Path testClasses) {
    int hash = test.indexOf('#');
    Path file = testClasses.resolve(test.substring(0, hash).replace('.', '/') + ".class");
    if (!Files.exists(file)) {
      return false;
    }
    return by(test.substring(hash + 1), ClassFile.of().parse(FileBytes.read(file)));
  }

  private static boolean by(String test, ClassModel type) {
    Deque<String> open = new ArrayDeque<>();
    Set<String> seen = new HashSet<>();
    open.add(test);
    while (!open.isEmpty()) {
      String name = open.remove();
      if (!seen.add(name)) {
        continue;
      }
      for (MethodModel method : type.methods()) {
        String own = method.methodName().stringValue();
        if (method.code().isEmpty()
            || !own.equals(name) && !own.startsWith("lambda$" + name + "$")) {
          continue;
        }
        for (CodeElement element : method.code().get()) {
          if (element instanceof InvokeInstruction call) {
            String owner = call.owner().asInternalName();
            if (TYPES.contains(owner) && !call.name().equalsString("currentThread")) {
              return true;
            }
            if (owner.equals(type.thisClass().asInternalName())) {
              open.add(call.name().stringValue());
            }
          } else if (element instanceof NewObjectInstruction made
              && TYPES.contains(made.className().asInternalName())) {
            return true;
          }
        }
      }
    }
    return false;
  }
}
