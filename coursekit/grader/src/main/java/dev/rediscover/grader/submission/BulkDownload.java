package dev.rediscover.grader.submission;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import dev.rediscover.grader.submission.Upload.Platform;
import dev.rediscover.grader.submission.Upload.Sender;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Groups the entries of an unpacked bulk download by student.
@NullMarked
final class BulkDownload {
  private BulkDownload() {}

  /// Returns the uploads of each student under a unique name. Other entries are omitted.
  ///
  /// @param zone the time zone of Blackboard's timestamps
  static Map<String, List<Upload>> group(List<Path> entries, ZoneId zone) {
    Map<Path, Upload> canvas = canvasUploads(entries);
    Map<String, List<Upload>> byStudent = new TreeMap<>();
    for (Path entry : entries) {
      Optional.ofNullable(canvas.get(entry))
          .or(() -> UploadNames.moodle(entry))
          .or(() -> UploadNames.blackboard(entry, zone))
          .ifPresent(
              upload -> byStudent.computeIfAbsent(key(upload), _ -> new ArrayList<>()).add(upload));
    }
    Map<String, List<Upload>> named = new TreeMap<>();
    byStudent.forEach((key, uploads) -> {
      // The first upload identifies the student, so it should have a name and the late marker.
      uploads.sort(
          Comparator.comparing((Upload upload) -> !upload.sender().isMarkedLate())
              .thenComparing(upload -> upload.sender().name().isEmpty()));
      String name = name(uploads.getFirst().sender());
      boolean isUsable = !name.isEmpty() && !name.startsWith(".") && !named.containsKey(name);
      named.put(isUsable ? name : key, List.copyOf(uploads));
    });
    return named;
  }

  private static String key(Upload upload) {
    Sender sender = upload.sender();
    return sender.platform() == Platform.BLACKBOARD
        ? UploadNames.blackboardHead(upload.path())
        : sender.platform() + "_" + sender.id();
  }

  private static String name(Sender sender) {
    return sender.platform() == Platform.BLACKBOARD || sender.name().isEmpty()
        ? sender.id()
        : sender.name() + "_" + sender.id();
  }

  /// Canvas' names have no keyword, so an instructor's own, such as `cs_101_2027_ann.zip`, can look
  /// like them. Treating those as Canvas' would merge the whole class into one student.
  private static Map<Path, Upload> canvasUploads(List<Path> entries) {
    List<Upload> parsed = entries.stream().flatMap(e -> UploadNames.canvas(e).stream()).toList();
    // Canvas never gives two files the same ID.
    Map<List<Object>, Set<String>> namesById =
        parsed.stream()
            .collect(groupingBy(BulkDownload::ids, mapping(BulkDownload::stem, toSet())));
    List<Upload> uploads =
        parsed.stream()
            .filter(u -> u.sequence() == 0 || namesById.getOrDefault(ids(u), Set.of()).size() == 1)
            .toList();
    boolean isOwnScheme =
        uploads.stream().map(upload -> upload.sender().id()).distinct().count() == 1
            && uploads.stream().map(BulkDownload::stem).distinct().count() > 1
            && uploads.stream()
                .allMatch(u -> Files.isDirectory(u.path()) || FileNames.isArchive(u.name()));
    var byPath = new HashMap<Path, Upload>();
    if (!isOwnScheme) {
      uploads.forEach(upload -> byPath.put(upload.path(), upload));
    }
    return byPath;
  }

  private static List<Object> ids(Upload upload) {
    return List.of(upload.sender().id(), upload.sequence());
  }

  private static String stem(Upload upload) {
    return FileNames.withoutArchiveSuffix(FileNames.withoutCopySuffix(upload.name()));
  }
}
