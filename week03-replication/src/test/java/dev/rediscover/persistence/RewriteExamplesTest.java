package dev.rediscover.persistence;

import static dev.rediscover.lessons.Check.lookAt;
import static dev.rediscover.lessons.Check.rule;

import dev.rediscover.lessons.Exercise;
import dev.rediscover.lessons.SeeHint;
import dev.rediscover.lessons.SmallTests;
import dev.rediscover.lessons.Step;
import dev.rediscover.simulator.SimulatedDisk;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/// One small example for each method of a rewrite, so that the first failure names one method.
@Exercise(value = "3.3", points = 3)
@SmallTests
class RewriteExamplesTest {
  private static final String LOG = "log";
  private static final LogPart BASE = new LogPart("base1", 1, LogPart.Kind.BASE);
  private static final LogPart FIRST = new LogPart("incr1", 1, LogPart.Kind.INCREMENT);
  private static final LogPart SECOND = new LogPart("incr2", 2, LogPart.Kind.INCREMENT);

  private final SimulatedDirectory directory = new SimulatedDirectory(new SimulatedDisk());

  private static List<String> names(List<LogPart> parts) {
    return parts.stream().map(LogPart::name).toList();
  }

  /// A folder that has this manifest and the file incr1.
  private LogFolder folderWith(Manifest manifest) throws IOException {
    directory.create(FIRST.name()).close();
    manifest.store(directory, LOG);
    return new LogFolder(directory, LOG);
  }

  @Test
  @Step(1)
  @SeeHint(1)
  void rebased_firstRewrite() {
    lookAt(
        "Manifest.rebased: history and increments are immutable, so fill new lists and "
            + "return a new Manifest. Add the result of asHistory() for each file below first. "
            + "Here base is null.");
    var check =
        rule("rebased returns a manifest in which the files before first are history")
            .did("a manifest with incr1 and incr2", "rebased(base1, incr2)");
    Manifest after = Manifest.EMPTY.with(FIRST).with(SECOND).rebased(BASE, SECOND);
    check.expect(List.of("base1", "incr2"), "the files to replay").got(names(after.parts()));
    check.expect(List.of(FIRST.asHistory()), "history").got(after.history());
  }

  @Test
  @Step(1)
  @SeeHint(2)
  void store_oneLine() throws IOException {
    lookAt(
        "Manifest.store: write the bytes to the file named temporary, sync and close it, "
            + "rename it to log + SUFFIX, and sync the directory.");
    var check =
        rule("store leaves the manifest under its final name")
            .did("a manifest with incr1", "store(directory, \"log\")");
    Manifest.EMPTY.with(FIRST).store(directory, LOG);
    check.expect(List.of("log.manifest"), "the files").got(directory.list());
    check.expect(List.of("incr1")).got(names(Manifest.load(directory, LOG).parts()));
  }

  @Test
  @Step(2)
  @SeeHint(4)
  void publish_firstBaseFile() throws IOException {
    lookAt(
        "LogRewrite.publish: sync and close the snapshot, rename it to base.name(), and "
            + "sync the directory. rebased returns a new manifest, so pass its result to "
            + "folder.store.");
    LogFolder folder = folderWith(Manifest.EMPTY.with(FIRST));
    var rewrite = new LogRewrite(folder, false, "aof");
    rewrite.open();
    rewrite.begin();
    var check =
        rule("after publish, the manifest lists the new base file")
            .did("a manifest with incr1", "a rewrite begins", "publish()");
    rewrite.publish();
    String base = "log.1.base.aof";
    check.expect(List.of(base), "in folder.manifest()").got(names(folder.manifest().parts()));
    check.expect(true, base + " exists").got(directory.exists(base));
  }

  @Test
  @Step(2)
  @SeeHint(5)
  void deleteHistory_oneFile() throws IOException {
    lookAt(
        "LogRewrite.deleteHistory: delete each history file that exists. withoutHistory "
            + "returns a new manifest, so pass its result to folder.store.");
    LogFolder folder = folderWith(new Manifest(null, List.of(FIRST.asHistory()), List.of(SECOND)));
    var check =
        rule("deleteHistory removes a history file from the disk and from the manifest")
            .did("the history is incr1", "deleteHistory(folder)");
    LogRewrite.deleteHistory(folder);
    check.expect(false, "incr1 exists").got(directory.exists("incr1"));
    check
        .expect(List.of(), "the stored history")
        .got(names(Manifest.load(directory, LOG).history()));
  }
}
