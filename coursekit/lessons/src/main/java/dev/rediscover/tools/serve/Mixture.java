package dev.rediscover.tools.serve;

import dev.rediscover.lessons.course.ExerciseId;
import java.lang.classfile.ClassModel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// Exercises that share a class, of which the learner has finished only some. No run of the board
/// has tested their code together with the reference's.
///
/// @param own the finished exercises
/// @param tested the first unfinished exercise and all later ones
/// @param classes the served classes of this week and the earlier ones
@NullMarked
public record Mixture(Path week, List<String> own, List<String> tested, ClassSet classes) {
  /// Finds the mixtures of a week. A subclass shares the class that it extends.
  ///
  /// @param methods the exercise of each method that the server runs
  static List<Mixture> in(
      Path week, Map<MemberId, String> methods, Predicate<String> isOwn, ClassSet served) {
    var classes = new ClassSet();
    classes.addAll(served);
    var byClass = new TreeMap<String, Set<String>>();
    methods.forEach((method, id) ->
        byClass.computeIfAbsent(method.owner(), _ -> new TreeSet<>(ExerciseId.IN_ORDER)).add(id));
    byClass.forEach((name, ids) ->
        classes
            .type(name)
            .flatMap(ClassModel::superclass)
            .map(parent -> byClass.get(parent.asInternalName()))
            .ifPresent(shared -> shared.addAll(ids)));
    var mixtures = new ArrayList<Mixture>();
    for (Set<String> ids : byClass.values()) {
      List<String> own = ids.stream().filter(isOwn).toList();
      if (!own.isEmpty() && own.size() < ids.size()) {
        mixtures.add(new Mixture(week, own, ids.stream().dropWhile(isOwn).toList(), classes));
      }
    }
    return mixtures;
  }
}
