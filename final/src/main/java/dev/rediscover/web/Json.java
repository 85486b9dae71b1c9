package dev.rediscover.web;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonNull;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSerializer;

/// Writes maps, lists, strings, numbers and booleans as JSON.
final class Json {
  /// NaN and infinities, which JSON lacks, become null.
  private static final JsonSerializer<Double> FINITE =
      (number, _, _) -> Double.isFinite(number) ? new JsonPrimitive(number) : JsonNull.INSTANCE;

  private static final Gson GSON =
      new GsonBuilder()
          .serializeNulls()
          .disableHtmlEscaping()
          .registerTypeAdapter(Double.class, FINITE)
          .create();

  private Json() {}

  static String write(Object value) {
    return GSON.toJson(value);
  }
}
