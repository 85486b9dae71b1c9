package dev.rediscover.workshop.judge;

import dev.rediscover.lessons.worker.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/// An archive of the classes that the tests load, as the JVM wants them in memory. With it, each further
/// process starts with two thirds of the work.
///
/// It's made of the list of what the run of our own solution has loaded. A grader that was interrupted has the
/// list still, and makes the archive anew. Without one, everything works as well.
///
/// Thread: the one that tries the tests out; others only ask for the flags.
final class Archive {
  private static final long LIMIT_SECONDS = 120;

  private final Path file;

  /// Where the list is to go; null if nobody is to make one.
  private volatile Path wanted;

  private volatile boolean isMade;

  /// @param folder the kit's
  Archive(Path folder) {
    file = folder.resolve("classes.jsa");
  }

  /// The flags of a process.
  ///
  /// @param own the folder that the process may write in
  List<String> flags(Path own) {
    if (isMade) {
      return List.of("-XX:SharedArchiveFile=" + file, "-Xshare:auto");
    }
    return wanted != null ? List.of("-XX:DumpLoadedClassList=" + listIn(own)) : List.of();
  }

  private static Path listIn(Path own) {
    return own.resolve("classes.lst");
  }

  /// The next process is our own solution's: its classes are to be listed.
  ///
  /// @param list where the names of the classes are kept
  void learn(Path list) {
    wanted = list;
  }

  /// Takes what that process has loaded.
  ///
  /// @param own the folder that it could write in
  void learned(Path own) throws IOException {
    if (wanted != null && Files.exists(listIn(own))) {
      Files.createDirectories(wanted.toAbsolutePath().getParent());
      Files.copy(listIn(own), wanted, StandardCopyOption.REPLACE_EXISTING);
      wanted = null;
    }
  }

  /// Makes the archive, if there is a list.
  ///
  /// @param classpath of all processes, without a submission
  void make(Path list, String modulePath, String classpath) {
    if (!Files.exists(list)) {
      return;
    }
    List<String> command =
        List.of(
            JavaCommand.PROGRAM,
            "-Xshare:dump",
            "-XX:+UseSerialGC",
            "-XX:SharedClassListFile=" + list,
            "-XX:SharedArchiveFile=" + file,
            "--module-path",
            modulePath,
            "--add-modules=java.se," + Kit.MODULE,
            "-cp",
            classpath);
    var dump = new ProcessBuilder(command).redirectOutput(ProcessBuilder.Redirect.DISCARD);
    isMade = Launch.succeeds(dump, LIMIT_SECONDS) && Files.exists(file);
  }
}
