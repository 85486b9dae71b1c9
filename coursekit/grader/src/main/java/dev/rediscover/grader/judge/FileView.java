package dev.rediscover.grader.judge;

import dev.rediscover.lessons.io.Unchecked;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The file system of a sandboxed process: an empty root, to which single files and folders of the
/// machine are added, read-only and at their usual paths.
@NullMarked
final class FileView {
  /// The folder with the programs that only the tests may run. Its `bin` is first on the PATH.
  static final String PEERS = "/peers";

  /// The new root is assembled on `/sys`, which every Linux has and no mount here needs.
  private static final String BEGIN =
      """
      path=$PATH mask=$(umask)
      PATH=/usr/sbin:/usr/bin:/sbin:/bin
      umask 022
      ip link set lo up 2>/dev/null || ifconfig lo up
      mount -nt tmpfs -o mode=755,size=1m root /sys
      cd /sys
      mkdir dev etc proc tmp .old
      echo "127.0.0.1 localhost $(uname -n)" >etc/hosts
      echo nobody:x:65534:65534::/nonexistent:/bin/false >etc/passwd
      ln -s /proc/self/fd dev/fd
      ln -s fd/0 dev/stdin
      ln -s fd/1 dev/stdout
      ln -s fd/2 dev/stderr
      """;

  /// The mount table has octal escapes, and also lists the mounts inside a shown folder.
  private static final String END =
      """
      mount -nt proc proc proc
      pivot_root . .old
      umount -nl /.old
      sed 's/\\\\/&0/g' /proc/self/mounts | while read -r _ point type _; do
        case $point in /proc|/dev/*) continue;; *\\\\*) point=$(printf %b "$point");; esac
        [ "$point" = "$folder" ] || [ "$type" = devtmpfs ] || mount -no remount,bind,ro "$point"
      done
      cd "$folder"
      umask "$mask"
      PATH=/peers/bin:$path
      exec "$@"
      """;

  private final Set<Path> shown = new TreeSet<>();
  private final Map<Path, Path> links = new TreeMap<>();
  private final Map<Path, Path> peers = new TreeMap<>();
  private final List<Path> covered = new ArrayList<>();

  FileView() {
    Stream.of("null", "zero", "full", "random", "urandom")
        .forEach(device -> show(Path.of("/dev", device)));
  }

  /// Adds a file or folder if it exists, with the symbolic links that lead to it.
  void show(Path path) {
    if (Files.exists(path)) {
      shown.add(follow(path.toAbsolutePath()));
    }
  }

  private Path follow(Path path) {
    Path real = path.getRoot();
    for (Path name : path) {
      real = real.resolve(name).normalize();
      if (Files.isSymbolicLink(real)) {
        Path link = real;
        Path target = Unchecked.get(() -> Files.readSymbolicLink(link));
        links.put(link, target);
        real = follow(link.resolveSibling(target));
      }
    }
    return real;
  }

  /// Makes a real path inside a shown folder unreadable.
  void cover(Path path) {
    covered.add(path);
  }

  /// Adds a file or folder under a name that is relative to [#PEERS].
  void addPeer(String name, Path source) {
    peers.put(Path.of(PEERS, name), source);
  }

  /// Whether a process could read this real path.
  boolean shows(Path path) {
    return isInShownFolder(path) && covered.stream().noneMatch(path::startsWith);
  }

  private boolean isInShownFolder(Path path) {
    return shown.stream().anyMatch(path::startsWith);
  }

  /// A shell script that enters this view and runs its arguments. It needs new namespaces.
  ///
  /// @param folder the real path of the working directory, which alone is writable
  /// @param group the only group that may enter [#PEERS]
  String script(Path folder, int group) {
    var mounts = new TreeMap<>(peers);
    shown.stream()
        .filter(path -> !isInShownFolder(parent(path)))
        .forEach(path -> mounts.put(path, path));
    mounts.put(folder, folder);

    var script = new StringBuilder("folder=" + quote(folder) + "\n" + BEGIN);
    script.append("mkdir -p ." + PEERS);
    mounts.forEach((point, source) ->
        script.append(" ." + quote(Files.isDirectory(source) ? point : parent(point))));
    links.keySet().forEach(link -> script.append(" ." + quote(parent(link))));
    script.append("\nchgrp " + group + " ." + PEERS + "\nchmod 750 ." + PEERS + "\n");
    links.forEach((link, target) -> {
      if (!isInShownFolder(link)) {
        script.append("ln -s -- " + quote(target) + " ." + quote(link) + "\n");
      }
    });
    mounts.forEach((point, source) -> {
      script.append(Files.isDirectory(source) ? "" : ": >." + quote(point) + "\n");
      script.append("mount -n --rbind " + quote(source) + " ." + quote(point) + "\n");
    });
    for (Path path : covered) {
      if (isInShownFolder(path) && Files.exists(path)) {
        String source = Files.isDirectory(path) ? "-t tmpfs none" : "--bind /dev/null";
        script.append("mount -n " + source + " ." + quote(path) + "\n");
      }
    }
    return script + END;
  }

  private static Path parent(Path path) {
    return Objects.requireNonNull(path.getParent());
  }

  private static String quote(Path path) {
    return "'" + path.toString().replace("'", "'\\''") + "'";
  }
}
