package dev.rediscover.workshop.submission;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rediscover.lessons.retired.RetiredExercises;
import dev.rediscover.lessons.source.Identifiers;
import dev.rediscover.workshop.course.CourseModule;
import dev.rediscover.workshop.course.GitObjects;
import dev.rediscover.workshop.submission.Contents.Item;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Finds the work that the updater of release 1.2.0 or earlier takes out of a module until the
/// student's next command. Git carries some files to `retired` or `src/update`. The updater drops
/// others, which remain in `kept` and in the history.
@NullMarked
final class UnfinishedUpdate {
  private final CourseModule module;
  private final Contents contents;
  private final String root;
  private final String home;
  private final String clone;
  private final Map<String, Item> items;

  /// @param root the module's `src/main/java/` in the contents
  /// @param items the module's sources, to which [#restore] adds
  UnfinishedUpdate(CourseModule module, Contents contents, String root, Map<String, Item> items) {
    this.module = module;
    this.contents = contents;
    this.root = root;
    this.items = items;
    home = root.substring(0, root.length() - SourceFinder.MAIN.length());
    clone = home.replaceFirst("(?<=^|/)" + Pattern.quote(module.name()) + "/$", "");
  }

  void restore() throws IOException {
    Map<String, Item> dropped = kept();
    readHistory(dropped);
    dropped.keySet().removeIf(this::isInPlace);

    for (Map.Entry<String, Path> file : module.retired().sources().entrySet()) {
      String path = file.getKey();
      Item carried = null;
      for (String copy : module.retired().carriedCopies(path, clone, home)) {
        if (carried == null && Besides.differs(contents.files().get(copy), file.getValue())) {
          carried = contents.files().get(copy);
        }
      }
      Item conflicting = dropped.remove(path);
      if (!isInPlace(path) && carried != null) {
        items.put(path, carried);
      } else if (conflicting != null) {
        items.putIfAbsent(path, conflicting);
      }
    }
    for (Map.Entry<String, Item> file : dropped.entrySet()) {
      Path given = module.starterGiven().resolve("java").resolve(file.getKey());
      if (Files.isRegularFile(given) && !Besides.differs(items.get(file.getKey()), given)) {
        items.put(file.getKey(), file.getValue());
      }
    }
    dropped.keySet().removeAll(items.keySet());
    dropped.keySet().removeAll(module.solutionSources().keySet());
    addUsedClasses(dropped);
  }

  private boolean isInPlace(String path) {
    return contents.files().containsKey(root + path);
  }

  /// The newest copy of each file in `kept`, whose folders are named by their time.
  private Map<String, Item> kept() {
    Pattern place =
        Pattern.compile(
            Pattern.quote(clone)
                + ("kept/[^/]+/(?:" + RetiredExercises.FOLDER + "/)?")
                + Pattern.quote(module.name())
                + "/src/(main|given|starter|update)/java/((?U)\\w[\\w/]*\\.java)");
    Map<String, Path> starters = module.retired().starters();
    var copies = new TreeMap<String, Item>();
    contents
        .files()
        .forEach((path, item) -> {
          Matcher copy = place.matcher(path);
          // Any other copy of a retired exercise is one that the student has given up.
          if (copy.matches()
              && (copy.group(1).matches("starter|update")
                  || !starters.containsKey(copy.group(2)))) {
            copies.put(copy.group(2), item);
          }
        });
    return copies;
  }

  /// Git ignores `kept`, so a clone has the dropped files only in its history.
  private void readHistory(Map<String, Item> dropped) throws IOException {
    Optional<GitObjects> repository = contents.repositoryOf(items.values());
    if (repository.isEmpty()) {
      return;
    }
    try {
      Optional<UpdateMerge> merge =
          UpdateMerge.find(repository.get(), root.substring(clone.length()));
      if (merge.isPresent()) {
        merge.get().removed().forEach((path, text) -> dropped.put(path, item(text)));
        merge
            .get()
            .withImports(SourceFinder.texts(items))
            .forEach((path, text) -> items.put(path, item(text)));
      }
    } catch (GitObjects.Unreadable _) {
      // The files are graded as they are, and the reports name the unreadable history.
    }
  }

  /// Adds the student's own classes that the sources need. The others may be deleted or moved.
  private void addUsedClasses(Map<String, Item> dropped) throws IOException {
    Map<String, Item> added = items;
    while (!added.isEmpty() && !dropped.isEmpty()) {
      var missing = new HashSet<String>();
      SourceFinder.texts(added).values().forEach(text -> missing.addAll(Identifiers.in(text)));
      items.keySet().forEach(path -> missing.remove(className(path)));
      added = new TreeMap<>(dropped);
      added.keySet().removeIf(path -> !missing.contains(className(path)));
      items.putAll(added);
    }
  }

  private static String className(String path) {
    return path.substring(path.lastIndexOf('/') + 1, path.length() - ".java".length());
  }

  private static Item item(String text) {
    return new Item(Instant.EPOCH, -1, () -> new ByteArrayInputStream(text.getBytes(UTF_8)));
  }
}
