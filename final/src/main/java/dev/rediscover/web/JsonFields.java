package dev.rediscover.web;

import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.IOException;
import java.io.StringReader;
import java.util.HashMap;
import java.util.Map;

/// Reads the objects that the page sends: flat ones, of strings and numbers.
public final class JsonFields {
  private static final String EXPECTED = "expected a flat JSON object, such as {\"slot\": 12}";

  private JsonFields() {}

  /// The fields that are not null.
  ///
  /// @throws IllegalArgumentException if the text is something else
  public static Map<String, String> of(String json) {
    Map<String, String> fields = new HashMap<>();
    try (JsonReader reader = new JsonReader(new StringReader(json))) {
      reader.setStrictness(Strictness.STRICT);
      reader.beginObject();
      while (reader.hasNext()) {
        String name = reader.nextName();
        if (reader.peek() == JsonToken.NULL) {
          reader.nextNull();
        } else {
          fields.put(name, reader.nextString());
        }
      }
      reader.endObject();
      if (reader.peek() != JsonToken.END_DOCUMENT) {
        throw new IllegalArgumentException(EXPECTED);
      }
    } catch (IOException | IllegalStateException malformed) {
      throw new IllegalArgumentException(EXPECTED, malformed);
    }
    return fields;
  }
}
