package dev.rediscover.tools.update;

import dev.rediscover.tools.build.Git;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;

/// Finds the repository that publishes the course, and fetches its latest version.
public final class Upstream {
  /// The remote that holds the course when `origin` is the learner's fork.
  private static final String UPSTREAM = "upstream";

  /// `HandoutLayout.PROPERTIES`. That class needs JSpecify, so this file cannot refer to it.
  static final String HANDOUT = "coursekit/handout.properties";

  private static final String REMOTE_BRANCHES = "refs/remotes/";

  /// The status of `git ls-remote --exit-code` if it has read the repository but found no match.
  private static final int NO_SUCH_REF = 2;

  private static final int SHA1_DIGITS = 40;

  private final Path root;
  private final Git git;
  private final WorkingCopy clone;

  public Upstream(Path root) {
    this.root = root;
    git = new Git(root);
    clone = new WorkingCopy(root);
  }

  /// Records where this and later updates come from.
  public void set(String url) {
    clone.requireClone();
    Git.Answer reachable = git.run("ls-remote", "--exit-code", "--", url, "HEAD");
    if (!reachable.isGood()) {
      throw new UpdateError(
          reachable.code() == NO_SUCH_REF
              ? "The repository at " + url + " has no default branch."
              : "git could not read " + url + ":\n" + reachable.text().strip());
    }
    requireSameHash(reachable.text().indexOf('\t') == SHA1_DIGITS ? "sha1" : "sha256");
    String resolved = clone.must("ls-remote", "--get-url", "--", url);
    clone.must("remote", isSet() ? "set-url" : "add", "--", UPSTREAM, resolved);
  }

  /// Git cannot fetch between repositories with different hash algorithms.
  private void requireSameHash(String course) {
    String own = clone.must("rev-parse", "--show-object-format");
    if (!own.equals(course)) {
      throw new UpdateError(
          String.join(
              "\n",
              "This repository uses " + own + " hashes, but the course uses " + course + ".",
              "Start a new one. Your files stay, and your commits move to ../old-history.git:",
              "  mv .git ../old-history.git",
              WorkingCopy.setupSteps(course)));
    }
  }

  public boolean isSet() {
    return git.run("remote", "get-url", UPSTREAM).isGood();
  }

  /// Fetches the course, and returns the ref of its latest version.
  public String fetch() {
    followHandout();
    String tracked = trackedBranch();
    String branch = isSet() && !tracked.startsWith(UPSTREAM + "/") ? UPSTREAM + "/HEAD" : tracked;
    String remote = branch.substring(0, Math.max(0, branch.indexOf('/')));
    // A shallow clone does not know what both versions have in common.
    boolean isShallow = clone.must("rev-parse", "--is-shallow-repository").equals("true");
    Git.Answer fetched =
        isShallow
            ? git.run("fetch", "--quiet", "--unshallow", remote)
            : git.run("fetch", "--quiet", remote);
    if (!fetched.isGood()) {
      throw new UpdateError("git could not fetch the latest version:\n" + fetched.text().strip());
    }
    // Only a clone's first remote has a HEAD without this.
    git.run("remote", "set-head", remote, "--auto");
    // A branch that the learner has pushed contains nothing new.
    String head = remote + "/HEAD";
    boolean isOwn =
        clone.isKnown(branch) && git.run("rev-parse", "--verify", "--quiet", head).isGood();
    return isOwn ? head : branch;
  }

  /// A branch may track nothing or a local branch, and a clone's only remote may have any name.
  private String trackedBranch() {
    Git.Answer tracked = git.run("rev-parse", "--symbolic-full-name", "@{upstream}");
    if (tracked.isGood() && tracked.text().startsWith(REMOTE_BRANCHES)) {
      return tracked.text().strip().substring(REMOTE_BRANCHES.length());
    }
    List<String> remotes = clone.must("remote").lines().toList();
    return (remotes.size() == 1 ? remotes.getFirst() : "origin") + "/HEAD";
  }

  /// A handout may name the repository in which the instructor releases the later weeks.
  private void followHandout() {
    Path file = root.resolve(HANDOUT);
    if (!Files.isRegularFile(file) || isSet()) {
      return;
    }
    var handout = new Properties();
    try {
      handout.load(new StringReader(new String(Files.readAllBytes(file), StandardCharsets.UTF_8)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (!handout.getProperty("url", "").isEmpty()) {
      set(handout.getProperty("url"));
    }
  }

  /// The version of the course that the learner has. A repository that was created from a template
  /// shares no commit with the course, so it is found by its files.
  public String currentVersion(String newest) {
    Git.Answer common = git.run("merge-base", "HEAD", newest);
    if (common.isGood()) {
      return common.text().strip();
    }
    return git.copiedFrom(newest)
        .orElseThrow(() ->
            new UpdateError(
                "This repository was not copied from "
                    + newest
                    + ", so nothing was changed.\n"
                    + "Give the URL of your course: ./course update URL\n"
                    + "For a heavily edited copy, first name the commit that was copied:\n"
                    + "  git merge -s ours --allow-unrelated-histories COMMIT"));
  }
}
