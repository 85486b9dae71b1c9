package dev.rediscover.tools.runner;

import dev.rediscover.lessons.io.Fingerprint;
import dev.rediscover.tools.compile.CompileState;
import dev.rediscover.tools.worker.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// A class-data sharing (CDS) archive of the JDK and library classes that a module's tests load.
///
/// The first run lists its classes, and a separate JVM then archives them: a JVM that has loaded
/// classes from folders cannot do that itself. The tests run the same without an archive, so every
/// failure here is silent.
@NullMarked
final class ClassArchive {
  private final Path module;
  private final List<Path> jars;
  private final List<String> jvm;
  private final Path archive;

  /// @param jars the start of the test JVM's class path
  /// @param jvm the test JVM's flags
  ClassArchive(Path module, List<Path> jars, List<String> jvm) {
    this.module = module;
    this.jars = jars;
    this.jvm = jvm;
    var key = new StringBuilder(System.getProperty("java.home") + Runtime.version() + jvm);
    jars.forEach(jar -> key.append(CompileState.stamp(jar)));
    archive = module.resolve("target/course/cds/" + CompileState.checksum(key.toString()) + ".jsa");
  }

  /// The flags with which a test JVM uses the archive, or lists its classes in `scratch`.
  List<String> flags(Path scratch) {
    if (jars.isEmpty() || !JavaCommand.fits(JavaCommand.join(jars))) {
      return List.of();
    }
    if (!Files.exists(archive)) {
      return List.of("-XX:DumpLoadedClassList=" + argument(list(scratch)));
    }
    return archive.toFile().length() == 0
        ? List.of()
        : List.of("-XX:SharedArchiveFile=" + argument(archive), "-XX:+VerifySharedSpaces");
  }

  /// Creates the archive if a run has listed its classes in `scratch`.
  void create(Path scratch) {
    if (!Files.exists(list(scratch)) || Files.exists(archive)) {
      return;
    }
    try {
      Path folder = Files.createDirectories(archive.getParent());
      if (!Files.isWritable(folder)) {
        return;
      }
      Path fresh = scratch.resolve("classes.jsa");
      int status = dump(scratch, fresh);
      if (status != 0 && status != 1) {
        // A signal, such as Ctrl-C, has ended it.
        return;
      }
      // The JVM creates the file read-only, which on Windows would make `mvn clean` fail.
      if (status != 0 || !fresh.toFile().setWritable(true)) {
        // An empty archive records that this JVM cannot create one, so later runs do not try.
        Files.deleteIfExists(fresh);
        Files.createFile(fresh);
      }
      // Windows refuses to delete an outdated archive while a JVM has it mapped.
      Fingerprint.files(folder).forEach(outdated -> outdated.toFile().delete());
      Files.move(fresh, archive, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      // The next run tries again.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private int dump(Path scratch, Path file) throws IOException, InterruptedException {
    var flags = new ArrayList<>(jvm);
    flags.add("-Xshare:dump");
    // Also resolves lambdas and constants ahead of time, which is much of JUnit's start-up.
    flags.add("-XX:+AOTClassLinking");
    flags.add("-XX:SharedClassListFile=" + argument(list(scratch)));
    flags.add("-XX:SharedArchiveFile=" + argument(file));
    Process dump =
        new ProcessBuilder(JavaCommand.of(flags, jars, module, scratch))
            .directory(module.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    return dump.waitFor();
  }

  private static Path list(Path scratch) {
    return scratch.resolve("classes.txt");
  }

  private String argument(Path file) {
    return JavaCommand.argument(file, module);
  }
}
