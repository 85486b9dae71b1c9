package dev.rediscover.project.proof;

import dev.rediscover.project.harness.ServerCommand;
import dev.rediscover.project.proof.SourceTree.Instruction;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/// Selects checks, builds variants of the reference, and makes jobs that run the checks.
final class Proofs {
  private Proofs() {}

  /// The checks whose stage and method name begin with this text, such as `p8.2 history_`.
  static List<Checks.Check> checks(String prefix) throws IOException, ClassNotFoundException {
    return Checks.all().stream().filter(check -> check.toString().startsWith(prefix)).toList();
  }

  /// The reference with one edit, compiled into `classes`.
  static ServerCommand variant(Path classes, String file, String find, String put)
      throws IOException {
    SourceTree reference = SourceTree.reference();
    SourceTree edited =
        reference.edited(
            List.of(
                new Instruction("file", file),
                new Instruction("find", find),
                new Instruction("put", put)));
    return Checks.build(edited.changedSince(reference), true, classes);
  }

  /// A job for [Checks#inParallel], in which the server must pass the checks.
  static Callable<?> job(Duration limit, ServerCommand server, List<Checks.Check> checks) {
    return () -> {
      Checks.expectPass(limit, server, checks);
      return null;
    };
  }

  /// One such job for each stage.
  static Map<String, Callable<?>> jobsByStage(ServerCommand server, List<Checks.Check> checks) {
    var jobs = new TreeMap<String, Callable<?>>();
    checks.stream()
        .collect(Collectors.groupingBy(Checks.Check::stage))
        .forEach((stage, ofStage) -> jobs.put(stage, job(Checks.LIMIT, server, ofStage)));
    return jobs;
  }
}
