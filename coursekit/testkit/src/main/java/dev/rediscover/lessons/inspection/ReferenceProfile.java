package dev.rediscover.lessons.inspection;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.Fingerprint;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.FieldInstruction;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// What the rules need to know about a module's reference solution: its classes, and the APIs that
/// it uses, which a learner may therefore use too. Names are as in class files.
///
/// The grader reads the reference itself. The board reads a generated resource, because the
/// reference may be missing or not compiled.
@NullMarked
public final class ReferenceProfile {
  private final Set<String> facts;

  private ReferenceProfile(Set<String> facts) {
    this.facts = facts;
  }

  /// The profile of a reference's classes.
  public static ReferenceProfile of(List<ClassModel> classes) {
    return of(classes, _ -> true, _ -> true);
  }

  /// The same with only some of the classes and members that the reference uses.
  static ReferenceProfile of(
      List<ClassModel> classes,
      Predicate<String> keepsClass,
      Predicate<MemberRefEntry> keepsMember) {
    var facts = new HashSet<String>();
    for (ClassModel model : classes) {
      String name = model.thisClass().asInternalName();
      facts.add("class " + name);
      if (model.methods().stream().anyMatch(RecordMembers::isWrittenEquals)) {
        facts.add("equals " + name);
      }
      if (!RecordMembers.components(model).isEmpty()) {
        facts.add("record " + name);
        facts.add(components(model));
      } else {
        initializedFields(model).forEach((where, count) -> facts.add(assigns(model, where, count)));
      }
      for (PoolEntry entry : model.constantPool()) {
        if (entry instanceof ClassEntry type) {
          String used = type.asInternalName();
          // The compiler names Lookup in every class with a lambda.
          if (!used.startsWith("[") && !used.startsWith("java/lang/")) {
            facts.add("uses-package " + used.substring(0, Math.max(0, used.lastIndexOf('/'))));
            if (keepsClass.test(used)) {
              facts.add("uses-class " + used);
            }
          }
        } else if (entry instanceof MemberRefEntry member && keepsMember.test(member)) {
          facts.add(use(name, member.owner().asInternalName(), member.name().stringValue()));
        }
      }
    }
    return new ReferenceProfile(facts);
  }

  /// The path of a module's generated profile among the resources.
  public static String resource(String module) {
    return "dev/rediscover/lessons/inspection/" + module + ".txt";
  }

  /// The generated profile. A module that is never graded has none.
  static Optional<ReferenceProfile> generated(String module) {
    List<String> lines =
        FileBytes.resourceLines(ReferenceProfile.class, "/" + resource(module)).toList();
    return lines.isEmpty()
        ? Optional.empty()
        : Optional.of(new ReferenceProfile(new HashSet<>(lines)));
  }

  String text() {
    return String.join("\n", new TreeSet<>(facts)) + "\n";
  }

  /// Hashed, because the components of a private record are part of a solution.
  private static String components(ClassModel model) {
    byte[] components = RecordMembers.components(model).toString().getBytes(UTF_8);
    byte[] hash = Fingerprint.sha256().digest(components);
    String name = model.thisClass().asInternalName();
    return "components " + name + " " + HexFormat.of().formatHex(hash, 0, 16);
  }

  /// How many fields the constructors and the static initializer assign, by their method name.
  private static Map<String, Integer> initializedFields(ClassModel model) {
    var counts = new HashMap<String, Integer>();
    var seen = new HashSet<String>();
    for (MethodModel method : model.methods()) {
      String name = method.methodName().stringValue();
      if (name.startsWith("<")) {
        counts.putIfAbsent(name, 0);
        for (CodeElement element : method.code().orElseThrow()) {
          // Compilers differ in their synthetic fields.
          if (element instanceof FieldInstruction field
              && field.opcode() == (name.equals("<init>") ? Opcode.PUTFIELD : Opcode.PUTSTATIC)
              && !field.name().stringValue().contains("$")
              && seen.add(field.name().stringValue())) {
            counts.merge(name, 1, Integer::sum);
          }
        }
      }
    }
    return counts;
  }

  private static String assigns(ClassModel model, String method, int count) {
    return "assigns " + model.thisClass().asInternalName() + " " + method + " " + count;
  }

  /// Whether an initializer that the reference also has assigns more fields in this class.
  boolean initializesFewerFields(ClassModel model) {
    return initializedFields(model).entrySet().stream()
        .anyMatch(own ->
            IntStream.range(0, own.getValue())
                .anyMatch(fewer -> facts.contains(assigns(model, own.getKey(), fewer))));
  }

  private static String use(String user, String owner, String name) {
    return "uses " + user + " " + owner + "." + name;
  }

  /// Whether the reference's class `user` uses that member.
  boolean uses(String user, String owner, String name) {
    return facts.contains(use(user, owner, name));
  }

  boolean usesClass(String type) {
    return facts.contains("uses-class " + type);
  }

  boolean usesPackage(String name) {
    return facts.contains("uses-package " + name);
  }

  boolean has(String type) {
    return facts.contains("class " + type);
  }

  boolean writesEquals(String type) {
    return facts.contains("equals " + type);
  }

  /// Whether the reference has a record of this class's name, but with other components.
  boolean hasOtherRecord(ClassModel model) {
    return facts.contains("record " + model.thisClass().asInternalName())
        && !facts.contains(components(model));
  }
}
