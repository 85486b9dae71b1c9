package dev.rediscover.grader.submission;

import dev.rediscover.grader.course.GitObjects;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.text.Normalizer;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/// The files that somebody has handed in, by their paths. None is read before it is asked for.
///
/// Paths have slashes, whatever packed them, and each letter in one piece: macOS takes an `ü` apart. No link is
/// followed.
final class Contents implements Closeable {
  private static final int FILES_MAX = 100_000;
  private static final int DEPTH_MAX = 50;
  private static final Set<String> NO_SOURCES = Set.of(".git", "node_modules", "__MACOSX");

  /// The names of files in a zip from Windows, where they aren't UTF-8.
  private static final Charset WINDOWS = Charset.forName("IBM437");

  interface Opener {
    InputStream open() throws IOException;
  }

  /// A file that can be read.
  ///
  /// @param isLocal whether the archive gives its time without a zone
  /// @param sum the check sum that a zip has for it; less than 0 if there is none
  record Item(Instant time, boolean isLocal, long sum, Opener opener) {
    /// Its first bytes. The size that a zip names may be a lie.
    byte[] beginning(int most) throws IOException {
      try (InputStream in = opener.open()) {
        byte[] bytes = in.readNBytes(most);
        var own = new CRC32();
        own.update(bytes);
        if (bytes.length < most && sum >= 0 && sum != own.getValue()) {
          throw new ZipException("a file in the archive is corrupt");
        }
        return bytes;
      }
    }
  }

  private final Map<String, Item> files = new TreeMap<>();

  /// The clones, by the path of their folder with its trailing slash, innermost first.
  private final Map<String, GitObjects> repositories = new TreeMap<>(Comparator.reverseOrder());

  private Closeable zip = () -> {};
  private Optional<Path> repacked = Optional.empty();
  private Optional<String> link = Optional.empty();

  private Contents() {}

  /// What is in a folder, a zip or a tar archive.
  ///
  /// @param zone the time zone of zip entries that have only a local time
  static Contents of(Path place, ZoneId zone) throws IOException {
    var contents = new Contents();
    try {
      if (Files.isDirectory(place)) {
        contents.walk(place);
      } else if (FileNames.isTar(UploadNames.fileName(place))) {
        Path copy = Files.createTempFile("rediscover-tar", ".zip");
        contents.repacked = Optional.of(copy);
        TarArchive.repack(place, copy);
        contents.list(copy, zone);
      } else {
        contents.list(place, zone);
      }
      return contents;
    } catch (IOException | RuntimeException e) {
      contents.close();
      throw e;
    }
  }

  /// The files of some folders, and single files under the names that the map gives them.
  static Contents of(Map<String, Path> places) throws IOException {
    var contents = new Contents();
    for (Map.Entry<String, Path> place : places.entrySet()) {
      Path path = place.getValue();
      if (Files.isDirectory(path)) {
        contents.walk(path);
      } else {
        FileTime time = Files.getLastModifiedTime(path);
        contents.add(plain(place.getKey()), time, false, -1, () -> Files.newInputStream(path));
      }
    }
    return contents;
  }

  /// The files of a commit.
  static Contents ofCommit(Map<String, Opener> tree) {
    var contents = new Contents();
    tree.forEach((path, opener) -> {
      if (Collections.disjoint(NO_SOURCES, Arrays.asList(path.split("/")))) {
        contents.add(plain(path), FileTime.from(Instant.EPOCH), false, -1, opener);
      }
    });
    return contents;
  }

  /// The files by path.
  Map<String, Item> files() {
    return Collections.unmodifiableMap(files);
  }

  /// A link to a folder, if there is one: what somebody misses may lie behind it.
  Optional<String> link() {
    return link;
  }

  /// The innermost repository that holds any of these files.
  Optional<GitObjects> repositoryOf(Collection<Item> items) {
    Set<Item> wanted = Set.copyOf(items);
    List<String> paths =
        files.keySet().stream().filter(path -> wanted.contains(files.get(path))).toList();
    return repositories.entrySet().stream()
        .filter(one -> paths.stream().anyMatch(path -> path.startsWith(one.getKey())))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  private void walk(Path folder) throws IOException {
    var visitor =
        new SimpleFileVisitor<Path>() {
          @Override
          public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes attributes) {
            Path git = path.resolve(".git");
            if (Files.exists(git, LinkOption.NOFOLLOW_LINKS)) {
              repositories.put(plain(folder.relativize(path) + "/"), new GitObjects(git));
            }
            return NO_SOURCES.contains(String.valueOf(path.getFileName()))
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path path, BasicFileAttributes attributes) {
            String name = plain(folder.relativize(path).toString());
            if (attributes.isRegularFile()) {
              add(name, attributes.lastModifiedTime(), false, -1, () -> Files.newInputStream(path));
            } else if (attributes.isSymbolicLink() && Files.isDirectory(path)) {
              String shown = name.isEmpty() ? String.valueOf(folder.getFileName()) : name;
              link = link.or(() -> Optional.of(shown));
            }
            return FileVisitResult.CONTINUE;
          }
        };
    Files.walkFileTree(folder, Set.of(), DEPTH_MAX, visitor);
  }

  private void list(Path file, ZoneId zone) throws IOException {
    ZipFile open = open(file);
    zip = open;
    for (ZipEntry entry : Collections.list(open.entries())) {
      String name = plain(entry.getName());
      if (Arrays.asList(name.split("/")).contains("..")) {
        throw new ZipException(name + " points outside the archive");
      }
      if (!entry.isDirectory()
          && NO_SOURCES.stream().noneMatch(top -> name.startsWith(top + "/"))) {
        add(
            name,
            time(entry, zone),
            isLocal(entry),
            entry.getCrc(),
            () -> open.getInputStream(entry));
      }
    }
  }

  /// Many archivers store only the local time, without the extra field that has it in UTC.
  private static boolean isLocal(ZipEntry entry) {
    var extraFields = new ZipEntry("");
    extraFields.setExtra(entry.getExtra());
    return extraFields.getLastModifiedTime() == null;
  }

  /// Java reads a local time in the zone of this machine.
  private static FileTime time(ZipEntry entry, ZoneId zone) {
    FileTime time = entry.getLastModifiedTime();
    if (time == null || !isLocal(entry)) {
      return time;
    }
    return FileTime.from(
        time.toInstant().atZone(ZoneId.systemDefault()).withZoneSameLocal(zone).toInstant());
  }

  private static ZipFile open(Path file) throws IOException {
    try {
      return new ZipFile(file.toFile(), StandardCharsets.UTF_8);
    } catch (ZipException perhapsTheNames) {
      return new ZipFile(file.toFile(), WINDOWS);
    }
  }

  /// Refuses another file if a submission already has `count` of them.
  static void requireRoom(int count) {
    if (count == FILES_MAX) {
      throw new IllegalArgumentException(
          "the submission is too large: more than " + FILES_MAX + " files");
    }
  }

  private void add(String name, FileTime time, boolean isLocal, long sum, Opener opener) {
    requireRoom(files.size());
    files.put(
        name, new Item(time == null ? Instant.EPOCH : time.toInstant(), isLocal, sum, opener));
  }

  private static String plain(String path) {
    return Normalizer.normalize(path, Normalizer.Form.NFC)
        .replace('\\', '/')
        .replaceFirst("^/+", "");
  }

  @Override
  public void close() throws IOException {
    zip.close();
    if (repacked.isPresent()) {
      Files.delete(repacked.get());
    }
  }
}
