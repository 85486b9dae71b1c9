package dev.rediscover.tools.history;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Prepares a Git process whose result does not depend on the user's preferences.
///
/// Settings are overridden one by one, because the others must still apply: credentials, proxies,
/// `insteadOf`, `safe.directory`, the identity, the ignore rules that keep files private, and the
/// line endings with which the files were checked out.
public final class GitProcess {
  private static final List<String> SETTINGS =
      List.of(
          // Other programs, which may fail, prompt or rewrite a commit's subject.
          "core.hooksPath=/dev/null",
          "core.fsmonitor=",
          "commit.gpgSign=false",
          "merge.verifySignatures=false",
          // The contents and paths of files.
          "core.attributesFile=/dev/null",
          "core.safecrlf=false",
          "core.longpaths=true",
          // Merges.
          "merge.autoStash=false",
          "merge.default=text",
          "merge.renames=true",
          "merge.renameLimit=7000",
          "rerere.enabled=false",
          // With fetch.pruneTags, a fetch would delete the user's own tags.
          "fetch.prune=false",
          // Output that is parsed.
          "color.ui=false",
          "core.quotePath=false",
          "diff.autoRefreshIndex=true",
          "grep.patternType=basic",
          "i18n.commitEncoding=UTF-8",
          "i18n.logOutputEncoding=UTF-8",
          "log.showSignature=false",
          "status.showUntrackedFiles=normal");

  /// Variables that select another repository, or change what a path or the output means.
  private static final Pattern VARIABLES =
      Pattern.compile(
          "GIT_(DIR|COMMON_DIR|WORK_TREE|NAMESPACE|(INDEX|GRAFT|SHALLOW)_FILE|OBJECT_DIRECTORY"
              + "|CONFIG|ATTR_SOURCE|EXTERNAL_DIFF|\\w+_PATHSPECS|REDIRECT_\\w+)");

  private GitProcess() {}

  /// A command in one of the user's repositories.
  public static ProcessBuilder in(Path folder, String... arguments) {
    return builder(List.of("-C", folder.toString()), arguments);
  }

  /// A command in a temporary bare repository, which needs none of the user's settings.
  public static ProcessBuilder isolated(Path repository, String... arguments) {
    ProcessBuilder git = builder(List.of("--git-dir=" + repository), arguments);
    git.environment().keySet().removeIf(name -> name.startsWith("GIT_CONFIG"));
    git.environment().put("GIT_CONFIG_NOSYSTEM", "1");
    git.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
    return git;
  }

  private static ProcessBuilder builder(List<String> location, String... arguments) {
    var command = new ArrayList<>(List.of("git"));
    command.addAll(location);
    SETTINGS.forEach(setting -> command.addAll(List.of("-c", setting)));
    command.addAll(List.of(arguments));
    var git = new ProcessBuilder(command);
    git.environment().keySet().removeIf(VARIABLES.asMatchPredicate());
    git.environment().put("GIT_ATTR_NOSYSTEM", "1");
    return git;
  }
}
