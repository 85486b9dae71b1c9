package dev.rediscover.workshop.dating;

import dev.rediscover.lessons.ProjectTrack;
import dev.rediscover.workshop.dating.Fragment.Member;
import dev.rediscover.workshop.submission.ServerSources;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
  private static final Pattern OVERRIDE = Pattern.compile("@Override\\s[^(@]*?\\s(\\w++)\\s*+\\(");

  private final Map<String, String> files;
  private final Map<Member, Fragment> starter = new HashMap<>();
  private final Map<String, Set<String>> exercisesByFile = new HashMap<>();
  private final List<Fragment> submitted = new ArrayList<>();
  private final Map<String, Set<String>> wordsByFile = new HashMap<>();

  /// The fragments that a word may refer to.
  private final Map<String, List<Fragment>> byWord = new HashMap<>();

  /// @param files the submitted texts by their path under the source root
  /// @param starterFiles the course's texts by the same paths
  public GradedCode(Map<String, String> files, Map<String, String> starterFiles) {
    this.files = files;
    starterFiles.forEach((file, text) -> {
      for (Fragment fragment : Fragment.in(file, text)) {
        starter.put(fragment.member(), fragment);
        exercisesByFile.computeIfAbsent(file, _ -> new HashSet<>()).addAll(fragment.placeholders());
      }
    });
    files.forEach(this::index);
  }

  private void index(String file, String text) {
    Set<String> overrides =
        OVERRIDE.matcher(text).results().map(match -> match.group(1)).collect(Collectors.toSet());
    for (Fragment fragment : Fragment.in(file, text)) {
      submitted.add(fragment);
      wordsByFile.computeIfAbsent(file, _ -> new HashSet<>()).addAll(words(fragment));
      String name = fragment.key().name();
      byWord.computeIfAbsent(name, _ -> new ArrayList<>()).add(fragment);
      if (overrides.contains(name) || isInitializer(fragment)) {
        byWord.computeIfAbsent(fragment.key().type(), _ -> new ArrayList<>()).add(fragment);
      }
    }
  }

  /// The code of these exercises or stages, in a form that is equal for two versions that differ
  /// only in other code, comments, layout or access modifiers.
  public Set<Fragment> comparable(Set<String> ids) {
    return of(ids).stream().map(Fragment::withoutAccess).collect(Collectors.toSet());
  }

  /// Whether an exercise or stage can earn points, because its code is no longer the starter's.
  public boolean isStarted(String id) {
    if (!of(Set.of(id)).isEmpty()) {
      return true;
    }
    // A solution of an earlier release may declare its methods differently.
    return files.keySet().stream().anyMatch(file -> exercisesIn(file).contains(id))
        && submitted.stream().noneMatch(one -> one.placeholders().contains(id));
  }

  /// The exercises that a file of the starter has.
  public Set<String> exercisesIn(String file) {
    return exercisesByFile.getOrDefault(file, Set.of());
  }

  /// Everything that differs from the starter.
  List<Fragment> changed() {
    return changed(submitted);
  }

  /// The student's code for these exercises or stages.
  List<Fragment> of(Set<String> ids) {
    return changed(ids.stream().anyMatch(ProjectTrack::isStage) ? ofStages(ids) : ofExercises(ids));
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
  private List<Fragment> ofStages(Set<String> stages) {
    Set<String> java = ServerSources.without(files).keySet();
    Set<String> raft = usedBy(java.stream().filter(file -> file.endsWith("/Raft.java")).toList());
    var graded = new HashSet<String>();
    if (stages.stream()
        .anyMatch(stage -> ProjectTrack.week(stage) == 7 || ProjectTrack.week(stage) == 8)) {
      graded.addAll(raft);
    }
    if (raft.isEmpty() || !stages.stream().allMatch(ProjectTrack::isSimulated)) {
      graded.addAll(
          usedBy(
              files.keySet().stream()
                  .filter(file -> !raft.contains(file) && !file.endsWith(".md"))
                  .toList()));
    }
    return submitted.stream().filter(one -> graded.contains(one.file())).toList();
  }

  /// These files, and the Java files whose classes they name, directly or not.
  private Set<String> usedBy(List<String> roots) {
    Map<String, List<String>> byName =
        files.keySet().stream()
            .collect(Collectors.groupingBy(file -> file.substring(file.lastIndexOf('/') + 1)));
    var found = new HashSet<>(roots);
    var pending = new ArrayDeque<>(roots);
    while (!pending.isEmpty()) {
      for (String word : wordsIn(pending.remove())) {
        for (String file : byName.getOrDefault(word + ".java", List.of())) {
          if (found.add(file)) {
            pending.add(file);
          }
        }
      }
    }
    return found;
  }

  private Set<String> wordsIn(String file) {
    return wordsByFile.getOrDefault(file, Set.of());
  }

  private static boolean isInitializer(Fragment fragment) {
    return fragment.code().startsWith("static {") || fragment.code().startsWith("{");
  }

  private static List<String> words(Fragment fragment) {
    return STRING_OR_WORD.matcher(fragment.code()).results().map(MatchResult::group).toList();
  }
}
