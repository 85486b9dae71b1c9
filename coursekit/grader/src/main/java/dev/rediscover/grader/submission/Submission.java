package dev.rediscover.grader.submission;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.course.GitObjects;
import dev.rediscover.grader.course.GraderFailure;
import dev.rediscover.grader.submission.Contents.Item;
import dev.rediscover.lessons.io.FileBytes;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.ZipException;

/// What one person has handed in: a folder, a clone, or an archive with or without a folder around everything.
///
/// Only sources are read from it, as texts and with a limit, and no link out of it is followed.
///
/// @param name the name of the folder, or of the zip without its ending; in a bulk download, a name
///     made from the student's ID
/// @param place where it is; in a bulk download, its first entry
/// @param uploads its entries in a bulk download; empty for a plain folder or zip
/// @param zone the time zone of zip entries that have only a local time
public record Submission(String name, Path place, List<Upload> uploads, ZoneId zone) {
  /// Archivers that keep no times write 1970 or 1980 instead.
  private static final Instant OLDEST_FILE_TIME = Instant.parse("1981-01-01T00:00:00Z");

  /// A plain folder or zip.
  public Submission(String name, Path place) {
    this(name, place, List.of(), ZoneId.systemDefault());
  }

  /// The sources of one module.
  ///
  /// @param files texts by path under `src/main/java`, and any [ServerSources]; none if
  ///     the submission has no such module
  /// @param origin what the files are dated by
  /// @param earlier the attempts and archives that these sources replace, oldest first
  /// @param problem why it can't be read; empty if it can
  /// @param notes what was handed in besides, and doesn't count
  /// @param leftOut the uploads that were not read for this module, each with the reason
  /// @param unreadable why each upload that may hold work could not be read
  public record Sources(
      Map<String, String> files,
      Origin origin,
      List<Sources> earlier,
      String problem,
      List<String> notes,
      List<String> leftOut,
      List<String> unreadable) {
    /// Sources for which every upload was read.
    public Sources(Map<String, String> files, Origin origin, List<String> notes) {
      this(files, origin, List.of(), "", notes, List.of(), List.of());
    }

    Sources withUnreadable(List<String> reasons) {
      return new Sources(files, origin, earlier, problem, notes, leftOut, List.copyOf(reasons));
    }

    /// The time of the attempt or of the newest file, or the epoch if it is unknown.
    Instant handedIn() {
      return switch (origin) {
        case Origin.Uploaded(Instant time) -> time;
        case Origin.FileTimes(var times, _) when !times.isEmpty() ->
            Collections.max(times.values());
        default -> Instant.EPOCH;
      };
    }

    /// The newest of some attempts or archives that has files, with the others as its earlier
    /// versions. If none has files, the newest problem is reported.
    ///
    /// @param isOrdered whether they are oldest first already, whatever the times of their files
    static Sources newest(List<Sources> attempts, boolean isOrdered, List<String> unread) {
      var all = new ArrayList<Sources>();
      attempts.stream()
          .sorted(
              Comparator.comparing((Sources one) -> !one.files.isEmpty())
                  .thenComparing(one -> !one.problem.isEmpty())
                  .thenComparing(one -> isOrdered ? Instant.EPOCH : one.handedIn()))
          .forEach(one -> {
            all.addAll(one.earlier);
            all.add(one);
          });
      Sources last = all.isEmpty() ? nothing("") : all.removeLast();
      all.removeIf(one -> one.files.isEmpty());
      List<String> reasons = attempts.stream().flatMap(one -> one.unreadable.stream()).toList();
      return new Sources(last.files, last.origin, all, last.problem, last.notes, unread, reasons);
    }
  }

  /// Finds all submissions: what lies in `folder`, in the order of the names.
  ///
  /// @param zone that of the local times in zips and Blackboard's file names
  public static List<Submission> in(Path folder, ZoneId zone) {
    List<Path> entries = entries(folder);
    Map<String, Submission> found = new TreeMap<>();
    BulkDownload.group(entries, zone)
        .forEach((name, uploads) -> {
          found.put(name, new Submission(name, uploads.getFirst().path(), uploads, zone));
          uploads.forEach(upload -> entries.remove(upload.path()));
        });
    for (Path one : entries) {
      if (Files.isDirectory(one) || isArchive(one)) {
        String file = UploadNames.fileName(one);
        String name = FileNames.withoutArchiveSuffix(file);
        // `ann` and `ann.zip` are two submissions.
        name = found.containsKey(name) ? file : name;
        while (found.containsKey(name)) {
          name += "_";
        }
        found.put(name, new Submission(name, one, List.of(), zone));
      }
    }
    return List.copyOf(found.values());
  }

  /// What lies beside the submissions and is none, since nobody's name is on it.
  public static List<String> strangers(Path folder) {
    List<Path> entries = entries(folder);
    in(folder, ZoneId.systemDefault()).forEach(one -> entries.removeAll(one.entries()));
    return entries.stream().map(one -> one.getFileName().toString()).toList();
  }

  private static List<Path> entries(Path folder) {
    return FileBytes.list(folder).stream()
        .filter(one -> !one.getFileName().toString().matches("\\..*|__MACOSX"))
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private List<Path> entries() {
    return uploads.isEmpty() ? List.of(place) : uploads.stream().map(Upload::path).toList();
  }

  /// The names of its entries in the folder of submissions, without an archive's suffix.
  public List<String> entryNames() {
    return entries().stream()
        .map(entry -> FileNames.withoutArchiveSuffix(UploadNames.fileName(entry)))
        .toList();
  }

  /// The student as the learning management system identifies them, if it came from one.
  public Optional<Upload.Sender> sender() {
    return uploads.stream().map(Upload::sender).findFirst();
  }

  private static boolean isArchive(Path file) {
    return Files.isRegularFile(file) && FileNames.isArchive(file.getFileName().toString());
  }

  /// Reads what it has of a module.
  ///
  /// @throws GraderFailure if a file cannot be opened, so that no older upload stands in for it
  public Sources sources(CourseModule module) {
    if (!uploads.isEmpty()) {
      return sourcesOfUploads(module);
    }
    boolean isFolder = Files.isDirectory(place);
    String file = String.valueOf(place.getFileName());
    if (!isFolder && !FileNames.isZip(file) && !FileNames.isTar(file)) {
      return unreadable(file + " can't be read: it must be a folder, a zip, a tar or a tar.gz");
    }
    try (Contents contents = Contents.of(place, zone)) {
      if (!isFolder && contents.files().isEmpty()) {
        return nothing(file + " is empty");
      }
      Sources found = read(contents, module);
      if (!found.files().isEmpty()) {
        return found;
      }
      found = isFolder && found.problem().isEmpty() ? archiveInside(module) : found;
      if (found.files().isEmpty() && found.problem().isEmpty() && found.leftOut().isEmpty()) {
        found = nestedArchive(contents).map(Submission::unreadable).orElse(found);
      }
      Optional<GitObjects> git = contents.repositoryOf(contents.files().values());
      if (git.isEmpty() || !found.files().isEmpty()) {
        return found;
      }
      // An earlier commit may have the module.
      var clone = new Origin.Clone(git.get());
      return new Sources(
          Map.of(),
          clone,
          List.of(),
          found.problem(),
          List.of(),
          found.leftOut(),
          found.unreadable());
    } catch (IllegalArgumentException tooMuch) {
      return unreadable(tooMuch.getMessage());
    } catch (ZipException | EOFException e) {
      String why = e.getMessage() == null ? "it ends too early" : e.getMessage();
      String advice = ". Is the archive damaged, or locked with a password?";
      return unreadable(file + " can't be read: " + why + advice);
    } catch (IOException | RuntimeException e) {
      throw new GraderFailure(file + " can't be read", e);
    }
  }

  private Sources sourcesOfUploads(CourseModule module) {
    try {
      return Attempts.read(uploads, module, zone);
    } catch (IOException | UncheckedIOException e) {
      throw new GraderFailure("the uploads can't be read", e);
    }
  }

  public static Sources nothing(String problem) {
    return new Sources(Map.of(), Origin.NONE, List.of(), problem, List.of(), List.of(), List.of());
  }

  static Sources unreadable(String problem) {
    return nothing(problem).withUnreadable(List.of(problem));
  }

  /// Without any Java source, the work is probably in an archive that lies too deep to be read.
  private static Optional<String> nestedArchive(Contents contents) {
    Set<String> paths = contents.files().keySet();
    return paths.stream()
        .filter(FileNames::isArchive)
        .findFirst()
        .filter(_ -> paths.stream().noneMatch(path -> path.endsWith(".java")))
        .map(path -> path + " can't be read: it is inside another archive or folder");
  }

  /// Some platforms hand out a folder for each person with the uploaded zips in it: one for each week, or a
  /// second that replaces the first. The newest with the module is the submitted version.
  private Sources archiveInside(CourseModule module) {
    List<Path> archives =
        FileBytes.list(place).stream()
            .filter(one -> Files.isRegularFile(one, LinkOption.NOFOLLOW_LINKS) && isArchive(one))
            .toList();
    var all = new ArrayList<Sources>();
    var unread = new ArrayList<String>();
    for (Path archive : archives) {
      Sources found = new Submission(name, archive, List.of(), zone).sources(module);
      all.add(found);
      if (found.files().isEmpty()) {
        unread.add(name + "/" + Attempts.describe(archive.getFileName()));
      }
    }
    return Sources.newest(all, false, unread);
  }

  private static Origin origin(Contents contents, Map<String, Item> items) {
    Optional<GitObjects> git = contents.repositoryOf(items.values());
    if (git.isPresent()) {
      return new Origin.Clone(git.get());
    }
    var times = new TreeMap<String, Instant>();
    items.forEach((path, item) -> times.put(path, item.time()));
    times.values().removeIf(time -> time.isBefore(OLDEST_FILE_TIME));
    return new Origin.FileTimes(times, items.values().stream().anyMatch(Item::isLocal));
  }

  private Sources read(Contents contents, CourseModule module) throws IOException {
    var finder = new SourceFinder(module, contents);
    try {
      Map<String, Item> items = finder.find();
      if (items.isEmpty() && contents.link().isPresent()) {
        return unreadable(
            contents.link().get() + " is a link to another folder, and no link is followed");
      }
      Map<String, String> texts = SourceFinder.texts(items);
      return new Sources(texts, origin(contents, items), finder.notes(texts));
    } catch (IllegalArgumentException unusable) {
      return unreadable(unusable.getMessage());
    }
  }
}
