package dev.rediscover.server.allocation;

import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_void;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.net.URL;
import java.util.List;
import java.util.regex.Pattern;

/// Loads a second copy of the project's classes, in which the server calls
/// [AllocationPoints#before(String)] before each allocation. Test classes are copied unchanged.
///
/// An allocation is a `new`, a capturing lambda, a string concatenation, or a call of one of the
/// JDK's common allocating methods. The JDK's own code is not instrumented.
final class InstrumentingLoader extends ClassLoader {
  /// Lua's binding is copied too, because a native library belongs to one class loader.
  private static final List<String> COPIED =
      List.of("dev.rediscover.", "party.iroiro.luajava.", "com.badlogic.gdx.");

  private static final Pattern ALLOCATING_METHOD =
      Pattern.compile(
          "add(All|First|Last)?|offer|push|put(All|IfAbsent)?|compute(IfAbsent)?|merge|clone"
              + "|copyOf(Range)?|of|sort|stream|iterator|collect|to(Array|List|String|LowerCase"
              + "|UpperCase)|append|format|getBytes|substring|split|join|allocate");
  private static final ClassDesc POINTS = ClassDesc.of(AllocationPoints.class.getName());
  private static final MethodTypeDesc BEFORE = MethodTypeDesc.of(CD_void, CD_String);

  private final ClassFile classFiles =
      ClassFile.of(
          ClassFile.ClassHierarchyResolverOption.of(
              ClassHierarchyResolver.ofClassLoading(getParent()).cached()));

  InstrumentingLoader() {
    super(InstrumentingLoader.class.getClassLoader());
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    Class<?> loaded = findLoadedClass(name);
    if (loaded != null) {
      return loaded;
    }
    boolean isCopied = COPIED.stream().anyMatch(name::startsWith);
    URL file = isCopied ? getResource(name.replace('.', '/') + ".class") : null;
    if (file == null) {
      return super.loadClass(name, resolve);
    }
    try (InputStream in = file.openStream()) {
      boolean isServer =
          name.startsWith("dev.rediscover.")
              && !name.startsWith("dev.rediscover.lessons.")
              && !file.getPath().contains("/test-classes/");
      byte[] bytes = isServer ? instrument(name, in.readAllBytes()) : in.readAllBytes();
      return defineClass(name, bytes, 0, bytes.length);
    } catch (IOException unreadable) {
      throw new ClassNotFoundException(name, unreadable);
    }
  }

  private byte[] instrument(String name, byte[] bytes) {
    return classFiles.transformClass(
        classFiles.parse(bytes),
        ClassTransform.transformingMethodBodies(
            CodeTransform.ofStateful(() -> new MethodInstrumenter(name))));
  }

  private static final class MethodInstrumenter implements CodeTransform {
    private final String className;
    private int line;
    private int count;

    MethodInstrumenter(String className) {
      this.className = className;
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
      if (element instanceof LineNumber number) {
        line = number.line();
      } else if (allocates(element)) {
        code.loadConstant(className + ":" + line + "#" + ++count)
            .invokestatic(POINTS, "before", BEFORE);
      }
      code.with(element);
    }
  }

  private static boolean allocates(CodeElement element) {
    return switch (element) {
      case NewObjectInstruction _,
          NewPrimitiveArrayInstruction _,
          NewReferenceArrayInstruction _,
          NewMultiArrayInstruction _ ->
          true;
      case InvokeDynamicInstruction call ->
          call.typeSymbol().parameterCount() > 0 && !call.typeSymbol().returnType().isPrimitive();
      case InvokeInstruction call ->
          !call.owner().asInternalName().startsWith("dev/rediscover/")
              && ALLOCATING_METHOD.matcher(call.name().stringValue()).matches();
      default -> false;
    };
  }
}
