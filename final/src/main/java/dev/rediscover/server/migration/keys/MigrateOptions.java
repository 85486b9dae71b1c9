package dev.rediscover.server.migration.keys;

import dev.rediscover.bytes.Numbers;
import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.resp.RespError;
import dev.rediscover.types.Arguments;
import java.util.List;

/// What a MIGRATE asks for.
///
/// @param target where to
/// @param database the number that the keys' database has there
/// @param timeoutMillis for how long nothing may happen on the way
/// @param copies whether the keys stay here as well
/// @param replaces whether keys that are there are overwritten
/// @param keys copies of their names, each once
public record MigrateOptions(
    Target target,
    long database,
    long timeoutMillis,
    boolean copies,
    boolean replaces,
    List<Slice> keys) {
  private static final int KEY = 3;
  private static final int FIRST_OPTION = 6;
  private static final long DEFAULT_TIMEOUT_MILLIS = 1000;
  private static final int PORT_MAX = 65_535;

  /// The server that keys go to, and who we are to it.
  ///
  /// @param port 0 if what the client sent is none: nobody listens there
  /// @param user null for the default one
  /// @param password null if it wants none
  public record Target(String host, int port, Slice user, Slice password) {}

  /// @throws RespError if the words make no sense
  static MigrateOptions of(Call call) {
    boolean copies = false;
    boolean replaces = false;
    Slice user = null;
    Slice password = null;
    List<Slice> keys = List.of(call.word(KEY).copy());
    int i = FIRST_OPTION;
    while (i < call.count()) {
      int behind = call.count() - i - 1;
      if (call.is(i, "COPY")) {
        copies = true;
      } else if (call.is(i, "REPLACE")) {
        replaces = true;
      } else if (call.is(i, "AUTH") && behind >= 1) {
        password = call.word(++i).copy();
      } else if (call.is(i, "AUTH2") && behind >= 2) {
        user = call.word(++i).copy();
        password = call.word(++i).copy();
      } else if (call.is(i, "KEYS")) {
        keys = keysFrom(call, i + 1);
        i = call.count();
      } else {
        throw RespError.syntax();
      }
      i++;
    }
    long timeout = call.integer(5);
    long database = call.integer(4);
    return new MigrateOptions(
        new Target(call.word(1).toString(), port(call.word(2)), user, password),
        database,
        timeout > 0 ? timeout : DEFAULT_TIMEOUT_MILLIS,
        copies,
        replaces,
        keys);
  }

  private static List<Slice> keysFrom(Call call, int first) {
    if (call.word(KEY).length() != 0) {
      throw new RespError(
          "ERR When using MIGRATE KEYS option, the key argument must be set to the empty string");
    }
    return Arguments.from(call, first).map(Slice::copy).distinct().toList();
  }

  private static int port(Slice word) {
    long port = Numbers.parseLong(word).orElse(0);
    return port < 0 || port > PORT_MAX ? 0 : (int) port;
  }
}
