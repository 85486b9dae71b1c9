package dev.rediscover.grader.dating;

import dev.rediscover.grader.dating.Fragment.Member;
import dev.rediscover.grader.submission.ServerSources;
import dev.rediscover.lessons.course.ProjectTrack;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Selects the code that a student wrote for some exercises: the methods that they ask for, and
/// what those use. Uses are found by name, because a submission need not compile.
@NullMarked
public final class GradedCode {
  private static final Pattern STRING_OR_WORD =
      Pattern.compile("\"(?:[^\"\\\\\n]++|\\\\.)*+\"?|'\\\\?.'|[\\w$]++");

  private final Map<String, String> files;
  private final Map<String, String> starterFiles;
  private final SourceFile.Parser parser;
  private final Map<Member, Fragment> starter = new HashMap<>();
  private final Map<String, Set<String>> exercisesByFile = new HashMap<>();
  private final List<Fragment> submitted = new ArrayList<>();
  private final Map<String, Set<String>> wordsByFile = new HashMap<>();
  private final Map<String, Set<Fragment>> comparable = new HashMap<>();

  /// The fragments that a word may refer to.
  private final Map<String, List<Fragment>> byWord = new HashMap<>();

  /// @param files the submitted texts by their path under the source root
  /// @param starterFiles the course's texts by the same paths
  public GradedCode(
      Map<String, String> files, Map<String, String> starterFiles, SourceFile.Parser parser) {
    this.files = files;
    this.starterFiles = starterFiles;
    this.parser = parser;
    starterFiles.forEach((file, text) -> {
      for (Fragment fragment : parser.parse(file, text).fragments()) {
        starter.put(fragment.member(), fragment);
        exercisesByFile.computeIfAbsent(file, _ -> new HashSet<>()).addAll(fragment.placeholders());
      }
    });
    files.forEach(this::index);
  }

  private void index(String file, String text) {
    SourceFile source = parser.parse(file, text);
    for (Fragment fragment : source.fragments()) {
      submitted.add(fragment);
      String name = fragment.key().name();
      byWord.computeIfAbsent(name, _ -> new ArrayList<>()).add(fragment);
      if (source.overrides().contains(name) || isInitializer(fragment)) {
        byWord.computeIfAbsent(fragment.key().type(), _ -> new ArrayList<>()).add(fragment);
      }
    }
  }

  /// The code of an exercise or stage, in a form that is equal for two versions that differ
  /// only in other code, comments, layout or access modifiers.
  public Set<Fragment> comparable(String id) {
    return comparable.computeIfAbsent(
        id, _ -> of(Set.of(id)).stream().map(Fragment::withoutAccess).collect(Collectors.toSet()));
  }

  /// Whether an exercise or stage can earn points, because its code is no longer the starter's.
  public boolean isStarted(String id) {
    if (!comparable(id).isEmpty()) {
      return true;
    }
    // A solution may declare its methods differently.
    return files.keySet().stream().anyMatch(file -> exercisesIn(file).contains(id))
        && submitted.stream().noneMatch(one -> one.placeholders().contains(id));
  }

  /// The code of every file that an exercise's tests can reach, which decides its result.
  ///
  /// @param tests the texts of the module's tests by path
  public Map<String, String> reachable(String id, Map<String, String> tests) {
    var texts = new HashMap<>(starterFiles);
    texts.putAll(files);
    if (!ProjectTrack.isStage(id)) {
      texts.putAll(tests);
      Predicate<String> isTest = file -> tests.getOrDefault(file, "").contains('"' + id + '"');
      texts.keySet().retainAll(usedBy(isTest.or(file -> exercisesIn(file).contains(id)), texts));
    } else if (ProjectTrack.isSimulated(id)) {
      texts.keySet().retainAll(filesOfStages(Set.of(id)));
    }
    texts.replaceAll((file, text) -> parser.parse(file, text).code());
    return texts;
  }

  /// The exercises that a file of the starter has.
  private Set<String> exercisesIn(String file) {
    return exercisesByFile.getOrDefault(file, Set.of());
  }

  /// Everything that differs from the starter.
  List<Fragment> changed() {
    return changed(submitted);
  }

  /// The student's code for these exercises or stages.
  List<Fragment> of(Set<String> ids) {
    if (ids.stream().noneMatch(ProjectTrack::isStage)) {
      return changed(ofExercises(ids));
    }
    Set<String> graded = filesOfStages(ids);
    return changed().stream().filter(one -> graded.contains(one.file())).toList();
  }

  /// The student's code for all other exercises of the module.
  List<Fragment> solvedApartFrom(List<Fragment> work) {
    Set<Fragment> others =
        ofExercises(
            exercisesByFile.values().stream().flatMap(Set::stream).collect(Collectors.toSet()));
    work.forEach(others::remove);
    return changed(others);
  }

  private List<Fragment> changed(Collection<Fragment> fragments) {
    return fragments.stream().filter(one -> !one.equals(starter.get(one.member()))).toList();
  }

  private Set<Fragment> ofExercises(Set<String> ids) {
    var found = new HashSet<>(submitted.stream().filter(one -> isTested(one, ids)).toList());
    var pending = new ArrayDeque<>(found);
    var followed = new HashSet<List<String>>();
    while (!pending.isEmpty()) {
      Fragment user = pending.remove();
      for (String word : words(user)) {
        if (followed.add(List.of(user.file(), word))) {
          for (Fragment used : byWord.getOrDefault(word, List.of())) {
            if (isVisible(used, user.file()) && isHelper(used, ids) && found.add(used)) {
              pending.add(used);
            }
          }
        }
      }
    }
    return found;
  }

  /// Tests also call the given members of a file, but one that is shared with another exercise may
  /// have changed for that exercise.
  private boolean isTested(Fragment fragment, Set<String> ids) {
    Fragment original = starter.get(fragment.member());
    Set<String> inFile = exercisesIn(fragment.file());
    if (!inFile.isEmpty() && ids.containsAll(inFile)) {
      return original != null || isInitializer(fragment);
    }
    return original != null && !Collections.disjoint(original.placeholders(), ids);
  }

  /// Excludes the code of other exercises, and given members that the grader restores.
  private boolean isHelper(Fragment fragment, Set<String> ids) {
    Fragment original = starter.get(fragment.member());
    Set<String> inFile = exercisesIn(fragment.file());
    return inFile.isEmpty()
        ? original == null
        : !Collections.disjoint(inFile, ids)
            && (original == null || original.placeholders().isEmpty());
  }

  private boolean isVisible(Fragment fragment, String file) {
    return fragment.file().equals(file)
        || (wordsIn(file).contains(fragment.key().type())
            && !fragment.code().startsWith("private "));
  }

  /// Stages share one program, so whole files count: `Raft` and what it uses for week 7, the rest
  /// for the other weeks, and both for week 8.
  private Set<String> filesOfStages(Set<String> stages) {
    Set<String> java = ServerSources.without(files).keySet();
    Set<String> raft = usedBy(file -> java.contains(file) && file.endsWith("/Raft.java"), files);
    var graded = new HashSet<String>();
    if (stages.stream()
        .anyMatch(stage -> ProjectTrack.week(stage) == 7 || ProjectTrack.week(stage) == 8)) {
      graded.addAll(raft);
    }
    if (raft.isEmpty() || !stages.stream().allMatch(ProjectTrack::isSimulated)) {
      graded.addAll(usedBy(file -> !raft.contains(file) && !file.endsWith(".md"), files));
    }
    return graded;
  }

  /// The root files, and the Java files whose types they name, directly or not.
  private Set<String> usedBy(Predicate<String> isRoot, Map<String, String> texts) {
    var found = new HashSet<String>();
    var names = new HashSet<String>();
    for (int before = -1; before < found.size(); ) {
      before = found.size();
      texts.forEach((file, text) -> {
        SourceFile source = parser.parse(file, text);
        boolean isNamed = file.endsWith(".java") && !Collections.disjoint(names, source.types());
        if ((isNamed || isRoot.test(file)) && found.add(file)) {
          names.addAll(source.names());
        }
      });
    }
    return found;
  }

  private Set<String> wordsIn(String file) {
    return wordsByFile.computeIfAbsent(
        file,
        _ ->
            submitted.stream()
                .filter(one -> one.file().equals(file))
                .flatMap(one -> words(one).stream())
                .collect(Collectors.toSet()));
  }

  private static boolean isInitializer(Fragment fragment) {
    return fragment.code().startsWith("static {") || fragment.code().startsWith("{");
  }

  private static List<String> words(Fragment fragment) {
    return STRING_OR_WORD.matcher(fragment.code()).results().map(MatchResult::group).toList();
  }
}
