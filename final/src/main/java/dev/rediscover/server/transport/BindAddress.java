package dev.rediscover.server.transport;

import java.net.Inet6Address;
import java.net.InetAddress;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// One word of `bind` or `admin-bind`. As in Redis, `*` is the IPv4 wildcard and `::*` the IPv6
/// wildcard.
///
/// Thread: any.
///
/// @param address null if the host name does not resolve
@NullMarked
record BindAddress(String word, @Nullable InetAddress address) {
  static BindAddress resolve(String word) {
    String host =
        switch (hostOf(word)) {
          case "*" -> "0.0.0.0";
          case "::*" -> "::";
          default -> hostOf(word);
        };
    return new BindAddress(word, HostNames.resolve(host).stream().findFirst().orElse(null));
  }

  private static String hostOf(String word) {
    return word.startsWith("-") ? word.substring(1) : word;
  }

  String host() {
    return hostOf(word);
  }

  /// Whether the server may start without this address.
  boolean isOptional() {
    return word.startsWith("-");
  }

  boolean isIpv6() {
    return address instanceof Inet6Address;
  }

  boolean isWildcard() {
    return address != null && address.isAnyLocalAddress();
  }

  /// Whether a connection to `local` is a connection to this address.
  boolean matches(InetAddress local) {
    return isWildcard() ? isIpv6() == (local instanceof Inet6Address) : local.equals(address);
  }
}
