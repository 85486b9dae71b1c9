package dev.rediscover.lessons.board;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import dev.rediscover.lessons.Outcome;
import dev.rediscover.lessons.progress.StateFile;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Reads the report that [Json] wrote for a module's last run. A report that is missing, or was
/// truncated by an interrupted run, has no results and is not a success.
@NullMarked
public final class SavedBoard {
  private final JsonElement report;

  private SavedBoard(JsonElement report) {
    this.report = report;
  }

  public static SavedBoard read(Path file) {
    return parse(StateFile.text(file));
  }

  static SavedBoard parse(String json) {
    try {
      return new SavedBoard(JsonParser.parseString(json));
    } catch (JsonParseException truncated) {
      return new SavedBoard(new JsonObject());
    }
  }

  /// Whether the run exits with status 0.
  public boolean isSuccess() {
    return isTrue("success");
  }

  boolean isGreen() {
    return isTrue("green");
  }

  boolean isPartial() {
    return isTrue("partial");
  }

  /// The state of each exercise by its ID, in the board's order.
  Map<String, String> states() {
    var states = new LinkedHashMap<String, String>();
    list(report, "exercises").forEach(each -> states.put(text(each, "id"), text(each, "state")));
    return states;
  }

  /// The names of the checks that were wrong, timed out or crashed, in the board's order.
  public List<String> failedChecks() {
    List<String> failures =
        Arrays.stream(Outcome.values()).filter(Outcome::isFailure).map(Outcome::word).toList();
    return list(report, "exercises").stream()
        .flatMap(exercise -> list(exercise, "checks").stream())
        .filter(check -> failures.contains(text(check, "outcome")))
        .map(check -> text(check, "test"))
        .toList();
  }

  private boolean isTrue(String name) {
    return text(report, name).equals("true");
  }

  private static String text(JsonElement parent, String name) {
    return parent instanceof JsonObject object && object.get(name) instanceof JsonPrimitive value
        ? value.getAsString()
        : "";
  }

  private static List<JsonElement> list(JsonElement parent, String name) {
    return parent instanceof JsonObject object && object.get(name) instanceof JsonArray array
        ? array.asList()
        : List.of();
  }
}
