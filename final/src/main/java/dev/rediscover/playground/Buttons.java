package dev.rediscover.playground;

import dev.rediscover.sharding.Slots;
import dev.rediscover.web.JsonFields;
import dev.rediscover.web.Reply;
import dev.rediscover.web.Routes;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/// The HTTP routes of the [Controls].
///
/// Thread: any.
@NullMarked
final class Buttons {
  private static final int BAD_REQUEST = 400;

  private Buttons() {}

  private interface Action {
    void run(Map<String, String> body) throws IOException;
  }

  private interface Query {
    Map<String, String> run(Map<String, String> body) throws IOException;
  }

  static void addTo(Routes routes, Controls controls) {
    post(routes, "playground/stop", body -> controls.stop(id(body, "node")));
    post(routes, "playground/start", body -> controls.start(id(body, "node")));
    post(routes, "playground/cut", body -> controls.partition(id(body, "node"), true));
    post(routes, "playground/heal", body -> controls.partition(id(body, "node"), false));
    query(
        routes,
        "playground/write",
        body -> {
          TestWrite write = controls.write(id(body, "node"));
          return Map.of("outcome", write.outcome(), "message", write.message());
        });
    // The log reports how a change ends.
    post(
        routes,
        "playground/add",
        body -> {
          var _ = controls.add(body.get("node"));
        });
    post(
        routes,
        "playground/join",
        body -> {
          var _ = controls.join(id(body, "node"));
        });
    post(
        routes,
        "playground/remove",
        body -> {
          var _ = controls.remove(id(body, "node"));
        });
    post(
        routes,
        "slots/move",
        body -> {
          var _ = controls.move(slot(body), id(body, "to"));
        });
  }

  private static void post(Routes routes, String path, Action action) {
    query(
        routes,
        path,
        body -> {
          action.run(body);
          return Map.of();
        });
  }

  private static void query(Routes routes, String path, Query query) {
    routes.post(
        "/api/" + path,
        request ->
            CompletableFuture.supplyAsync(
                () -> answer(query, request.body()), Thread::startVirtualThread));
  }

  private static Reply answer(Query query, String body) {
    try {
      return Reply.json(query.run(JsonFields.of(body)));
    } catch (IOException | Refusal | IllegalArgumentException refused) {
      return Reply.refused(BAD_REQUEST, String.valueOf(refused.getMessage()));
    }
  }

  private static String id(Map<String, String> body, String field) {
    String id = body.get(field);
    if (id == null) {
      throw new IllegalArgumentException("expected a node: {\"" + field + "\": \"<id>\"}");
    }
    return id;
  }

  private static int slot(Map<String, String> body) {
    String text = body.getOrDefault("slot", "");
    if (!text.matches("\\d{1,5}") || Integer.parseInt(text) >= Slots.COUNT) {
      throw new IllegalArgumentException("expected a slot from 0 to 16383: {\"slot\": 12}");
    }
    return Integer.parseInt(text);
  }
}
