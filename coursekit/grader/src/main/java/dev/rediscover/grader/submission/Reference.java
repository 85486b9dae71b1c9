package dev.rediscover.grader.submission;

import dev.rediscover.lessons.course.SourcePaths;
import dev.rediscover.lessons.inspection.RecordMembers;
import dev.rediscover.lessons.inspection.ReferenceProfile;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// What our own solution of a module uses, read from its class files: nobody has to do without it.
final class Reference {
  /// Its class files. A model of one that is read already belongs to one thread.
  private final Map<String, byte[]> files = new HashMap<>();

  private final ReferenceProfile profile;

  /// @param folder the solution's classes
  Reference(Path folder) {
    var classes = new ArrayList<ClassModel>();
    for (byte[] bytes : SourcePaths.classesIn(folder).values()) {
      classes.add(ClassFile.of().parse(bytes));
      files.put(classes.getLast().thisClass().asInternalName(), bytes);
    }
    profile = ReferenceProfile.of(classes);
  }

  ReferenceProfile profile() {
    return profile;
  }

  /// True if the solution has a class of this name.
  boolean has(String type) {
    return files.containsKey(type);
  }

  /// An empty class, by binary name, for each named class of the solution that is not among these.
  /// Without it, the JVM would refuse a whole test class in which one method uses a deleted class.
  Map<String, byte[]> placeholders(Set<String> present) {
    var empty = new HashMap<String, byte[]>();
    files.forEach((name, bytes) -> {
      if (!present.contains(name) && !name.matches(".*\\$\\d.*")) {
        empty.put(name.replace('/', '.'), emptied(ClassFile.of().parse(bytes)));
      }
    });
    return empty;
  }

  private static byte[] emptied(ClassModel ours) {
    return ClassFile.of()
        .build(
            ours.thisClass().asSymbol(),
            type -> {
              type.withFlags(ours.flags().flagsMask());
              ours.superclass().ifPresent(parent -> type.withSuperclass(parent.asSymbol()));
            });
  }

  /// The class file of one that the solution has.
  byte[] file(String type) {
    return files.get(type);
  }

  Optional<ClassModel> type(String name) {
    return Optional.ofNullable(files.get(name)).map(ClassFile.of()::parse);
  }

  /// Our method of the same name and type as this one.
  Optional<MethodModel> method(String type, MethodModel theirs) {
    return type(type).stream()
        .flatMap(ours -> ours.methods().stream())
        .filter(ours -> RecordMembers.key(ours).equals(RecordMembers.key(theirs)))
        .findFirst();
  }

  /// What the compiler makes of our record of the same name and components as this class, by name and type.
  Map<String, MethodModel> made(ClassModel theirs) {
    return type(theirs.thisClass().asInternalName())
        .filter(ours -> RecordMembers.components(ours).equals(RecordMembers.components(theirs)))
        .map(RecordMembers::made)
        .orElse(Map.of());
  }
}
