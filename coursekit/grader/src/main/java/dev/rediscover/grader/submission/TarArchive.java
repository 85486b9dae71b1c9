package dev.rediscover.grader.submission;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.io.input.ProxyInputStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Repacks a tar archive, which has no index, as a zip, so that both are read by the same rules.
@NullMarked
final class TarArchive implements Closeable {
  /// Unlike a zip, a tar archive must be decompressed completely.
  private static final long BYTES_MAX = 1 << 30;

  /// The library keeps an entry's name and attributes in memory.
  private static final int HEADER_BYTES_MAX = 1 << 20;

  @SuppressWarnings("ArrayRecordComponent") // Entries are never compared.
  private record Entry(TarArchiveEntry header, byte[] beginning) {}

  private final TarArchiveInputStream tar;
  private final InputStream plain;
  private long position;
  private long limit;

  private TarArchive(InputStream in) {
    plain =
        new ProxyInputStream(in) {
          @Override
          protected void afterRead(int count) {
            position += Math.max(0, count);
            requireWithin(position, Math.min(limit, BYTES_MAX));
          }
        };
    tar = new TarArchiveInputStream(plain, UTF_8.name());
  }

  /// Writes the regular files of `archive` to `zip`, each as far as the grader may read it.
  ///
  /// @throws ZipException if the archive is damaged
  /// @throws IllegalArgumentException if it is too large
  static void repack(Path archive, Path zip) throws IOException {
    boolean isCompressed = FileNames.isGzip(UploadNames.fileName(archive));
    try (var file = new BufferedInputStream(Files.newInputStream(archive));
        var in = new TarArchive(isCompressed ? new GZIPInputStream(file) : file);
        var out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(zip)))) {
      out.setLevel(Deflater.BEST_SPEED);
      int files = 0;
      for (Entry entry = in.next(); entry != null; entry = in.next()) {
        TarArchiveEntry header = entry.header;
        String name = header.getName().replaceFirst("^\\./", "");
        // The library's isFile() is also true for links.
        if (!header.isDirectory() && !header.isSymbolicLink() && !header.isLink()) {
          Contents.requireRoom(files++);
          out.putNextEntry(new ZipEntry(name).setLastModifiedTime(header.getLastModifiedTime()));
          out.write(entry.beginning);
        }
      }
      if (files == 0) {
        // The library takes anything shorter than a header for the end of the archive.
        throw new ZipException("it contains no file");
      }
    }
  }

  private @Nullable Entry next() throws ZipException {
    try {
      limit = position + HEADER_BYTES_MAX;
      TarArchiveEntry header = tar.getNextEntry();
      if (header == null) {
        // Gzip's checksum comes last.
        plain.transferTo(OutputStream.nullOutputStream());
        return null;
      }
      requireWithin(header.getRealSize(), BYTES_MAX);
      limit = BYTES_MAX;
      byte[] beginning = tar.readNBytes(SourceFinder.FILE_BYTES_MAX + 1);
      // The holes of a sparse file take time, but no bytes of the archive.
      long rest = tar.transferTo(OutputStream.nullOutputStream());
      position += header.isSparse() ? beginning.length + rest : 0;
      return new Entry(header, beginning);
    } catch (IOException damaged) {
      throw new ZipException(damaged.getMessage());
    }
  }

  private static void requireWithin(long bytes, long max) {
    if (bytes > max) {
      throw new IllegalArgumentException("the submission is too large to unpack");
    }
  }

  @Override
  public void close() throws IOException {
    tar.close();
  }
}
