package dev.rediscover.tools.serve;

import dev.rediscover.lessons.course.HandoutLayout;
import dev.rediscover.lessons.io.Unchecked;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// A compiled week of the learner's, in which the reference can replace any exercise methods.
@NullMarked
public final class ReferenceSwap {
  private final ClassSet compiled;
  private final ClassSet mine = new ClassSet();
  private final ClassSet reference;
  private final StarterMethods starter;

  private ReferenceSwap(Path root, Path module, ClassSet reference) {
    this.reference = reference;
    compiled = Unchecked.get(() -> ClassSet.read(module.resolve("target/classes")));
    mine.addAll(compiled);
    starter = Unchecked.get(() -> StarterMethods.read(root, module, reference));
    new ReferenceGraft(mine, reference, starter).addMissingMethods();
  }

  /// The swap for a week's module, unless a handout withholds its reference.
  public static Optional<ReferenceSwap> of(Path root, Path module) {
    return HandoutLayout.lacksReference(root, module)
        ? Optional.empty()
        : Optional.of(new ReferenceSwap(root, module, referenceOf(root, module)));
  }

  private static ClassSet referenceOf(Path root, Path module) {
    Path jar = root.resolve("solutions/" + module.getFileName()).resolve(HandoutLayout.COMPILED);
    return Files.exists(jar)
        ? Unchecked.get(() -> ClassSet.read(jar))
        : ClassSet.referenceOf(module);
  }

  /// The exercise of each method that the learner writes.
  public Map<MemberId, String> exercises() {
    return starter.exercises();
  }

  /// The class of a method, if the reference can replace it only as a whole.
  public Optional<DesignedClass> designedClassOf(MemberId method) {
    return starter.designed().stream()
        .filter(type -> type.events().containsKey(method))
        .findFirst();
  }

  /// The classes that change when the reference replaces those of the methods that are this week's.
  ///
  /// @param wholeFiles whether it replaces all of their files, including the fields
  public ClassSet with(Collection<MemberId> methods, boolean wholeFiles) {
    var classes = new ClassSet();
    classes.addAll(mine);
    var graft = new ReferenceGraft(classes, reference, starter);
    for (MemberId method : methods.stream().filter(exercises()::containsKey).toList()) {
      if (wholeFiles || designedClassOf(method).isPresent()) {
        classes.addWithNested(method.outerClass(), reference);
      } else if (mine.method(method).isPresent()) {
        graft.replace(method);
      }
    }
    classes.removeSame(compiled);
    return classes;
  }

  /// Where the learner's method is, such as `Dict.java:42`.
  public String place(MemberId method) {
    String file = method.outerClass().replaceFirst(".*/", "") + ".java";
    boolean isOpen =
        mine.method(method).stream()
            .anyMatch(
                code -> !PlaceholderText.in(code, exercises().getOrDefault(method, "")).isEmpty());
    return code(method).stream()
            .flatMap(each -> each instanceof LineNumber at ? Stream.of(at.line()) : Stream.empty())
            .min(Integer::compare)
            .map(line -> file + ":" + line)
            .orElse(file)
        + (isOpen ? ", not written yet" : "");
  }

  /// The fields that the learner has added to the starter's classes, and that a method uses
  /// directly or through its lambdas and helpers. The reference neither reads nor updates them.
  public Set<MemberId> addedFields(MemberId method) {
    var fields = new LinkedHashSet<MemberId>();
    var reached = new ArrayList<>(List.of(method));
    for (int i = 0; i < reached.size(); i++) {
      var callees = new LinkedHashSet<MemberId>();
      for (CodeElement element : code(reached.get(i))) {
        switch (element) {
          case FieldInstruction use -> fields.add(MemberId.of(use.field()));
          case InvokeInstruction call -> callees.add(MemberId.of(call.method()));
          case InvokeDynamicInstruction call ->
              call.invokedynamic().bootstrap().arguments().stream()
                  .filter(MethodHandleEntry.class::isInstance)
                  .forEach(
                      each -> callees.add(MemberId.of(((MethodHandleEntry) each).reference())));
          default -> {}
        }
      }
      callees.removeIf(id -> exercises().containsKey(id) || reached.contains(id));
      reached.addAll(callees);
    }
    fields.removeIf(field ->
        !isVariable(mine, field)
            || isVariable(reference, field)
            || reference.type(field.owner()).isEmpty());
    return fields;
  }

  private static boolean isVariable(ClassSet classes, MemberId field) {
    int constant = ClassFile.ACC_STATIC | ClassFile.ACC_FINAL;
    return classes.type(field.owner()).stream()
        .flatMap(type -> type.fields().stream())
        .filter(each -> (each.flags().flagsMask() & constant) != constant)
        .anyMatch(each -> each.fieldName().equalsString(field.name()));
  }

  private List<CodeElement> code(MemberId method) {
    return mine.method(method)
        .flatMap(MethodModel::code)
        .map(CodeModel::elementList)
        .orElse(List.of());
  }
}
