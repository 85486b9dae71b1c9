package dev.rediscover.lessons.io;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/// Tells whether files are what they were, whatever ends their lines: SHA-256 of the text with `\n`.
public final class Fingerprint {
  private Fingerprint() {}

  /// Of one file.
  public static String of(Path file) {
    MessageDigest digest = sha256();
    add(digest, file);
    return text(digest);
  }

  /// Of a text.
  public static String ofText(String text) {
    MessageDigest digest = sha256();
    digest.update(text.replace("\r", "").getBytes(StandardCharsets.UTF_8));
    return text(digest);
  }

  /// A number that changes whenever a file below a folder is written, added or deleted.
  public static long stamp(Path folder) {
    return stamp(files(folder));
  }

  /// The same for a list of files.
  public static long stamp(List<Path> files) {
    long stamp = 0;
    for (Path file : files) {
      File about = file.toFile();
      stamp = 31 * stamp + file.hashCode() + 1_000_003 * about.lastModified() + about.length();
    }
    return stamp;
  }

  /// All files below a folder, in order. One that goes meanwhile is not among them: editors save through files
  /// that live for a moment. Nor are the metadata files of macOS and Windows.
  public static List<Path> files(Path folder) {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    var files = new ArrayList<Path>();
    var visitor =
        new SimpleFileVisitor<Path>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (Files.isRegularFile(file) && !FileBytes.isMetadata(file)) {
              files.add(file);
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
            if (e instanceof NoSuchFileException) {
              return FileVisitResult.CONTINUE;
            }
            throw e;
          }
        };
    Unchecked.run(() -> Files.walkFileTree(folder, visitor));
    files.sort(null);
    return List.copyOf(files);
  }

  private static void add(MessageDigest digest, Path file) {
    for (byte b : FileBytes.read(file)) {
      if (b != '\r') {
        digest.update(b);
      }
    }
  }

  public static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  private static String text(MessageDigest digest) {
    return HexFormat.of().formatHex(digest.digest());
  }
}
