package dev.rediscover.workshop.proof;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.reflect.AccessFlag;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;

/// The public and protected members of classes, as texts.
final class VisibleMembers {
  private VisibleMembers() {}

  static Set<String> of(Collection<byte[]> classFiles) {
    var members = new TreeSet<String>();
    for (byte[] classFile : classFiles) {
      ClassModel model = ClassFile.of().parse(classFile);
      String type = model.thisClass().asInternalName().replace('/', '.');
      boolean isAnonymous = type.matches(".*\\$\\d+");
      if (isAnonymous
          || isPrivate(model)
          || type.endsWith("package-info")
          || type.endsWith("module-info")) {
        continue;
      }
      model.fields().stream()
          .filter(field -> isVisible(field.flags().flags()))
          .forEach(field -> members.add(type + "." + field.fieldName() + " " + field.fieldType()));
      model.methods().stream()
          .filter(method -> isVisible(method.flags().flags()))
          .forEach(method -> members.add(type + "." + method.methodName() + method.methodType()));
    }
    return members;
  }

  /// The accessors of a private record are public, but no other class can call them.
  private static boolean isPrivate(ClassModel model) {
    return model.findAttribute(Attributes.innerClasses()).stream()
        .flatMap(attribute -> attribute.classes().stream())
        .anyMatch(
            inner -> inner.innerClass().equals(model.thisClass()) && inner.has(AccessFlag.PRIVATE));
  }

  private static boolean isVisible(Set<AccessFlag> flags) {
    return (flags.contains(AccessFlag.PUBLIC) || flags.contains(AccessFlag.PROTECTED))
        && !flags.contains(AccessFlag.SYNTHETIC);
  }
}
