package dev.rediscover.lessons.inspection;

import dev.rediscover.lessons.Cohort;
import dev.rediscover.lessons.course.ModuleSources;
import dev.rediscover.lessons.course.ProjectTrack;
import dev.rediscover.lessons.course.SharedRaft;
import dev.rediscover.lessons.course.SourcePaths;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// Applies the grader's [Inspector] to a learner's compiled module.
@NullMarked
public final class GraderPreview {
  private GraderPreview() {}

  /// A sentence for each piece of code that the grader refuses and that may cost points.
  ///
  /// @param loader loads the module's tests
  public static List<String> of(Path module, ClassLoader loader) {
    return ReferenceProfile.generated(String.valueOf(module.getFileName()))
        .map(reference -> inspect(module, reference, loader))
        .orElse(List.of());
  }

  private static List<String> inspect(Path module, ReferenceProfile reference, ClassLoader loader) {
    boolean isProject = ProjectTrack.isModule(module);
    Map<String, ClassModel> own = ownClasses(module);
    Predicate<String> isGiven =
        isProject ? Inspector.STATE_MACHINE::equals : Inspector::isGuidedTrack;
    boolean isCohort = !isProject && !System.getProperty(Cohort.PROPERTY, "").isBlank();
    var inspector = new Inspector(reference, isGiven.or(own::containsKey), isCohort);
    Set<String> given = sources(module.resolve(SourcePaths.GIVEN));
    Set<String> edited = sources(module.resolve(SourcePaths.MAIN));
    var reachable =
        new ReachableCode(
            own,
            model ->
                reference.has(model.thisClass().asInternalName())
                    && edited.contains(source(model)));
    var found = new ArrayList<String>();
    own.forEach((name, model) -> {
      if (!reference.has(name) && isTaken(name, loader)) {
        found.add(name.replace('/', '.') + " has the name of one of the course's classes.");
      }
      // On the guided track, even an unused class fails the whole submission.
      if (!isProject || reachable.contains(model)) {
        inspector.refusal(model).ifPresent(found::add);
      }
      if (!reachable.contains(model)) {
        return;
      }
      // The grader restores the constructors and the static initializer of a given class.
      if (given.contains(source(model)) && reference.initializesFewerFields(model)) {
        found.add(
            name.replace('/', '.') + " is given code, so a field that you add is not initialized.");
      }
      for (MethodModel method : model.methods()) {
        if (reachable.contains(method)) {
          inspector
              .refusal(model, method)
              .or(() -> OutsidePaths.in(model, method))
              .ifPresent(found::add);
        }
      }
    });
    return found.stream().distinct().toList();
  }

  /// The learner's own classes do not count, including those of earlier weeks.
  private static boolean isTaken(String name, ClassLoader loader) {
    List<String> places = loader.resources(name + ".class").map(URL::getPath).distinct().toList();
    String learners = ".*(?<!/solutions)/week\\d\\d-[^/]*/target/(classes/|mine-).*";
    return places.size() > 1 && !places.stream().allMatch(place -> place.matches(learners));
  }

  /// The classes that were compiled from the module's source folders, as the grader would run them.
  private static Map<String, ClassModel> ownClasses(Path module) {
    Set<String> sources =
        sources(module.resolve(SourcePaths.MAIN), module.resolve(SourcePaths.GIVEN));
    if (ProjectTrack.isModule(module)) {
      sources.removeAll(SharedRaft.givenSources(module.resolve("../..")).keySet());
    }
    var own = new TreeMap<String, ClassModel>();
    for (byte[] bytes : SourcePaths.classesIn(module.resolve("target/classes")).values()) {
      ClassModel model = ClassFile.of().parse(bytes);
      if (sources.contains(source(model))) {
        own.put(model.thisClass().asInternalName(), CallSubstitution.apply(model));
      }
    }
    return own;
  }

  private static Set<String> sources(Path... roots) {
    return new HashSet<>(new ModuleSources(List.of(roots)).files().keySet());
  }

  /// The path of a class's source file under its root.
  private static String source(ClassModel model) {
    String name = model.thisClass().asInternalName();
    String folder = name.substring(0, name.lastIndexOf('/') + 1);
    return model
        .findAttribute(Attributes.sourceFile())
        .map(file -> folder + file.sourceFile().stringValue())
        .orElse(name + ".java");
  }
}
