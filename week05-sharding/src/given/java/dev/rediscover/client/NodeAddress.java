package dev.rediscover.client;

/// Where a node listens.
///
/// Thread: any.
///
/// @param host a name or an address
public record NodeAddress(String host, int port) {
  private static final int PORT_MAX = 65_535;

  /// @throws IllegalArgumentException if there is no such port, or no host
  public NodeAddress {
    if (host.isEmpty() || port < 1 || port > PORT_MAX) {
      throw new IllegalArgumentException("invalid host or port: '" + host + ":" + port + "'");
    }
  }

  /// Reads `127.0.0.1:7000`. An IPv6 address has colons of its own, so the port stands after the last one:
  /// `::1:7000`, or `[::1]:7000`.
  ///
  /// @throws IllegalArgumentException if the text is not of that form
  public static NodeAddress parse(String text) {
    int colon = text.lastIndexOf(':');
    if (colon < 0 || !text.substring(colon + 1).matches("\\d{1,5}")) {
      throw new IllegalArgumentException("expected host:port, but got '" + text + "'");
    }
    String host = text.substring(0, colon);
    boolean isBracketed = host.startsWith("[") && host.endsWith("]");
    return new NodeAddress(
        isBracketed ? host.substring(1, host.length() - 1) : host,
        Integer.parseInt(text.substring(colon + 1)));
  }

  @Override
  public String toString() {
    return host.indexOf(':') < 0 ? host + ":" + port : "[" + host + "]:" + port;
  }
}
