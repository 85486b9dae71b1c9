package dev.rediscover.web;

import dev.rediscover.bytes.Slice;
import dev.rediscover.sharding.KeyHash;
import dev.rediscover.sharding.Slots;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// What the page asks about the cluster.
///
/// Thread: any.
public final class ClusterApi {
  private ClusterApi() {}

  public static void addTo(Routes routes, ClusterWatch watch) {
    routes.get("/api/cluster", _ -> watch.look().thenApply(now -> Reply.written(now.json())));
    routes.get("/api/key", request -> key(request, watch));
  }

  private static CompletionStage<Reply> key(Request request, ClusterWatch watch) {
    String name = request.parameter("name");
    if (name == null) {
      return CompletableFuture.completedFuture(
          Reply.refused(400, "Missing parameter: /api/key?name=foo"));
    }
    Slice key = Slice.of(name);
    long hash = KeyHash.of(key);
    int slot = Slots.of(key);
    Map<String, Object> answer = new HashMap<>();
    answer.put("hash", String.format(Locale.ROOT, "%016x", hash));
    answer.put("place", RingPoints.angle(hash));
    answer.put("slot", slot);
    answer.put("slotPlace", (double) slot / Slots.COUNT);
    return watch
        .look()
        .thenApply(now -> {
          answer.put("owner", now.model().ownerId(slot));
          return Reply.json(answer);
        });
  }
}
