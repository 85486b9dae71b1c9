package dev.rediscover.grader.submission;

import java.util.Comparator;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// The suffixes that archivers, browsers and Canvas add to the name of a file.
@NullMarked
final class FileNames {
  /// `Dict-1.java`, `Dict (2).java`, or a UUID in the place of the number.
  private static final String COPY_NUMBER =
      "(?:-\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|-\\d+| ?\\(\\d+\\))";

  private static final Pattern COPY = Pattern.compile(COPY_NUMBER + "+(?=\\.\\w+$)");

  /// Includes the formats that cannot be read, which must appear in the report. The second upload
  /// of `src.tar.gz` becomes `src.tar-1.gz`.
  private static final Pattern ARCHIVE =
      Pattern.compile("(?i)\\.(zip|7z|rar|tar|tar" + COPY_NUMBER + "*\\.\\w+|t?(gz|xz|bz2?|zst))$");

  /// Orders the copies of one file: `Dict.java`, `Dict-2.java`, `Dict-10.java`.
  static final Comparator<String> BY_COPY_NUMBER =
      Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

  private FileNames() {}

  static boolean isArchive(String name) {
    return ARCHIVE.matcher(name).find();
  }

  static boolean isZip(String name) {
    return name.matches("(?is).*\\.zip");
  }

  static boolean isTar(String name) {
    return name.matches("(?is).*\\.tar") || isGzip(name);
  }

  static boolean isGzip(String name) {
    return name.matches("(?is).*\\.t?gz");
  }

  static String withoutArchiveSuffix(String name) {
    return ARCHIVE.matcher(name).replaceFirst("");
  }

  /// Returns the name that the file had before it was uploaded or downloaded a second time.
  static String withoutCopySuffix(String name) {
    return COPY.matcher(name).replaceFirst("");
  }
}
