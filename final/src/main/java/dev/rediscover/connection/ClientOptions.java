package dev.rediscover.connection;

import org.jspecify.annotations.NullMarked;

/// What a client has declared with CLIENT SETINFO, CLIENT NO-EVICT and HELLO.
///
/// Thread: engine.
@NullMarked
public final class ClientOptions {
  private String libraryName = "";
  private String libraryVersion = "";
  private boolean isNoEvict;
  private boolean isRemote;

  public String libraryName() {
    return libraryName;
  }

  public void setLibraryName(String name) {
    libraryName = name;
  }

  public String libraryVersion() {
    return libraryVersion;
  }

  public void setLibraryVersion(String version) {
    libraryVersion = version;
  }

  public boolean isNoEvict() {
    return isNoEvict;
  }

  public void setNoEvict(boolean noEvict) {
    isNoEvict = noEvict;
  }

  public boolean isRemote() {
    return isRemote;
  }

  /// Permanently gives up the permissions of a local client, as a proxy does for a remote one.
  public void markRemote() {
    isRemote = true;
  }
}
