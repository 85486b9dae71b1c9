package dev.rediscover.lessons.blame;

import dev.rediscover.lessons.ExerciseId;
import dev.rediscover.lessons.FileBytes;
import dev.rediscover.lessons.HandoutLayout;
import dev.rediscover.lessons.Layout;
import dev.rediscover.lessons.workspace.Place;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.NullMarked;

/// The reference solution of a week in a handout. It has no source, so [Blame] substitutes whole
/// files of it instead of the methods of one exercise.
///
/// @param module the learner's folder of the week
@NullMarked
record CompiledLayer(Path root, Path module) {
  Path jar() {
    return root.resolve("solutions").resolve(module.getFileName()).resolve(HandoutLayout.COMPILED);
  }

  /// Writes the reference classes of an exercise's files into `folder`, and returns the folder.
  /// Predictions and bug hunts have none.
  Optional<Path> extract(String exercise, Path folder) {
    if (ExerciseId.isQuestion(exercise)) {
      return Optional.empty();
    }
    Path java = module.resolve("src/main/java");
    List<String> files =
        Place.of(root, exercise).sources().stream()
            .map(source -> java.relativize(source.mine()).toString().replace('\\', '/'))
            .toList();
    try (var jar = new ZipFile(jar().toFile())) {
      for (ZipEntry entry : jar.stream().toList()) {
        if (files.contains(entry.getName().replaceFirst("(\\$.*)?\\.class$", ".java"))) {
          FileBytes.write(
              folder.resolve(entry.getName()), jar.getInputStream(entry).readAllBytes());
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Optional.of(folder);
  }

  /// Names the files of an exercise as the cause of a failure, and returns all their exercises.
  List<Place> report(String exercise, Consumer<String> out) {
    List<Place.Source> sources = Place.of(root, exercise).sources();
    String files =
        sources.stream()
            .map(source -> String.valueOf(source.mine().getFileName()))
            .collect(Collectors.joining(", "));
    List<Place> places =
        sources.stream()
            .flatMap(source -> source.solution().exercises().stream())
            .distinct()
            .sorted(ExerciseId.IN_ORDER)
            .map(id -> Place.of(root, id))
            .toList();
    out.accept("Look at " + files + ":");
    out.accept("the test passes when only that code is replaced by the reference.");
    for (Place place : places) {
      String state = place.isOpen() ? " (not fully implemented yet)" : "";
      out.accept(Layout.row("exercise", place.id() + " " + place.section().title() + state));
    }
    return places;
  }
}
