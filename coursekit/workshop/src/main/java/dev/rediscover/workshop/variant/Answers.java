package dev.rediscover.workshop.variant;

import dev.rediscover.lessons.question.HuntLoader;
import dev.rediscover.tools.source.MemoryCompiler;
import java.util.Map;

/// Runs the methods of a solution that know the answers, compiled from texts.
final class Answers {
  private final ClassLoader loader;

  /// @param sources all sources of the solutions, by path
  Answers(Map<String, String> sources) {
    MemoryCompiler.Compiled compiled =
        new MemoryCompiler().compile(sources, MemoryCompiler.ownClasspath());
    if (!compiled.error().isEmpty()) {
      throw new IllegalArgumentException(
          "with its new numbers the solution doesn't compile:\n" + compiled.error().indent(4));
    }
    loader = new HuntLoader(compiled.classes(), Answers.class.getClassLoader());
  }

  /// What a static method without parameters answers.
  String ask(String type, String method) {
    try {
      return (String) loader.loadClass(type).getMethod(method).invoke(null);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(type + "." + method + "() has no answer", e);
    }
  }
}
