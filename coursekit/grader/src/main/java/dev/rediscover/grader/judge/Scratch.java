package dev.rediscover.grader.judge;

import dev.rediscover.grader.course.GraderFailure;
import dev.rediscover.lessons.io.FileBytes;
import dev.rediscover.lessons.io.TemporaryFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The folder for a grader's temporary files: some 100 MB. Its name tells which process it belongs to.
final class Scratch {
  private static final String PREFIX = "rediscover-grades-";
  private static final Pattern NAME = Pattern.compile(PREFIX + "(\\d+)-.*");

  private Scratch() {}

  /// Makes one, and deletes what a grader has left behind that was killed.
  static Path make() throws IOException {
    Path own = Files.createTempDirectory(PREFIX + ProcessHandle.current().pid() + "-").toRealPath();
    FileBytes.list(own.getParent()).stream()
        .filter(Scratch::isLeft)
        .forEach(TemporaryFiles::delete);
    return own;
  }

  /// Whether a folder's disk has less free space than this. False if the system does not say.
  static boolean hasLessThan(int megabytes, Path folder) {
    File file = folder.toFile();
    return (file.getUsableSpace() >> 20) < megabytes && file.getTotalSpace() > 0;
  }

  static GraderFailure full() {
    return new GraderFailure("too little disk space in " + System.getProperty("java.io.tmpdir"));
  }

  private static boolean isLeft(Path folder) {
    Matcher name = NAME.matcher(folder.getFileName().toString());
    return name.matches()
        && ProcessHandle.of(Long.parseLong(name.group(1))).filter(ProcessHandle::isAlive).isEmpty();
  }
}
