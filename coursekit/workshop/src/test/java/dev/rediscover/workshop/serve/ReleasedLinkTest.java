package dev.rediscover.workshop.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.grader.course.Course;
import dev.rediscover.grader.workbench.Workbench;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.tools.serve.ClassSet;
import dev.rediscover.tools.serve.LearnerClasses;
import dev.rediscover.workshop.starter.ReleasedWork;
import java.io.IOException;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.FieldRefEntry;
import java.lang.classfile.constantpool.InvokeDynamicEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.constant.ClassDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodTypeDesc;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The compiled server, references and tests link against the files of the last release. The JVM
/// resolves a reference only when it first runs, so this test reads all of them.
@Timeout(600)
class ReleasedLinkTest {
  /// `./course serve` turns this subclass of `Dict` off.
  private static final String PAGED_DICT = "dev/rediscover/store/PagedDict";

  private static final ClassSet TESTS = new ClassSet();

  private final ClassSet running = new ClassSet();
  private final Set<String> problems = new TreeSet<>();

  @BeforeAll
  @Timeout(600)
  static void readTheTests() throws IOException {
    Course course = Course.at(LearnerCopy.COURSE);
    try (var bench = new Workbench(course, 1, 120)) {
      for (String week : LearnerCopy.WEEKS) {
        TESTS.addAll(ClassSet.read(bench.testClasses(course.find(week).orElseThrow())));
      }
    }
  }

  @Test
  void filesThatWereNeverUpdated_link(@TempDir Path root) throws Exception {
    var copy = new LearnerCopy(root, LearnerCopy.WEEKS.size(), _ -> true);
    copy.useFilesOf(ReleasedWork.LAST);
    LearnerClasses mine = copy.build();
    ClassSet course = ClassSet.read(LearnerCopy.COURSE.resolve("final/target/classes"));
    for (String week : LearnerCopy.WEEKS) {
      course.addAll(LearnerCopy.reference(week));
    }
    List<String> served = course.all().stream().map(ReleasedLinkTest::name).toList();
    course.addAll(TESTS);
    running.addAll(course);
    running.addAll(mine.classes());

    try (URLClassLoader loader = copy.loader(mine)) {
      for (ClassModel type : course.all()) {
        if (!copy.isExerciseFile(name(type)) && !name(type).startsWith(PAGED_DICT)) {
          type.constantPool().forEach(entry -> check(type, entry, copy));
          if (served.contains(name(type))) {
            verify(type, loader);
          }
        }
      }
    }

    assertThat(copy.isExerciseFile("dev/rediscover/store/Dict")).isTrue();
    assertThat(problems).isEmpty();
  }

  private static String name(ClassModel type) {
    return type.thisClass().asInternalName();
  }

  private void verify(ClassModel type, ClassLoader loader) throws ClassNotFoundException {
    try {
      // Reflection runs the verifier, but not the initializer.
      var _ = loader.loadClass(name(type).replace('/', '.')).getDeclaredMethods();
    } catch (LinkageError e) {
      problems.add(name(type) + ": " + e);
    }
  }

  private void check(ClassModel user, PoolEntry entry, LearnerCopy copy) {
    if (entry instanceof MemberRefEntry member
        && copy.isExerciseFile(member.owner().asInternalName())
        && hierarchy(member.owner().asInternalName()).noneMatch(type -> declares(type, member))) {
      problems.add(name(user) + " uses " + member.owner().asInternalName() + "." + member.name());
    } else if (entry instanceof InvokeDynamicEntry call) {
      checkMethodReference(user, call.asSymbol(), copy);
    }
  }

  /// A method reference names the class that declares the method, which an old file may not extend.
  private void checkMethodReference(ClassModel user, DynamicCallSiteDesc call, LearnerCopy copy) {
    if (call.bootstrapArgs().length > 2
        && call.bootstrapArgs()[1] instanceof DirectMethodHandleDesc method
        && call.bootstrapArgs()[2] instanceof MethodTypeDesc unbound
        && method.kind().name().endsWith("VIRTUAL")) {
      MethodTypeDesc bound = call.invocationType();
      ClassDesc receiver = (bound.parameterCount() > 0 ? bound : unbound).parameterType(0);
      String name = receiver.descriptorString().replaceAll("^L|;$", "");
      if (copy.isExerciseFile(name)
          && hierarchy(name).noneMatch(type -> type.thisClass().matches(method.owner()))) {
        problems.add(name(user) + " needs a lambda in place of ::" + method.methodName());
      }
    }
  }

  private static boolean declares(ClassModel type, MemberRefEntry member) {
    return member instanceof FieldRefEntry
        ? type.fields().stream()
            .anyMatch(one ->
                one.fieldName().equals(member.name()) && one.fieldType().equals(member.type()))
        : type.methods().stream()
            .anyMatch(one ->
                one.methodName().equals(member.name()) && one.methodType().equals(member.type()));
  }

  /// A class with its superclasses and interfaces.
  private Stream<ClassModel> hierarchy(String name) {
    if (running.type(name).isEmpty()) {
      FileBytes.resource(getClass(), "/" + name + ".class").ifPresent(running::add);
    }
    ClassModel type = running.type(name).orElseThrow();
    return Stream.concat(
        Stream.of(type),
        Stream.concat(type.superclass().stream(), type.interfaces().stream())
            .flatMap(parent -> hierarchy(parent.asInternalName())));
  }
}
