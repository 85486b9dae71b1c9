package dev.rediscover.web;

import dev.rediscover.acl.Visitors;
import io.netty.util.NetUtil;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// Who may ask for what.
///
/// A browser carries requests of every page that it shows, also of pages that mean harm, and adds the password
/// that its user once gave. So it is asked where a request comes from:
///
/// | | what a foreign page tries | what stops it |
/// |---|---|---|
/// | DNS rebinding | lets its own name point to this machine, and reads what it likes | `Host` must be a name of ours |
/// | CSRF | sends a form or a script's request here | `Origin` must be that host; a POST must be JSON |
///
/// Then comes the password of a user of the server who may run INFO.
///
/// Thread: any.
public final class Access {
  private static final String BASIC = "basic ";
  private static final Set<String> HERE = Set.of("localhost", "127.0.0.1", "::1");

  private volatile Visitors visitors = Visitors.ALL;
  private volatile boolean isProtected = true;
  private volatile Set<String> names = Set.of();

  /// Who may come in from now on.
  public void visitors(Visitors those) {
    visitors = those;
  }

  /// Whether other machines are refused as long as there is no password.
  public void protect(boolean yes) {
    isProtected = yes;
  }

  /// What else this machine is called, by those who come from others.
  ///
  /// @param more names with blanks between
  public void names(String more) {
    Set<String> all = new HashSet<>(List.of(more.toLowerCase(Locale.ROOT).split("\\s+")));
    // A request without `Host` has no name.
    all.remove("");
    names = Set.copyOf(all);
  }

  /// Why a request is refused, or null.
  Reply refusal(Request request) {
    if (!isOurs(host(request.header("Host")), request)) {
      return Reply.text(
          403, "Unknown host name in the Host header. Add it to the setting 'admin-hosts'.");
    } else if (isForeign(request)) {
      return Reply.text(403, "Cross-origin requests are refused.");
    } else if (request.method().equals("POST")
        && !request.header("Content-Type").startsWith("application/json")) {
      return Reply.text(415, "A POST needs Content-Type: application/json.");
    } else if (visitors.needNoPassword() && isProtected && !request.isLocal()) {
      return Reply.text(403, "Protected mode refuses remote clients until 'requirepass' is set.");
    } else if (!visitors.needNoPassword() && !areAccepted(request.header("Authorization"))) {
      return Reply.text(401, "Authenticate as a user who may run INFO.");
    }
    return null;
  }

  private boolean isOurs(String host, Request request) {
    if (HERE.contains(host) || names.contains(host)) {
      return true;
    }
    byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
    return address != null && MessageDigest.isEqual(address, request.here().getAddress());
  }

  /// The host of `host:port`, without the brackets around an address of IPv6.
  private static String host(String authority) {
    int end = authority.startsWith("[") ? authority.indexOf(']') : authority.lastIndexOf(':');
    String host = end < 0 ? authority : authority.substring(0, end);
    return (host.startsWith("[") ? host.substring(1) : host).toLowerCase(Locale.ROOT);
  }

  private static boolean isForeign(Request request) {
    String origin = request.header("Origin");
    if (!origin.isEmpty()) {
      int scheme = origin.indexOf("://");
      return scheme < 0 || !origin.substring(scheme + 3).equalsIgnoreCase(request.header("Host"));
    }
    // A link on another page may lead here; a script or a picture of that page may not.
    return request.header("Sec-Fetch-Site").matches("cross-site|same-site")
        && !request.header("Sec-Fetch-Mode").equals("navigate");
  }

  private boolean areAccepted(String authorization) {
    if (!authorization.toLowerCase(Locale.ROOT).startsWith(BASIC)) {
      return false;
    }
    try {
      byte[] decoded = Base64.getDecoder().decode(authorization.substring(BASIC.length()).strip());
      String pair = new String(decoded, StandardCharsets.UTF_8);
      int colon = pair.indexOf(':');
      return visitors.accept(pair.substring(0, Math.max(0, colon)), pair.substring(colon + 1));
    } catch (IllegalArgumentException notBase64) {
      return false;
    }
  }
}
