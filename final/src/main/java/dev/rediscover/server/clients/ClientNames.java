package dev.rediscover.server.clients;

import dev.rediscover.bytes.Slice;
import dev.rediscover.resp.RespError;

/// What a client may call itself: CLIENT LIST shows one client a line, in words.
final class ClientNames {
  private ClientNames() {}

  /// @throws RespError if the name has blanks, newlines or unprintable bytes
  static void check(Slice name) {
    check(name, "Client names");
  }

  /// As [#check(Slice)], for another attribute that CLIENT LIST shows.
  static void check(Slice text, String attribute) {
    for (int i = 0; i < text.length(); i++) {
      if (text.at(i) < '!' || text.at(i) > '~') {
        throw new RespError(
            "ERR " + attribute + " cannot contain spaces, newlines or special characters.");
      }
    }
  }
}
