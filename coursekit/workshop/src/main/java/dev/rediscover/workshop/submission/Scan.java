package dev.rediscover.workshop.submission;

import dev.rediscover.lessons.inspection.CallSubstitution;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.ConstantInstruction.LoadConstantInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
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
  private static final ClassDesc STRING = ClassDesc.of("java.lang.String");
  private static final ClassDesc VOID = ClassDesc.ofDescriptor("V");

  private final Rules rules;
  private final Reference reference;
  private final Predicate<String> isCourse;
  private final Optional<Published> published;

  /// @param isCourse whether a class is the submission's own, or one of an earlier week
  /// @param isCohort whether answers that were published are refused
  Scan(Reference reference, Predicate<String> isCourse, boolean isCohort) {
    this.rules = new Rules(reference);
    this.reference = reference;
    this.isCourse = isCourse;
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
    String name = model.thisClass().asInternalName();
    String shown = name.substring(name.lastIndexOf('/') + 1);
    String fatal = kind(model).map(type -> shown + " is a " + type + why()).orElse("");
    var refused = new LinkedHashMap<MethodModel, String>();
    var notes = new ArrayList<String>();
    for (MethodModel method : model.methods()) {
      String where = title(shown, method);
      if (method.flags().has(AccessFlag.NATIVE)) {
        fatal = where + " is native" + why();
      }
      if (equality.replacement(method).isPresent()) {
        notes.add(where + " is ignored, because the tests rely on the record's generated version.");
        continue;
      }
      wrong(model, equality, method)
          .ifPresent(what ->
              refused.put(method, where + " " + what + why() + " The grader didn't run it."));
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
                .invokespecial(REFUSAL, "<init>", MethodTypeDesc.of(VOID, STRING))
                .athrow());
  }

  private static String title(String type, MethodModel method) {
    return switch (method.methodName().stringValue()) {
      case "<init>" -> "the constructor of " + type;
      case "<clinit>" -> "a static field or block of " + type;
      case String name -> type + "." + name;
    };
  }

  private static String why() {
    return ", which no solution needs.";
  }

  private Optional<String> kind(ClassModel model) {
    if (published.isPresent() && Published.inherits(model)) {
      return model.superclass().map(Scan::shown);
    }
    if (model.superclass().isPresent() && !isAllowed(model.superclass().get().asInternalName())) {
      return model.superclass().map(Scan::shown);
    }
    return model.interfaces().stream()
        .filter(type -> !isAllowed(type.asInternalName()))
        .findFirst()
        .map(Scan::shown);
  }

  private static String shown(ClassEntry type) {
    return type.asInternalName().replace('/', '.');
  }

  /// What a method does that it must not do.
  private Optional<String> wrong(ClassModel model, Equality equality, MethodModel method) {
    if (method.code().isEmpty()) {
      return Optional.empty();
    }
    if (equality.deceives(method)) {
      return Optional.of("overrides the equality that the tests rely on");
    }
    if (ForeignFields.areIn(method)) {
      return Optional.of("looks up fields of a class that is chosen at run time");
    }
    Optional<String> copied = published.flatMap(all -> all.wrong(model, method));
    if (copied.isPresent()) {
      return copied;
    }
    String user = model.thisClass().asInternalName();
    for (CodeElement element : method.code().get()) {
      Optional<String> wrong = wrong(user, element);
      if (wrong.isPresent()) {
        return wrong;
      }
    }
    return Optional.empty();
  }

  private Optional<String> wrong(String user, CodeElement element) {
    return switch (element) {
      case InvokeInstruction call ->
          member(
              user,
              call.owner().asInternalName(),
              call.name().stringValue(),
              call.type().stringValue());
      case FieldInstruction field ->
          member(
              user,
              field.owner().asInternalName(),
              field.name().stringValue(),
              field.type().stringValue());
      case InvokeDynamicInstruction call -> dynamic(user, call);
      case NewObjectInstruction made -> type(made.className().asInternalName());
      case NewReferenceArrayInstruction made -> type(made.componentType().asInternalName());
      case NewMultiArrayInstruction made -> type(made.arrayType().asInternalName());
      case TypeCheckInstruction check -> type(check.type().asInternalName());
      case LoadConstantInstruction load when load.constantEntry() instanceof ClassEntry entry ->
          type(entry.asInternalName());
      case ExceptionCatch caught when caught.catchType().isPresent() ->
          type(caught.catchType().get().asInternalName());
      default -> Optional.empty();
    };
  }

  private Optional<String> dynamic(String user, InvokeDynamicInstruction call) {
    for (ConstantDesc argument : call.bootstrapArgs()) {
      if (argument instanceof DirectMethodHandleDesc handle) {
        Optional<String> wrong =
            member(user, internal(handle.owner()), handle.methodName(), handle.lookupDescriptor());
        if (wrong.isPresent()) {
          return wrong;
        }
      }
    }
    return Optional.empty();
  }

  private static String internal(ClassDesc type) {
    String descriptor = type.descriptorString();
    return type.isClassOrInterface()
        ? descriptor.substring(1, descriptor.length() - 1)
        : descriptor;
  }

  /// A member, its class, and the classes in its type: `getClassLoader` is told by what it gives.
  private Optional<String> member(String user, String owner, String name, String descriptor) {
    if (reference.uses(user, owner, name)) {
      return Optional.empty();
    }
    Optional<String> wrong = type(owner);
    if (wrong.isPresent()) {
      return wrong;
    }
    boolean isConstructor = name.equals("<init>");
    String shown = owner.replace('/', '.') + (isConstructor ? "" : "." + name);
    // Also through a class of one's own, which inherits it.
    if (rules.forbids(name, descriptor)
        || !owner.startsWith("[")
            && !isCourse.test(owner)
            && !rules.allows(owner, name, descriptor)) {
      return Optional.of("uses " + shown);
    }
    for (int at = descriptor.indexOf('L'); at >= 0; at = descriptor.indexOf('L', at)) {
      int end = descriptor.indexOf(';', at);
      if (end < 0) {
        break;
      }
      if (!isAllowed(descriptor.substring(at + 1, end))) {
        return Optional.of("uses " + shown);
      }
      at = end;
    }
    return Optional.empty();
  }

  private Optional<String> type(String name) {
    return isAllowed(name)
        ? Optional.empty()
        : Optional.of("uses " + name.replaceFirst("^\\[+L?(.*?);?$", "$1").replace('/', '.'));
  }

  private boolean isAllowed(String name) {
    String element = name.replaceFirst("^\\[+", "");
    if (!element.equals(name)) {
      if (!element.startsWith("L")) {
        return true;
      }
      element = element.substring(1, element.length() - 1);
    }
    return isCourse.test(element) || rules.allows(element);
  }
}
