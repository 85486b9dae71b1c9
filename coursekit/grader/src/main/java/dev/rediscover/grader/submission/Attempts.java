package dev.rediscover.grader.submission;

import dev.rediscover.grader.course.CourseModule;
import dev.rediscover.grader.submission.Contents.Item;
import dev.rediscover.grader.submission.Submission.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Reads a module's sources from the uploads of one student.
///
/// The latest attempt that has sources is the submitted version. Within an attempt, the newest
/// archive is read, and files that were uploaded beside the archive replace its versions.
@NullMarked
final class Attempts {
  /// How deep an archive may lie in a folder of uploads.
  private static final int ARCHIVE_DEPTH = 3;

  private final CourseModule module;
  private final ZoneId zone;

  /// The uploaded files that have sources.
  private final Set<Path> used = new HashSet<>();

  private final List<String> unreadable = new ArrayList<>();

  private Attempts(CourseModule module, ZoneId zone) {
    this.module = module;
    this.zone = zone;
  }

  static Sources read(List<Upload> uploads, CourseModule module, ZoneId zone) throws IOException {
    Map<Instant, List<Upload>> attempts = new TreeMap<>();
    uploads.stream()
        .filter(upload -> !upload.isReceipt())
        .sorted(Comparator.comparingLong(Upload::sequence))
        .forEach(upload ->
            attempts
                .computeIfAbsent(upload.attempt().orElse(Instant.EPOCH), _ -> new ArrayList<>())
                .add(upload));
    var reader = new Attempts(module, zone);
    var leftOut = new ArrayList<String>();
    var all = new ArrayList<Sources>();
    for (List<Upload> attempt : attempts.values()) {
      all.add(reader.readAttempt(attempt));
      for (Upload upload : attempt) {
        for (Path file : parts(upload)) {
          if (!reader.used.contains(file)) {
            leftOut.add(
                describe(file.subpath(upload.path().getNameCount() - 1, file.getNameCount())));
          }
        }
      }
    }
    return Sources.newest(all, true, leftOut).withUnreadable(reader.unreadable);
  }

  /// Names a file that was not read, and says why.
  static String describe(Path file) {
    String name = UploadNames.fileName(file);
    if (name.endsWith(".java")) {
      return file + ": replaced by a newer version, or not a source of the graded weeks";
    }
    return FileNames.isArchive(name) || !name.contains(".")
        ? file + ": no readable source of the graded weeks in it"
        : file + ": neither a Java source nor an archive";
  }

  /// What the student uploaded: the upload itself, or the files and archives in Moodle's folder.
  private static List<Path> parts(Upload upload) throws IOException {
    if (!isFolderOfUploads(upload)) {
      return List.of(upload.path());
    }
    try (Stream<Path> tree = Files.walk(upload.path(), ARCHIVE_DEPTH)) {
      return tree.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
          .filter(file -> !UploadNames.fileName(file).startsWith("."))
          .filter(file ->
              upload.path().equals(file.getParent())
                  || FileNames.isArchive(UploadNames.fileName(file)))
          .sorted()
          .toList();
    }
  }

  private static boolean isFolderOfUploads(Upload upload) {
    return upload.name().isEmpty() && Files.isDirectory(upload.path());
  }

  private Sources readAttempt(List<Upload> attempt) throws IOException {
    Sources archived = readArchives(attempt);
    Sources loose;
    try {
      loose = readLoose(attempt);
    } catch (IllegalArgumentException tooLarge) {
      String problem = String.valueOf(tooLarge.getMessage());
      unreadable.add(problem);
      return Submission.nothing(problem);
    }
    var files = new TreeMap<>(archived.files());
    files.putAll(loose.files());
    var notes = new ArrayList<>(archived.notes());
    notes.addAll(loose.notes());
    if (files.isEmpty()) {
      return archived.problem().isEmpty() ? loose : archived;
    }
    Optional<Instant> time = attempt.getFirst().attempt();
    if (time.isPresent()) {
      return new Sources(files, new Origin.Uploaded(time.get()), notes);
    }
    if (loose.files().isEmpty()) {
      return archived;
    }
    // A loose file carries the time of the download, so only an archive tells when it was written.
    Origin origin = archived.origin();
    if (origin instanceof Origin.FileTimes(var all, boolean isLocal)) {
      var times = new TreeMap<>(all);
      times.keySet().removeAll(loose.files().keySet());
      origin = new Origin.FileTimes(times, isLocal);
    }
    var merged = new Sources(files, origin, notes);
    return Sources.newest(List.of(archived, merged), true, List.of());
  }

  private Sources readArchives(List<Upload> attempt) throws IOException {
    var all = new ArrayList<Sources>();
    for (Upload upload : attempt) {
      for (Path part : parts(upload)) {
        if (!Files.isDirectory(part) && !FileNames.isArchive(UploadNames.fileName(part))) {
          continue;
        }
        Sources found = new Submission("", part, List.of(), zone).sources(module);
        all.add(found);
        unreadable.addAll(found.unreadable());
        if (!found.files().isEmpty()) {
          used.add(part);
        }
      }
    }
    return Sources.newest(all, attempt.getLast().sequence() > 0, List.of());
  }

  private Sources readLoose(List<Upload> attempt) throws IOException {
    Map<String, Path> places = new LinkedHashMap<>();
    Map<String, Path> files = new TreeMap<>();
    for (Upload upload : attempt) {
      if (isFolderOfUploads(upload)) {
        places.put(UploadNames.fileName(upload.path()), upload.path());
        parts(upload).forEach(file -> files.put(UploadNames.fileName(file), file));
      } else if (Files.isRegularFile(upload.path(), LinkOption.NOFOLLOW_LINKS)) {
        // Canvas' file IDs order the versions of a file more reliably than its suffixes.
        String name =
            upload.sequence() > 0 ? FileNames.withoutCopySuffix(upload.name()) : upload.name();
        places.put(name, upload.path());
        files.put(name, upload.path());
      }
    }
    try (Contents contents = Contents.of(places)) {
      var finder = new SourceFinder(module, contents);
      Map<String, Item> items = finder.find();
      Set<Item> sources = new HashSet<>(items.values());
      files.forEach((name, file) -> {
        if (sources.contains(contents.files().get(name))) {
          used.add(file);
        }
      });
      Map<String, String> texts = SourceFinder.texts(items);
      return new Sources(texts, Origin.NONE, finder.notes(texts));
    }
  }
}
