package dev.rediscover.workshop.handout;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.StarterTree;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.ZipBytes;
import dev.rediscover.tools.source.MemoryCompiler;
import java.io.File;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodBuilder;
import java.lang.classfile.MethodElement;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.attribute.MethodParametersAttribute;
import java.lang.classfile.attribute.StackMapTableAttribute;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.Deflater;
import org.jspecify.annotations.NullMarked;

/// Packs a built module into a jar without the names of its local variables and parameters. File
/// names and line numbers stay, because failure reports print them.
///
/// The same classes always give the same bytes, so a release changes only the jars that differ.
@NullMarked
final class CompiledJar {
  /// The packages of predictions and bug hunts, whose reference code returns the answers.
  private static final String QUESTIONS = "dev/rediscover/(hunt|prediction)/.*";

  private static final ClassFile CLASS_FILE =
      ClassFile.of(
          ClassFile.DebugElementsOption.DROP_DEBUG,
          ClassFile.ConstantPoolSharingOption.NEW_POOL,
          // Computing stack maps would load classes. The original ones are copied instead.
          ClassFile.StackMapsOption.DROP_STACK_MAPS);

  private static final ClassTransform WITHOUT_NAMES =
      ClassTransform.transformingMethods(
          MethodTransform.dropping(MethodParametersAttribute.class::isInstance)
              .andThen(CompiledJar::copyWithStackMaps));

  private CompiledJar() {}

  /// The jar of a module that has no exercises.
  static byte[] of(Path module) {
    return pack(built(module));
  }

  /// The jar of a reference solution. It has the starter's predictions and bug hunts, because the
  /// week's tests and labs do not compile without these classes.
  static byte[] of(CourseModule week) {
    return withStarter(week, QUESTIONS);
  }

  /// The jar that stands in for a reference solution. All of its classes are the starter's.
  static byte[] ofStarter(CourseModule week) {
    return withStarter(week, ".*\\.(class|java)");
  }

  /// The reference, with the starter's classes at the paths that match.
  private static byte[] withStarter(CourseModule week, String paths) {
    Map<String, byte[]> entries = built(week.solutionHome());
    entries.keySet().removeIf(path -> path.matches(paths));
    Map<String, String> starters = StarterTree.of(week).starterTexts();
    starters.keySet().removeIf(path -> !path.matches(paths));
    compile("the starter of " + week.name(), starters, week)
        .forEach((name, bytes) -> entries.put(name.replace('.', '/') + ".class", bytes));
    return pack(entries);
  }

  /// Compiles sources against a week's reference, and returns the classes by binary name.
  static Map<String, byte[]> compile(String title, Map<String, String> sources, CourseModule week) {
    var classPath = new ArrayList<File>(List.of(week.classes().toFile()));
    week.below().forEach(earlier -> classPath.add(earlier.classes().toFile()));
    classPath.addAll(MemoryCompiler.ownClasspath());
    MemoryCompiler.Compiled compiled = new MemoryCompiler().compile(sources, classPath);
    if (!compiled.error().isEmpty()) {
      throw new IllegalArgumentException(title + " does not compile:\n" + compiled.error());
    }
    return compiled.classes();
  }

  private static Map<String, byte[]> built(Path module) {
    var entries = new TreeMap<String, byte[]>();
    for (var file : CourseModule.files(module.resolve("target/classes")).entrySet()) {
      entries.put(file.getKey(), FileBytes.read(file.getValue()));
    }
    if (entries.isEmpty()) {
      throw new IllegalArgumentException(module + " is not built: run mvn compile first");
    }
    return entries;
  }

  private static byte[] pack(Map<String, byte[]> entries) {
    entries.replaceAll((path, bytes) -> path.endsWith(".class") ? strip(bytes) : bytes);
    return ZipBytes.of(entries, Deflater.DEFAULT_COMPRESSION);
  }

  private static void copyWithStackMaps(MethodBuilder method, MethodElement element) {
    if (element instanceof CodeModel code) {
      method.withCode(copy -> {
        code.forEach(copy);
        code.findAttribute(Attributes.stackMapTable())
            .ifPresent(table -> copy.with(StackMapTableAttribute.of(table.entries())));
      });
    } else {
      method.with(element);
    }
  }

  private static byte[] strip(byte[] type) {
    return CLASS_FILE.transformClass(CLASS_FILE.parse(type), WITHOUT_NAMES);
  }
}
