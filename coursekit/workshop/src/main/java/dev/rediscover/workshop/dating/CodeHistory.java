package dev.rediscover.workshop.dating;

import dev.rediscover.workshop.dating.Fragment.Member;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Finds the first version of a submission that has all of some code. Only content is compared, so
/// merges, moved files and reverted changes need no special treatment.
@NullMarked
final class CodeHistory {
  /// A commit or an attempt.
  ///
  /// @param files the fragments of each file; an update can leave a file in two folders
  record Version(SubmissionTime time, List<List<Fragment>> files) {
    List<Fragment> fragments() {
      return files.stream().flatMap(List::stream).toList();
    }
  }

  private record OwnPart(String name, List<String> statements) {}

  private final List<Version> versions;

  /// Every text that the course has had for a fragment, by its name.
  private final Map<String, Set<Fragment>> given = new HashMap<>();

  /// The course's statements in each fragment that it has changed.
  private final Map<String, Set<String>> updated = new HashMap<>();

  CodeHistory(List<Version> versions, Collection<Fragment> starter) {
    this.versions =
        versions.stream().sorted(Comparator.comparing(one -> one.time().latest())).toList();
    starter.forEach(this::addGiven);
    Set<Member> asked =
        starter.stream()
            .filter(fragment -> !fragment.placeholders().isEmpty())
            .map(Fragment::member)
            .collect(Collectors.toSet());
    versions.stream()
        .filter(version -> isStarter(version, asked))
        .toList()
        .forEach(version -> version.fragments().forEach(this::addGiven));
    given.forEach((name, texts) -> {
      if (texts.size() > 1) {
        updated.put(
            name,
            texts.stream().flatMap(one -> one.statements().stream()).collect(Collectors.toSet()));
      }
    });
  }

  /// A version without a solved method is a release of the course, or precedes all graded work.
  private boolean isStarter(Version version, Set<Member> asked) {
    List<Fragment> methods =
        version.fragments().stream().filter(one -> asked.contains(one.member())).toList();
    return !methods.isEmpty()
        && methods.stream().allMatch(one -> isGiven(one) || !one.placeholders().isEmpty());
  }

  /// The time of the first version with all of the student's part of this code.
  ///
  /// @param shared helpers that may belong only to another exercise and share a name with something
  ///     in this code, so that a version without them may be complete
  Optional<SubmissionTime> firstWith(List<Fragment> code, List<Fragment> shared) {
    Set<OwnPart> wanted = ownParts(code);
    if (wanted.isEmpty()) {
      return Optional.of(SubmissionTime.unknown("every graded method still has its placeholder"));
    }
    return versions.stream()
        .filter(version -> ownParts(version.fragments()).containsAll(wanted))
        .findFirst()
        .map(complete -> timeRange(complete.time(), code, shared));
  }

  private SubmissionTime timeRange(
      SubmissionTime complete, List<Fragment> code, List<Fragment> shared) {
    for (Version version : versions) {
      var needed = new ArrayList<>(code);
      var members = version.fragments().stream().map(Fragment::member).toList();
      needed.removeIf(one -> shared.contains(one) && !members.contains(one.member()));
      SubmissionTime time = version.time();
      if (time.latest().isBefore(complete.latest())
          && ownParts(version.fragments()).containsAll(ownParts(needed))) {
        String doubt = "it may use a helper that was added later for another exercise";
        return new SubmissionTime(time.earliest(), complete.latest(), time.source(), doubt);
      }
    }
    return complete;
  }

  /// An update merges new given lines into solved methods, so those lines are not compared.
  private Set<OwnPart> ownParts(List<Fragment> code) {
    var parts = new HashSet<OwnPart>();
    for (Fragment fragment : code) {
      if (!isGiven(fragment)) {
        Set<String> ignored = updated.getOrDefault(fragment.name(), Set.of());
        parts.add(
            new OwnPart(
                fragment.name(),
                fragment.statements().stream().filter(one -> !ignored.contains(one)).toList()));
      }
    }
    return parts;
  }

  private boolean isGiven(Fragment fragment) {
    return given.getOrDefault(fragment.name(), Set.of()).contains(fragment.withoutAccess());
  }

  private void addGiven(Fragment fragment) {
    given.computeIfAbsent(fragment.name(), _ -> new HashSet<>()).add(fragment.withoutAccess());
  }
}
