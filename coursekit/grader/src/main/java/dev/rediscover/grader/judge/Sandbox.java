package dev.rediscover.grader.judge;

import dev.rediscover.lessons.io.TemporaryFiles;
import dev.rediscover.lessons.io.Unchecked;
import dev.rediscover.tools.worker.Processes;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Wraps the command of a submission's process in Linux namespaces, in which it has no privileges,
/// a private loopback network, and only the files of a [FileView].
///
/// Tests need Redis as a peer, but a submitted server must not run it. The test process therefore
/// has an access that it drops when it starts a server: see [#serverPrefix].
@NullMarked
public final class Sandbox {
  /// Long enough for a JVM to start on a machine that has much else to do.
  private static final long PROBE_SECONDS = 180;

  private static final List<String> UNSHARE =
      List.of("unshare", "--mount", "--net", "--pid", "--ipc", "--fork", "--kill-child");

  private static final List<String> AS_NOBODY =
      List.of("setpriv", "--reuid=65534", "--regid=65534", "--no-new-privs");

  /// A process needs this capability to leave a group.
  private static final List<String> MAY_LEAVE_GROUP =
      List.of("--inh-caps=-all,+setgid", "--ambient-caps=+setgid");

  /// What a process does, which decides what it sees.
  enum Role {
    /// Tests of the guided track. The submitted code cannot start programs.
    TESTS,
    /// The project's stages, which start the submitted server.
    STAGES,
    /// The build command of a server.
    BUILD
  }

  private enum Way {
    /// Namespaces that root creates. The process runs as nobody.
    ROOT,
    /// Namespaces inside a user namespace, where the system allows one.
    USER,
    /// No namespaces, but root can switch to nobody.
    NOBODY,
    /// A process like any other.
    PLAIN
  }

  /// The sandbox that was checked before grading is the one that grading uses.
  private static final class ThisMachine {
    static final Sandbox SANDBOX = Unchecked.get(Sandbox::find);
  }

  private final Way way;

  /// The start of a `prlimit` command, or nothing if it is not installed.
  private final List<String> limits;

  /// False where the kernel has no ambient capabilities. The stages then get no peers.
  private final boolean canLeaveGroup;

  private Sandbox(Way way, List<String> limits, boolean canLeaveGroup) {
    this.way = way;
    this.limits = limits;
    this.canLeaveGroup = canLeaveGroup;
  }

  /// The strictest sandbox that works here, which may not [isolate][#isolates] at all.
  public static Sandbox ofThisMachine() {
    return ThisMachine.SANDBOX;
  }

  private static Sandbox find() throws IOException {
    if (!System.getProperty("os.name").equals("Linux")) {
      return new Sandbox(Way.PLAIN, List.of(), false);
    }
    // A machine may already allow fewer open files, and then refuses to raise that limit.
    List<String> limits =
        Stream.of(List.of("prlimit", "--core=0", "--nofile=4096"), List.of("prlimit", "--core=0"))
            .filter(words -> succeeds(Stream.concat(words.stream(), Stream.of("true")).toList()))
            .findFirst()
            .orElse(List.of());
    var leaving = new ArrayList<>(AS_NOBODY);
    leaving.add("--clear-groups");
    leaving.addAll(MAY_LEAVE_GROUP);
    leaving.addAll(new Sandbox(Way.NOBODY, limits, true).serverPrefix());
    leaving.add("true");
    boolean canLeaveGroup = succeeds(leaving);

    Path folder = Scratch.make();
    try {
      Launch.open(folder);
      for (Way way : List.of(Way.ROOT, Way.USER, Way.NOBODY)) {
        var sandbox = new Sandbox(way, limits, canLeaveGroup);
        var probe = new ArrayList<>(sandbox.serverPrefix());
        // Root in a user namespace of its own could still change the kernel's settings.
        probe.addAll(List.of("sh", "-c", "test ! -w /proc/sys/kernel/core_pattern && exec \"$@\""));
        probe.add("sh");
        probe.addAll(Launch.java(64));
        probe.add("-version");
        if (succeeds(sandbox.around(probe, folder, new FileView(), Role.STAGES, 1))) {
          return sandbox;
        }
      }
      return new Sandbox(Way.PLAIN, limits, false);
    } finally {
      TemporaryFiles.delete(folder);
    }
  }

  private static boolean succeeds(List<String> command) {
    var probe = new ProcessBuilder(command).directory(new File("/")).redirectErrorStream(true);
    try {
      Process process = probe.redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
      process.getOutputStream().close();
      process.onExit().completeOnTimeout(process, PROBE_SECONDS, TimeUnit.SECONDS).join();
      Processes.killTree(process.toHandle());
      return process.onExit().join().exitValue() == 0;
    } catch (IOException notInstalled) {
      return false;
    }
  }

  /// Whether submissions are kept from this machine's files, network and processes.
  public boolean isolates() {
    return way == Way.ROOT || way == Way.USER;
  }

  /// Prepares a disposable container that grades one submission. Without namespaces, this changes
  /// the permissions of the container's Redis programs.
  ///
  /// @throws IllegalStateException if the submission would run as the grader's own user
  public void prepareOwnContainer() throws IOException {
    if (way == Way.PLAIN) {
      throw new IllegalStateException("the autograder needs namespaces, or root and setpriv");
    }
    if (way == Way.NOBODY) {
      RedisPrograms.restrictToGroup();
    }
  }

  /// A sentence for the class page.
  public String describe() {
    return isolates()
        ? "Submissions ran in the sandbox."
        : "Submissions ran without the sandbox, so they could reach this machine's files and"
            + " network.";
  }

  /// The words that the stages put before the command of a submitted server, so that it can neither
  /// open the peers nor inspect their processes.
  List<String> serverPrefix() {
    if (way == Way.USER) {
      // The second user namespace locks the mount.
      String cover = "mount -nt tmpfs -o ro none " + FileView.PEERS + " && exec unshare -U \"$@\"";
      return List.of("unshare", "--map-root-user", "--mount", "sh", "-c", cover, "sh");
    }
    return canLeaveGroup
        ? List.of("setpriv", "--clear-groups", "--inh-caps=-all", "--ambient-caps=-all")
        : List.of();
  }

  /// The command of a process inside.
  ///
  /// @param folder the one folder that it may write in
  /// @param readable the grader's files and folders that it needs
  List<String> around(List<String> command, Path folder, List<Path> readable, Role role, int mb) {
    var view = new FileView();
    if (isolates()) {
      readable.forEach(view::show);
      if (role != Role.TESTS) {
        Toolchains.onPath().forEach(view::show);
        Toolchains.strayFiles().forEach(view::cover);
        RedisPrograms.installed().forEach(view::cover);
      }
      if (role != Role.BUILD) {
        RedisPrograms.peers().forEach(view::addPeer);
      }
    }
    return around(command, folder, view, role, mb);
  }

  private List<String> around(List<String> command, Path folder, FileView view, Role role, int mb) {
    var all = new ArrayList<>(limits);
    if (!limits.isEmpty()) {
      all.add("--fsize=" + ((long) mb << 20));
    }
    if (isolates()) {
      all.addAll(UNSHARE);
      if (way == Way.USER) {
        all.add("--map-root-user");
      }
      Toolchains.system().forEach(view::show);
      String script = view.script(folder, way == Way.ROOT ? RedisPrograms.GROUP : 0);
      all.addAll(List.of("sh", "-ec", script, "sh"));
    }
    switch (way) {
      case ROOT, NOBODY -> {
        all.addAll(AS_NOBODY);
        boolean mayLeave = role == Role.STAGES && canLeaveGroup;
        boolean hasPeers = role == Role.TESTS || mayLeave;
        all.add(hasPeers ? "--groups=" + RedisPrograms.GROUP : "--clear-groups");
        all.addAll(mayLeave ? MAY_LEAVE_GROUP : List.of("--inh-caps=-all"));
      }
      // Out of the namespace where it is root, into one where it is nobody.
      case USER -> all.addAll(List.of("unshare", "--map-user=65534", "--map-group=65534", "--"));
      case PLAIN -> {}
    }
    all.addAll(command);
    return all;
  }
}
