package dev.rediscover.lessons.retired;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rediscover.lessons.FileBytes;
import dev.rediscover.lessons.ModuleSources;
import dev.rediscover.lessons.RetiredSources;
import dev.rediscover.lessons.SourcePaths;
import dev.rediscover.lessons.progress.StateFile;
import dev.rediscover.lessons.question.HuntPack;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// The retired exercises that a handout gets: those that the class began on, and those that the
/// instructor has listed. Modules are given by their folder names.
@NullMarked
public final class RetiredHandout {
  private final Path root;
  private final List<String> modules;
  private final Optional<String> release;
  private final Function<String[], String> git;
  private final RetiredPolicy policy;

  RetiredHandout(
      Path root, List<String> modules, Optional<String> release, Function<String[], String> git) {
    this.root = root;
    this.modules = modules;
    this.release = release;
    this.git = git;
    var allowed = new HashSet<>(RetiredPolicy.of(root).listed());
    modules.stream().filter(this::beganOn).forEach(allowed::add);
    policy = new RetiredPolicy(allowed);
  }

  /// Whether the class began on a module's retired exercises. A release up to 1.3.0 does not record
  /// that, so the answer is then whether any release had their starters as the students' files.
  ///
  /// @throws IllegalArgumentException if the answer is in commits that the handout's clone lacks
  public boolean beganOn(String module) {
    Set<String> starters = new RetiredSources(root.resolve(module)).starters().keySet();
    if (release.isEmpty() || starters.isEmpty()) {
      return false;
    }
    if (hasReleased(RetiredPolicy.FILE)) {
      String text = git("show", release.get() + ":" + RetiredPolicy.FILE);
      return RetiredPolicy.parse(text).allows(module);
    }
    var query = new ArrayList<>(List.of("rev-list", "--max-count=1", release.get(), "--"));
    starters.forEach(path -> query.add(module + "/" + SourcePaths.MAIN + "/" + path));
    boolean hadStarters = !git(query.toArray(String[]::new)).isEmpty();
    if (!hadStarters
        && hasFolder(module)
        && git("rev-parse", "--is-shallow-repository").equals("true")) {
      throw new IllegalArgumentException(
          git("rev-parse", "--show-toplevel")
              + " lacks the history that shows which exercises the class began on:"
              + " run git fetch --unshallow there");
    }
    return hadStarters;
  }

  /// Records the policy in the instructor's copy, where the grader reads it.
  public void adopt(Consumer<String> out) {
    for (String module : modules) {
      if (policy.allows(module)) {
        out.accept("The class keeps the retired exercises of " + module + ".");
      } else if (hasFolder(module)) {
        out.accept(
            "This release withdraws the retired exercises of "
                + module
                + " and their points, because the class did not begin on them."
                + " To keep them, read docs/handout.md#retired-exercises before you push.");
      }
    }
    if (!policy.equals(RetiredPolicy.read(root))) {
      policy.write(root);
      out.accept(RetiredPolicy.FILE + " has changed. Commit it, and grade with this copy.");
    }
  }

  /// Adjusts the files of a handout, which has the tools and these modules.
  public void addTo(Map<String, byte[]> files, List<String> released) {
    var included = new RetiredPolicy(Set.copyOf(released.stream().filter(policy::allows).toList()));
    included.entries().forEach(module -> add(files, module));
    if (!included.allows("week07-raft")) {
      files.keySet().removeIf(path -> path.endsWith("/hunts/" + HuntPack.RETIRED));
    }
    files.put(RetiredPolicy.FILE, included.text().getBytes(UTF_8));
  }

  /// The updater of 1.2.0 or earlier lets git carry a student's work to the most similar new file.
  /// That must be the copy in the module, so that a zip of `src` still has the work, and an extra
  /// line therefore makes the other copy less similar.
  private void add(Map<String, byte[]> files, String module) {
    var folder = new RetiredSources(root.resolve(module));
    for (Map.Entry<String, Path> source : folder.sources().entrySet()) {
      String text = StateFile.text(source.getValue());
      files.put(module + "/" + RetiredExercises.CARRIED + source.getKey(), text.getBytes(UTF_8));
      files.put(SourcePaths.pathIn(root, source.getValue()), (text + "\n").getBytes(UTF_8));
    }
    var copied = new ArrayList<>(new ModuleSources(List.of(folder.tests())).files().values());
    copied.add(root.resolve(RetiredExercises.GUIDE));
    copied.forEach(file -> files.put(SourcePaths.pathIn(root, file), FileBytes.read(file)));
  }

  /// Release 1.3.0 has the folder at the root.
  private boolean hasFolder(String module) {
    return hasReleased("coursekit/retired/" + module) || hasReleased("retired/" + module);
  }

  private boolean hasReleased(String path) {
    return release.isPresent() && !git("ls-tree", release.get(), path).isEmpty();
  }

  private String git(String... arguments) {
    return git.apply(arguments);
  }
}
