package dev.rediscover.server.persistence;

import dev.rediscover.config.Config;
import dev.rediscover.config.Setting;
import dev.rediscover.config.WholeFile;
import dev.rediscover.persistence.FileDirectory;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Separates the servers that `./serve` starts in its default directory, `data/`.
///
/// The default file names belong to one port, which is recorded in the file `owner-port`. A server
/// on any other port uses names with that port in them, so each finds its own data in whatever
/// order they start. Data without a recorded owner stays with port 6379, and a server on another
/// port starts from a copy, because the data may be either server's.
///
/// Thread: main, before the server starts.
@NullMarked
public final class SharedDataDirectory {
  /// The system property with which `./serve` says that it chose `dir`, and the user did not.
  public static final String PROPERTY = "rediscover.sharedDir";

  private static final Logger LOG = LoggerFactory.getLogger(SharedDataDirectory.class);
  private static final String OWNER_FILE = "owner-port";
  private static final long DEFAULT_PORT = 6379;

  private SharedDataDirectory() {}

  /// `dump.port-6380.rdb` for `dump.rdb`. A name that has the port already is returned unchanged.
  static String nameFor(String name, long port) {
    String tag = ".port-" + port;
    if (name.endsWith(tag) || name.contains(tag + ".")) {
      return name;
    }
    int dot = name.lastIndexOf('.');
    return dot <= 0 ? name + tag : name.substring(0, dot) + tag + name.substring(dot);
  }

  /// Changes the file names that the user has not set, unless this server's port owns them.
  public static void assignNames(Config config) throws IOException {
    if (!config.loadsDataFiles()) {
      return;
    }
    Path dir = config.general.dir.get();
    long port = (config.network.port.get() == 0 ? config.tls.tlsPort : config.network.port).get();
    Path owner = dir.resolve(OWNER_FILE);
    if (!Files.exists(owner) && mayClaim(config, port)) {
      claim(owner, port);
    }
    boolean hasOwner = Files.exists(owner);
    if (hasOwner && ownerPort(owner).equals(Long.toString(port))) {
      return;
    }
    for (Setting<String> setting : dataNames(config)) {
      if (setting.isDefault()) {
        Path shared = dir.resolve(setting.get());
        setting.set(nameFor(setting.get(), port));
        if (!hasOwner && Files.exists(shared) && !Files.exists(dir.resolve(setting.get()))) {
          LOG.warn("Copying {} to {}, because another port may own it", shared, setting.get());
          copy(shared, dir.resolve(setting.get()));
        }
      }
    }
    Setting<String> nodes = config.cluster.clusterConfigFile;
    if (nodes.isDefault()) {
      nodes.set(nameFor(nodes.get(), port));
    }
    LOG.warn(
        "The default file names in {} belong to port {}, so this server uses {} and {}."
            + " Pass --dir to use a directory with the default names",
        dir,
        hasOwner ? ownerPort(owner) : DEFAULT_PORT,
        config.snapshots.dbfilename.get(),
        config.appendOnly.appenddirname.get());
  }

  private static List<Setting<String>> dataNames(Config config) {
    return List.of(config.snapshots.dbfilename, config.appendOnly.appenddirname);
  }

  private static boolean mayClaim(Config config, long port) {
    Path dir = config.general.dir.get();
    Setting<String> nodes = config.cluster.clusterConfigFile;
    boolean isClusterNodeOfThisDirectory =
        config.cluster.clusterEnabled.get()
            && nodes.isDefault()
            && Files.exists(dir.resolve(nodes.get()));
    return port == DEFAULT_PORT
        || isClusterNodeOfThisDirectory
        || dataNames(config).stream()
            .allMatch(name -> name.isDefault() && !Files.exists(dir.resolve(name.get())));
  }

  private static void claim(Path owner, long port) throws IOException {
    try {
      Files.writeString(
          owner,
          port + "\n",
          StandardOpenOption.CREATE_NEW,
          StandardOpenOption.WRITE,
          StandardOpenOption.SYNC);
      FileDirectory.of(owner.resolveSibling(".")).sync();
    } catch (FileAlreadyExistsException lostTheRace) {
      LOG.debug("Another server has just created {}", owner);
    }
  }

  private static String ownerPort(Path owner) throws IOException {
    String text = Files.readString(owner).strip();
    return text.isEmpty() ? Long.toString(DEFAULT_PORT) : text;
  }

  /// Copies a file, or a directory of files, so that the target is either complete or absent.
  private static void copy(Path source, Path target) throws IOException {
    Path partial = target.resolveSibling("temp-" + target.getFileName());
    try {
      if (Files.isDirectory(source)) {
        FileDirectory copies = FileDirectory.of(partial);
        for (String name : FileDirectory.of(source).list()) {
          copyFile(source.resolve(name), partial.resolve(name));
        }
        copies.sync();
      } else {
        copyFile(source, partial);
      }
      Files.move(partial, target, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException failed) {
      try {
        delete(partial);
      } catch (IOException stays) {
        failed.addSuppressed(stays);
      }
      throw failed;
    }
    FileDirectory.of(target.resolveSibling(".")).sync();
  }

  private static void delete(Path partial) throws IOException {
    if (Files.isDirectory(partial)) {
      for (String name : FileDirectory.of(partial).list()) {
        Files.delete(partial.resolve(name));
      }
    }
    Files.deleteIfExists(partial);
  }

  private static void copyFile(Path source, Path target) throws IOException {
    if (Files.isRegularFile(source)) {
      Files.copy(source, target, StandardCopyOption.REPLACE_EXISTING);
      WholeFile.sync(target);
    }
  }
}
