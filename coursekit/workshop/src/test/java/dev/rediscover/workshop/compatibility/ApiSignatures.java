package dev.rediscover.workshop.compatibility;

import java.io.IOException;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.reflect.AccessFlag;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Describes the public API of class files, one fact per line.
final class ApiSignatures {
  private ApiSignatures() {}

  static SortedSet<String> of(List<Path> classFiles) throws IOException {
    SortedSet<String> lines = new TreeSet<>();
    for (Path file : classFiles) {
      add(ClassFile.of().parse(file), lines);
    }
    return lines;
  }

  private static void add(ClassModel type, SortedSet<String> lines) {
    if (!isVisible(type.flags())) {
      return;
    }
    String name = shorten(type.thisClass().asInternalName());
    lines.add(name + (type.flags().has(AccessFlag.INTERFACE) ? " interface" : " class"));
    if (!type.flags().has(AccessFlag.FINAL)) {
      lines.add(name + " extensible");
    }
    Stream.concat(type.superclass().stream(), type.interfaces().stream())
        .map(parent -> shorten(parent.asInternalName()))
        .filter(parent -> !parent.equals("Object"))
        .forEach(parent -> lines.add(name + " is " + parent));
    type.fields().stream()
        .filter(field -> isVisible(field.flags()))
        .forEach(field ->
            addMember(name, field.fieldName() + ":" + field.fieldType(), field.flags(), lines));
    type.methods().stream()
        .filter(method -> isVisible(method.flags()))
        .forEach(method -> addMethod(name, method, lines));
  }

  private static void addMethod(String type, MethodModel method, SortedSet<String> lines) {
    String member = method.methodName() + "" + method.methodType();
    addMember(type, member, method.flags(), lines);
    if (method.flags().has(AccessFlag.ABSTRACT)
        && method.findAttribute(Attributes.annotationDefault()).isEmpty()) {
      lines.add(type + " requires " + shorten(member));
    }
  }

  private static void addMember(
      String type, String member, AccessFlags flags, SortedSet<String> lines) {
    String modifier = flags.has(AccessFlag.STATIC) ? " static " : " ";
    lines.add(type + modifier + shorten(member));
  }

  private static boolean isVisible(AccessFlags flags) {
    return !flags.flags().contains(AccessFlag.SYNTHETIC)
        && (flags.flags().contains(AccessFlag.PUBLIC)
            || flags.flags().contains(AccessFlag.PROTECTED));
  }

  private static String shorten(String text) {
    return text.replace("dev/rediscover/", "").replace("java/lang/", "");
  }
}
