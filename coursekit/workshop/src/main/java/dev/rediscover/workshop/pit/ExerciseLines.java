package dev.rediscover.workshop.pit;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.Texts;
import dev.rediscover.lessons.source.Marked;
import dev.rediscover.lessons.source.Region;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.pitest.bytecode.analysis.ClassTree;
import org.pitest.mutationtest.build.InterceptorParameters;
import org.pitest.mutationtest.build.InterceptorType;
import org.pitest.mutationtest.build.MutationInterceptor;
import org.pitest.mutationtest.build.MutationInterceptorFactory;
import org.pitest.mutationtest.engine.Mutater;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.plugin.Feature;

/// Keeps PIT to the lines that learners write: those between the marks of a solution.
final class ExerciseLines implements MutationInterceptorFactory, MutationInterceptor {
  private final CourseModule module;
  private final Map<String, Marked> files = new HashMap<>();

  ExerciseLines(CourseModule module) {
    this.module = module;
  }

  /// The exercise whose code a change is in, or nothing if it's in code that is given.
  Optional<String> exercise(MutationDetails change) {
    return file(change).regions().stream()
        .filter(region ->
            region.begin() < change.getLineNumber() && change.getLineNumber() < region.end())
        .map(Region::exercise)
        .findFirst();
  }

  /// The line that a change is in, without its indentation.
  String text(MutationDetails change) {
    return file(change).lines().get(change.getLineNumber() - 1).strip();
  }

  private Marked file(MutationDetails change) {
    String folder = change.getClassName().getPackage().asInternalName();
    return files.computeIfAbsent(
        folder + "/" + change.getFilename(),
        path -> Marked.read(path, Texts.read(module.solutionMain().resolve("java").resolve(path))));
  }

  @Override
  public Collection<MutationDetails> intercept(
      Collection<MutationDetails> changes, Mutater mutater) {
    return changes.stream().filter(change -> exercise(change).isPresent()).toList();
  }

  @Override
  public MutationInterceptor createInterceptor(InterceptorParameters parameters) {
    return this;
  }

  @Override
  public InterceptorType type() {
    return InterceptorType.PRE_SCAN_FILTER;
  }

  @Override
  public Feature provides() {
    return Feature.named("EXERCISES").withOnByDefault(true).withDescription(description());
  }

  @Override
  public String description() {
    return "changes what learners write, and nothing else";
  }

  @Override
  public void begin(ClassTree type) {}

  @Override
  public void end() {}
}
