package dev.rediscover.server.core;

import dev.rediscover.acl.User;
import dev.rediscover.acl.Users;
import dev.rediscover.bytes.Slice;
import dev.rediscover.config.Config;
import dev.rediscover.config.ConfigText;
import dev.rediscover.config.WholeFile;
import dev.rediscover.resp.RespError;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/// The file that users are kept in, if the setting `aclfile` names one.
///
/// Thread: engine.
public record AclFile(Config config, Users users) {
  /// Whether there is to be one.
  public boolean isWanted() {
    return !config.security.aclfile.get().isEmpty();
  }

  private Path path() {
    return config.general.dir.get().resolve(config.security.aclfile.get());
  }

  /// Reads it. Nobody is changed yet.
  ///
  /// @throws RespError if it can't be read, or a line means nothing
  public List<User> read() {
    String name = config.security.aclfile.get();
    byte[] bytes;
    try {
      Path saved = config.writablePath(path());
      bytes = Files.readAllBytes(Files.exists(saved) ? saved : path());
    } catch (IOException unreadable) {
      throw new RespError(
          "ERR Error loading ACLs, opening file '" + name + "': " + reason(unreadable));
    }
    return users.read(name, Slice.of(ConfigText.withoutBom(bytes)).toString());
  }

  private static String reason(IOException unreadable) {
    return switch (unreadable) {
      case NoSuchFileException _ -> "No such file or directory";
      case AccessDeniedException _ -> "Permission denied";
      case FileSystemException file when file.getReason() != null -> file.getReason();
      default -> "Input/output error";
    };
  }

  /// Writes all users into it: all of them or, on an error, none.
  public void write() throws IOException {
    StringBuilder text = new StringBuilder();
    users.all().forEach(user -> text.append("user ").append(user).append('\n'));
    WholeFile.write(config.writablePath(path()), Slice.of(text.toString()).toBytes());
  }
}
