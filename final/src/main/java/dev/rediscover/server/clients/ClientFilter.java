package dev.rediscover.server.clients;

import dev.rediscover.acl.User;
import dev.rediscover.acl.Users;
import dev.rediscover.bytes.Slice;
import dev.rediscover.command.Call;
import dev.rediscover.command.Session;
import dev.rediscover.connection.Addresses;
import dev.rediscover.connection.Client;
import dev.rediscover.connection.ClientLine;
import dev.rediscover.resp.RespError;
import dev.rediscover.types.Arguments;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/// Which clients CLIENT KILL means: `CLIENT KILL ip:port`, or options that must all be true.
final class ClientFilter {
  /// Whether only an address was given, and the reply is OK instead of a number.
  private boolean isOldForm;

  /// The client ID, or 0 for any.
  private long id;

  /// The address of the peer, or null for any, as in the next three fields.
  private String address;

  private String localAddress;
  private String type;
  private User user;

  /// Whether the calling client is spared.
  private boolean skipsMe;

  /// The latest matching connection time, in milliseconds since 1970.
  private long connectedBy = Long.MAX_VALUE;

  private ClientFilter() {}

  static ClientFilter of(Call call, Users users, long nowMillis) {
    var filter = new ClientFilter();
    if (call.count() == 3) {
      filter.isOldForm = true;
      filter.address = call.word(2).toString();
      return filter;
    }
    if (call.count() % 2 != 0) {
      throw RespError.syntax();
    }
    filter.skipsMe = true;
    for (int i = 2; i < call.count(); i += 2) {
      filter.read(call, i, users, nowMillis);
    }
    return filter;
  }

  private void read(Call call, int i, Users users, long nowMillis) {
    Slice value = call.word(i + 1);
    switch (call.word(i).toString().toUpperCase(Locale.ROOT)) {
      case "ID" -> id = Arguments.atLeast(call, i + 1, 1, "ERR client-id should be greater than 0");
      case "ADDR" -> address = value.toString();
      case "LADDR" -> localAddress = value.toString();
      case "TYPE" -> type = type(value);
      case "USER" -> {
        user = users.find(value);
        if (user == null) {
          throw new RespError("ERR No such user '" + value + "'");
        }
      }
      case "SKIPME" -> skipsMe = Arguments.either(call, i + 1, "YES", "NO");
      case "MAXAGE" -> {
        long seconds = call.integer(i + 1, "ERR maxage is not an integer or out of range");
        if (seconds <= 0) {
          throw new RespError("ERR maxage should be greater than 0");
        }
        connectedBy = nowMillis - TimeUnit.SECONDS.toMillis(seconds);
      }
      default -> throw RespError.syntax();
    }
  }

  /// A type of clients by its name.
  static String type(Slice word) {
    String name = word.toString().toLowerCase(Locale.ROOT);
    return switch (name) {
      case "normal", "pubsub" -> name;
      case "slave", "replica" -> "replica";
      case "master", "primary" -> "master";
      default -> throw new RespError("ERR Unknown client type '" + word + "'");
    };
  }

  boolean isOldForm() {
    return isOldForm;
  }

  boolean matches(Client client, Session asker) {
    return (id == 0 || id == client.id())
        && (address == null || address.equals(client.address()))
        && (localAddress == null || localAddress.equals(Addresses.ofThisEnd(client.channel())))
        && (type == null || type.equals(ClientLine.type(client)))
        && (user == null || user == client.user())
        && client.activity().connectedMillis() <= connectedBy
        && !(skipsMe && client == asker);
  }
}
