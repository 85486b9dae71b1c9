package dev.rediscover.lessons.inspection;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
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
import java.lang.reflect.AccessFlag;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// Decides which classes and methods of a submission the grader refuses to run. The classes must
/// have been through [CallSubstitution].
@NullMarked
public final class Inspector {
  /// The package of the given Raft types, and of the project track's `Raft`.
  public static final String RAFT_PACKAGE = "dev/rediscover/project/raft/";

  /// The host's only type without file or network access that a Raft has reason to name.
  public static final String STATE_MACHINE = RAFT_PACKAGE + "host/HostedStateMachine";

  private static final String WHY = ", which no solution needs.";

  private final Rules rules;
  private final ReferenceProfile reference;
  private final Predicate<String> isCourse;
  private final boolean isCohort;

  /// Creates the inspector of one submission.
  ///
  /// @param isCourse whether a class is the submission's own, or one of an earlier week
  /// @param isCohort whether the rules for [Predictions] apply
  public Inspector(ReferenceProfile reference, Predicate<String> isCourse, boolean isCohort) {
    this.rules = new Rules(reference);
    this.reference = reference;
    this.isCourse = isCourse;
    this.isCohort = isCohort;
  }

  /// The text of a reference's generated profile. It omits the uses that are allowed anyway, so it
  /// does not reveal how the solution works.
  public static String profileText(List<ClassModel> classes) {
    var strict =
        new Inspector(
            ReferenceProfile.of(classes, _ -> false, _ -> false), Inspector::isGuidedTrack, false);
    return ReferenceProfile.of(classes, type -> !strict.isAllowed(type), strict::refuses).text();
  }

  private boolean refuses(MemberRefEntry used) {
    String type = used.type().stringValue();
    // A bootstrap method is not called by any instruction.
    return !type.startsWith("(Ljava/lang/invoke/MethodHandles$Lookup;")
        && member("", used).isPresent();
  }

  /// Whether a class that main sources can name belongs to the weeks or the drills.
  static boolean isGuidedTrack(String name) {
    return name.startsWith("dev/rediscover/") && !name.startsWith(RAFT_PACKAGE);
  }

  /// Why a class cannot be used at all.
  public Optional<String> refusal(ClassModel model) {
    return model.methods().stream()
        .filter(method -> method.flags().has(AccessFlag.NATIVE))
        .findFirst()
        .map(method -> sentence(model, method, "is native"))
        .or(() -> kind(model).map(type -> simpleName(model) + " is a " + type + WHY));
  }

  /// Why a method must not run.
  public Optional<String> refusal(ClassModel model, MethodModel method) {
    return wrong(model, method).map(what -> sentence(model, method, what));
  }

  /// The sentence that refuses a method for what it does.
  public static String sentence(ClassModel model, MethodModel method, String what) {
    return title(model, method) + " " + what + WHY;
  }

  /// A method's name in messages.
  public static String title(ClassModel model, MethodModel method) {
    String type = simpleName(model);
    return switch (method.methodName().stringValue()) {
      case "<init>" -> "the constructor of " + type;
      case "<clinit>" -> "a static field or block of " + type;
      case String name -> type + "." + name;
    };
  }

  private static String simpleName(ClassModel model) {
    String name = model.thisClass().asInternalName();
    return name.substring(name.lastIndexOf('/') + 1);
  }

  /// Whether a method could make objects equal that differ in the reference.
  private boolean changesEquality(ClassModel model, MethodModel method) {
    String type = model.thisClass().asInternalName();
    if (RecordMembers.isWrittenEquals(method)) {
      return reference.has(type) && !reference.writesEquals(type);
    }
    // The grader can restore a record's constructor only if the components are the same.
    return method.methodName().equalsString("<init>")
        && reference.hasOtherRecord(model)
        && !RecordMembers.handsOver(method);
  }

  private Optional<String> kind(ClassModel model) {
    if (isCohort && Predictions.inherits(model)) {
      return model.superclass().map(Inspector::shown);
    }
    if (model.superclass().isPresent() && !isAllowed(model.superclass().get().asInternalName())) {
      return model.superclass().map(Inspector::shown);
    }
    return model.interfaces().stream()
        .filter(type -> !isAllowed(type.asInternalName()))
        .findFirst()
        .map(Inspector::shown);
  }

  private static String shown(ClassEntry type) {
    return type.asInternalName().replace('/', '.');
  }

  /// What a method does that it must not do.
  private Optional<String> wrong(ClassModel model, MethodModel method) {
    if (method.code().isEmpty()) {
      return Optional.empty();
    }
    if (changesEquality(model, method)) {
      return Optional.of("overrides the equality that the tests rely on");
    }
    if (ForeignFields.areIn(method)) {
      return Optional.of("looks up fields of a class that is chosen at run time");
    }
    if (isCohort && Predictions.runsCode(model, method)) {
      return Optional.of("runs the code whose result it should predict");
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
      case InvokeInstruction call -> member(user, call.method());
      case FieldInstruction field -> member(user, field.field());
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

  static String internal(ClassDesc type) {
    String descriptor = type.descriptorString();
    return type.isClassOrInterface()
        ? descriptor.substring(1, descriptor.length() - 1)
        : descriptor;
  }

  private Optional<String> member(String user, MemberRefEntry used) {
    String owner = used.owner().asInternalName();
    return member(user, owner, used.name().stringValue(), used.type().stringValue());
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
        || (!owner.startsWith("[")
            && !isCourse.test(owner)
            && !rules.allows(owner, name, descriptor))) {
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
    String element = name.substring(name.lastIndexOf('[') + 1);
    if (!element.equals(name)) {
      if (!element.startsWith("L")) {
        return true;
      }
      element = element.substring(1, element.length() - 1);
    }
    return isCourse.test(element) || rules.allows(element);
  }
}
