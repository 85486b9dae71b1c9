package dev.rediscover.workshop.hunt;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.mutant.Editor;
import dev.rediscover.grader.mutant.Mutant;
import dev.rediscover.lessons.io.TemporaryFiles;
import dev.rediscover.lessons.question.HuntPack;
import dev.rediscover.tools.source.MemoryCompiler;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Compiles what a pack holds, from the sources alone: the build's classes may be older.
final class Packer {
  private final Hunts hunts;
  private final MemoryCompiler compiler = new MemoryCompiler(List.of("-g:none"));
  private final List<File> classpath = new ArrayList<>(MemoryCompiler.ownClasspath());

  private Packer(Hunts hunts) {
    this.hunts = hunts;
  }

  static HuntPack pack(Hunts hunts) throws IOException {
    Path folder = Files.createTempDirectory("hunts");
    try {
      return new Packer(hunts).pack(folder);
    } finally {
      TemporaryFiles.delete(folder);
    }
  }

  /// @param folder for the right classes, on which the wrong ones are compiled
  private HuntPack pack(Path folder) throws IOException {
    Map<String, String> solution = Hunts.solution(hunts.module());
    var sources = new TreeMap<>(solution);
    for (CourseModule earlier : hunts.module().below()) {
      sources.putAll(Hunts.solution(earlier));
    }
    Map<String, byte[]> all = compile("the solution of " + hunts.module().name(), sources);
    MemoryCompiler.write(all, folder);
    var right = new TreeMap<String, byte[]>(all);
    right
        .keySet()
        .removeIf(type ->
            !solution.containsKey(type.replace('.', '/').replaceFirst("\\$.*", "") + ".java"));
    classpath.addFirst(folder.toFile());
    var wrong = new TreeMap<String, List<Map<String, byte[]>>>();
    hunts.mutants().forEach((id, ofIt) -> wrong.put(id, ofIt.stream().map(this::compile).toList()));
    return new HuntPack(hunts.sources(), right, wrong);
  }

  private Map<String, byte[]> compile(Mutant mutant) {
    try {
      return compile(mutant.where(), Editor.apply(hunts.module(), mutant.edits()));
    } catch (Editor.DoesNotFit e) {
      throw new IllegalStateException(mutant.where() + ": " + e.getMessage(), e);
    }
  }

  private Map<String, byte[]> compile(String what, Map<String, String> sources) {
    MemoryCompiler.Compiled compiled = compiler.compile(sources, List.copyOf(classpath));
    if (!compiled.error().isEmpty()) {
      throw new IllegalStateException(what + " doesn't compile:\n" + compiled.error().indent(4));
    }
    return compiled.classes();
  }
}
