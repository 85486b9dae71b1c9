package dev.rediscover.grader.submission;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/// Writes tar archives, compressed unless the name ends with `.tar`.
public final class Tars {
  private Tars() {}

  /// Packs texts by their paths, all with the same modification time.
  public static void write(Path file, Instant time, Map<String, String> texts) throws IOException {
    try (TarArchiveOutputStream tar = open(file)) {
      for (Map.Entry<String, String> text : texts.entrySet()) {
        byte[] bytes = text.getValue().getBytes(UTF_8);
        var entry = new TarArchiveEntry(text.getKey());
        entry.setSize(bytes.length);
        entry.setLastModifiedTime(FileTime.from(time));
        tar.putArchiveEntry(entry);
        tar.write(bytes);
        tar.closeArchiveEntry();
      }
    }
  }

  static TarArchiveOutputStream open(Path file) throws IOException {
    Files.createDirectories(file.getParent());
    OutputStream out = Files.newOutputStream(file);
    boolean isPlain = file.toString().endsWith(".tar");
    var tar = new TarArchiveOutputStream(isPlain ? out : new GZIPOutputStream(out), UTF_8.name());
    tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
    return tar;
  }
}
