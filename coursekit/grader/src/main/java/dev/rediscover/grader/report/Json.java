package dev.rediscover.grader.report;

import com.google.gson.GsonBuilder;
import java.util.Map;

/// Maps as JSON for people and programs.
final class Json {
  private Json() {}

  static String text(Map<String, Object> root) {
    return new GsonBuilder()
            .setPrettyPrinting()
            .disableHtmlEscaping()
            .serializeNulls()
            .create()
            .toJson(root)
        + "\n";
  }

  /// Points with two decimals at most.
  static double rounded(double points) {
    return Math.round(points * 100) / 100.0;
  }
}
