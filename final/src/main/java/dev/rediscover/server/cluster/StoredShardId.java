package dev.rediscover.server.cluster;

import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Keeps a node's shard ID in the text of `nodes.conf`.
///
/// The ID is written as five 32-bit numbers in the `vars` line, because Redis 7.0 skips unknown
/// numeric variables but misreads the `shard-id=` field of Redis 7.2.
@NullMarked
final class StoredShardId {
  private static final int PARTS = 5;
  private static final int PART_DIGITS = 8;
  private static final Pattern PART = Pattern.compile(" shardId\\d (\\d{1,10})(?=\\s)");
  private static final Pattern REDIS_FIELD = Pattern.compile(",shard-id=([0-9a-f]{40})\\S* myself");
  private static final Pattern REDIS_FIELDS = Pattern.compile(",[a-z-]+=[^, ]*");

  private StoredShardId() {}

  /// The ID in a file of this server, or of Redis 7.2 and later.
  static Optional<String> read(String text) {
    Matcher field = REDIS_FIELD.matcher(text);
    if (field.find()) {
      return Optional.of(field.group(1));
    }
    StringBuilder id = new StringBuilder();
    PART.matcher(text)
        .results()
        .forEach(
            part -> id.append(HexFormat.of().toHexDigits((int) Long.parseLong(part.group(1)))));
    return id.length() == PARTS * PART_DIGITS ? Optional.of(id.toString()) : Optional.empty();
  }

  /// Removes the `name=value` fields that Redis 7.2 appends to each address.
  static String withoutRedisFields(String text) {
    return REDIS_FIELDS.matcher(text).replaceAll("");
  }

  /// Adds an ID to a text that ends with the `vars` line.
  static String addTo(String text, String id) {
    StringBuilder whole = new StringBuilder(text.stripTrailing());
    for (int i = 0; i < PARTS; i++) {
      long part = HexFormat.fromHexDigitsToLong(id, i * PART_DIGITS, (i + 1) * PART_DIGITS);
      whole.append(" shardId").append(i).append(' ').append(part);
    }
    return whole.append('\n').toString();
  }
}
