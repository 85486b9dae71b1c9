package dev.rediscover.workshop.judge;

import dev.rediscover.lessons.worker.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/// What stands before the command of a submission's process, so that the system keeps it from the network,
/// the disk and other processes.
///
/// Which way a machine allows is found out by trying each, the strictest first, with a process that tells
/// what it was kept from.
public final class Sandbox {
  /// Runs in the new namespaces before the program does: brings the loopback address up, covers the folders that
  /// are to be hidden, and makes everything but the given folder read-only.
  private static final String SET_UP =
      """
      folder=$1; shift
      ip link set lo up 2>/dev/null || ifconfig lo up
      while [ "$1" != -- ]; do
        mount -t tmpfs -o size=4k hidden "$1" || exit 1
        shift
      done
      shift
      mount --bind "$folder" "$folder" && cd "$folder" || exit 1
      while read -r device point type rest; do
        case "$type" in proc|sysfs|devtmpfs|devpts|mqueue|cgroup*) continue;; esac
        [ "$point" = "$folder" ] || mount -o remount,bind,ro "$point" 2>/dev/null
      done < /proc/self/mounts
      mount -t proc proc /proc
      exec "$@"
      """;

  /// Long enough for a JVM to start on a machine that has much else to do.
  private static final long PROBE_SECONDS = 180;

  private static final List<String> NOBODY =
      List.of(
          "setpriv",
          "--reuid=65534",
          "--regid=65534",
          "--clear-groups",
          "--bounding-set=-all",
          "--inh-caps=-all",
          "--no-new-privs");

  private enum Way {
    /// Namespaces made by root; the program runs as nobody.
    ROOT,
    /// Namespaces that any user may make, where the system allows it.
    USER,
    /// The same by bubblewrap, which some systems allow more.
    BUBBLEWRAP,
    /// No namespaces, but another user.
    NOBODY_ONLY,
    /// A process as any other.
    PLAIN
  }

  private final Way way;
  private final boolean hasLimits;
  private final Set<String> held;
  private final List<Path> hidden;

  private Sandbox(Way way, boolean hasLimits, Set<String> held, List<Path> hidden) {
    this.way = way;
    this.hasLimits = hasLimits;
    this.held = held;
    this.hidden = hidden;
  }

  /// Finds the strictest sandbox that works here.
  ///
  /// @param probe a Java command that prints what it is kept from: see the referee's `Probe`
  /// @param folder a folder that submissions may write in
  /// @param hidden folders that they are to find empty, where there are namespaces
  static Sandbox find(List<String> probe, Path folder, List<Path> hidden) {
    boolean hasLimits = !tells(List.of("prlimit", "--core=0", "echo", "works"), folder).isEmpty();
    for (Way way : Way.values()) {
      Set<String> said =
          tells(new Sandbox(way, false, Set.of(), hidden).around(probe, folder, 0), folder);
      if (said.remove("works")) {
        return new Sandbox(way, hasLimits, said, hidden);
      }
    }
    return new Sandbox(Way.PLAIN, hasLimits, Set.of(), hidden);
  }

  private static Set<String> tells(List<String> command, Path folder) {
    Path out = folder.resolve("probe.txt");
    var probe = new ProcessBuilder(command).directory(folder.toFile()).redirectOutput(out.toFile());
    try {
      Process process = probe.redirectError(ProcessBuilder.Redirect.DISCARD).start();
      process.getOutputStream().close();
      process.onExit().completeOnTimeout(process, PROBE_SECONDS, TimeUnit.SECONDS).join();
      Processes.killTree(process.toHandle());
      return new TreeSet<>(
          process.onExit().join().exitValue() == 0 ? Files.readAllLines(out) : List.of());
    } catch (IOException notThere) {
      return new TreeSet<>();
    }
  }

  /// What submissions are kept from here: `disk`, `memory`, `network`.
  public Set<String> held() {
    return held;
  }

  /// What is and isn't held, in a sentence for the report.
  public String describe() {
    String yes = held.isEmpty() ? "nothing" : String.join(", ", held);
    var missing = new TreeSet<>(Set.of("disk", "memory", "network"));
    missing.removeAll(held);
    return "The sandbox blocks: "
        + yes
        + (missing.isEmpty() ? "." : ". Not blocked: " + String.join(", ", missing) + ".");
  }

  /// The command of a process inside.
  ///
  /// @param folder the one folder that it may write in
  List<String> around(List<String> command, Path folder, int diskMb) {
    var all = new ArrayList<String>();
    if (hasLimits) {
      all.add("prlimit");
      all.add("--core=0");
      all.add("--nofile=4096");
      all.add("--fsize=" + ((long) diskMb << 20));
    }
    switch (way) {
      case ROOT, USER -> {
        all.addAll(List.of("unshare", "--mount", "--net", "--pid", "--ipc", "--fork"));
        all.add("--kill-child");
        if (way == Way.USER) {
          all.addAll(List.of("--user", "--map-root-user"));
        }
        all.addAll(List.of("sh", "-c", SET_UP, "sh", folder.toString()));
        hidden.forEach(one -> all.add(one.toString()));
        all.add("--");
        // Out of the namespace where it is root, into one where it is nobody.
        all.addAll(way == Way.ROOT ? NOBODY : List.of("unshare", "--user", "--"));
      }
      case BUBBLEWRAP -> {
        all.addAll(List.of("bwrap", "--ro-bind", "/", "/", "--dev", "/dev", "--proc", "/proc"));
        hidden.forEach(one -> all.addAll(List.of("--tmpfs", one.toString())));
        all.addAll(List.of("--bind", folder.toString(), folder.toString()));
        all.addAll(List.of("--unshare-all", "--die-with-parent", "--new-session"));
        all.addAll(List.of("--chdir", folder.toString()));
      }
      case NOBODY_ONLY -> all.addAll(NOBODY);
      case PLAIN -> {}
    }
    all.addAll(command);
    return all;
  }
}
