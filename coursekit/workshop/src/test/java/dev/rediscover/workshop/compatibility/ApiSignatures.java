package dev.rediscover.workshop.compatibility;

import java.io.IOException;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Lists the public API of the compiled weeks, drills, client library and test support, one fact
/// per line. Run as a program in a built checkout, it prints the signature file for that release.
final class ApiSignatures {
  private static final List<String> MODULES =
      List.of(
          "solutions/week01-cache",
          "solutions/week02-ttl-lru",
          "solutions/week03-replication",
          "solutions/week05-sharding",
          "solutions/week07-raft",
          "solutions/exercises",
          "coursekit/lessons",
          "coursekit/simulator");

  private ApiSignatures() {}

  public static void main(String[] args) throws IOException {
    of(Path.of(args[0])).forEach(System.out::println);
  }

  static SortedSet<String> of(Path root) throws IOException {
    SortedSet<String> lines = new TreeSet<>();
    for (String module : MODULES) {
      try (Stream<Path> files = Files.walk(root.resolve(module).resolve("target/classes"))) {
        for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
          add(ClassFile.of().parse(file), lines);
        }
      }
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
        .forEach(method ->
            addMember(name, method.methodName() + "" + method.methodType(), method.flags(), lines));
  }

  private static void addMember(
      String type, String member, AccessFlags flags, SortedSet<String> lines) {
    String modifier = flags.has(AccessFlag.STATIC) ? " static " : " ";
    lines.add(type + modifier + shorten(member));
    if (flags.flags().contains(AccessFlag.ABSTRACT)) {
      lines.add(type + " requires " + shorten(member));
    }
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
