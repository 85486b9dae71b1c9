package dev.rediscover.server.transport;

import dev.rediscover.config.Config;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelFuture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.util.EnumSet;
import java.util.Set;

/// A file that clients on this machine can connect to instead of a port: `unixsocket`. Whoever may not write
/// to the file can't.
///
/// Thread: engine.
public final class SocketFile {
  private SocketFile() {}

  /// Listens there, if the settings want it.
  ///
  /// @param bootstrap for such sockets
  /// @throws IOException if it can't: the message is one sentence for the user
  public static void listen(ServerBootstrap bootstrap, Config config) throws IOException {
    if (config.network.unixsocket.get().isEmpty()) {
      return;
    }
    Path file = config.general.dir.get().resolve(config.network.unixsocket.get());
    int bits = Integer.parseInt(config.network.unixsocketperm.get(), 8);
    if (bits != 0 && !file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      throw new IOException("'unixsocketperm' needs POSIX permissions, which this system lacks");
    }
    // One that a killed process has left would be in the way.
    Files.deleteIfExists(file);
    ChannelFuture bound = bootstrap.register();
    if (bound.cause() == null) {
      bound = bound.channel().bind(Transport.best().fileAddress(file));
    }
    if (bound.cause() != null) {
      throw new IOException(
          "can't listen on the Unix socket " + file + ": " + bound.cause().getMessage(),
          bound.cause());
    }
    if (!config.network.unixsocketgroup.get().isEmpty()) {
      setGroup(file, config.network.unixsocketgroup.get());
    }
    if (bits != 0) {
      Files.setPosixFilePermissions(file, permissions(bits));
    }
  }

  private static void setGroup(Path file, String name) throws IOException {
    try {
      UserPrincipalLookupService groups = file.getFileSystem().getUserPrincipalLookupService();
      Files.setAttribute(file, "posix:group", groups.lookupPrincipalByGroupName(name));
    } catch (IOException | UnsupportedOperationException failed) {
      throw new IOException("cannot assign the Unix socket to the group '" + name + "'", failed);
    }
  }

  private static Set<PosixFilePermission> permissions(int bits) {
    Set<PosixFilePermission> permissions = EnumSet.noneOf(PosixFilePermission.class);
    PosixFilePermission[] all = PosixFilePermission.values();
    for (int i = 0; i < all.length; i++) {
      if ((bits >> all.length - 1 - i & 1) != 0) {
        permissions.add(all[i]);
      }
    }
    return permissions;
  }

  /// Removes the file.
  public static void delete(Config config) throws IOException {
    if (!config.network.unixsocket.get().isEmpty()) {
      Files.deleteIfExists(config.general.dir.get().resolve(config.network.unixsocket.get()));
    }
  }
}
