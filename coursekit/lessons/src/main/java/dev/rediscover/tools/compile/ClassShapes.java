package dev.rediscover.tools.compile;

import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.ConstantValueAttribute;
import java.lang.classfile.attribute.ExceptionsAttribute;
import java.lang.classfile.attribute.PermittedSubclassesAttribute;
import java.lang.classfile.attribute.RecordAttribute;
import java.lang.classfile.attribute.SignatureAttribute;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.reflect.AccessFlag;
import java.util.List;
import java.util.TreeSet;

/// What other classes can see of a class: while it stays the same, they need not be compiled again.
final class ClassShapes {
  private ClassShapes() {}

  /// The shape of a class. It is empty for a local or anonymous class, which no other file can name.
  static String of(ClassModel model) {
    if (model.findAttribute(Attributes.enclosingMethod()).isPresent()) {
      return "";
    }
    var seen = new TreeSet<String>();
    for (MethodModel method : model.methods()) {
      if (!method.flags().has(AccessFlag.PRIVATE)
          && !method.methodName().equalsString("<clinit>")) {
        String name = method.methodName().stringValue() + method.methodType().stringValue();
        seen.add(name + method.flags().flagsMask() + details(method));
      }
    }
    for (FieldModel field : model.fields()) {
      if (!field.flags().has(AccessFlag.PRIVATE) && !field.flags().has(AccessFlag.SYNTHETIC)) {
        String name = field.fieldName().stringValue() + ":" + field.fieldType().stringValue();
        seen.add(name + field.flags().flagsMask() + details(field));
      }
    }
    // Only this attribute says whether a nested class is private or static.
    model.findAttribute(Attributes.innerClasses()).stream()
        .flatMap(nested -> nested.classes().stream())
        .filter(nested -> nested.innerClass().equals(model.thisClass()))
        .forEach(self -> seen.add("nested " + self.flagsMask()));
    String parents = names(model.superclass().stream().toList()) + names(model.interfaces());
    return model.flags().flagsMask() + parents + details(model) + seen;
  }

  private static String details(AttributedElement element) {
    var details = new StringBuilder();
    for (var attribute : element.attributes()) {
      switch (attribute) {
        // The compiler copies a constant into the classes that use it.
        case ConstantValueAttribute value -> details.append(value.constant().constantValue());
        case SignatureAttribute generic -> details.append(generic.signature().stringValue());
        case ExceptionsAttribute thrown -> details.append(names(thrown.exceptions()));
        case PermittedSubclassesAttribute sealed ->
            details.append(names(sealed.permittedSubclasses()));
        // Record patterns depend on the order of the components.
        case RecordAttribute record ->
            record.components().forEach(part -> details.append(part.name().stringValue() + ","));
        default -> {}
      }
    }
    return details.toString();
  }

  private static String names(List<ClassEntry> types) {
    return types.stream().map(ClassEntry::asInternalName).toList().toString();
  }
}
