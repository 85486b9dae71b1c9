package dev.rediscover.web;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// Who answers which request.
///
/// Thread: one until the port listens, then any.
public final class Routes {
  /// Answers a request, now or later, and holds up nobody meanwhile.
  @FunctionalInterface
  public interface Route {
    CompletionStage<Reply> answer(Request request);
  }

  private final Map<String, Route> routes = new HashMap<>();
  private final Map<String, Route> open = new HashMap<>();

  /// For those who may ask: see [Access].
  public Routes get(String path, Route route) {
    routes.put("GET " + path, route);
    return this;
  }

  /// As [#get(String, Route)], for what changes something.
  public Routes post(String path, Route route) {
    routes.put("POST " + path, route);
    return this;
  }

  /// For everybody: whether the node lives is no secret.
  public Routes openGet(String path, Route route) {
    open.put("GET " + path, route);
    return this;
  }

  CompletionStage<Reply> answer(Request request, Access access) {
    // HEAD is a GET whose body stays here.
    boolean reads = request.method().matches("GET|HEAD");
    String name = (reads ? "GET" : request.method()) + " " + request.path();
    if (open.containsKey(name)) {
      return open.get(name).answer(request);
    }
    Reply refusal = access.refusal(request);
    if (refusal != null) {
      return CompletableFuture.completedFuture(refusal);
    }
    Route route = routes.get(name);
    if (route != null) {
      return route.answer(request);
    }
    return CompletableFuture.completedFuture(reads ? file(request.path()) : notAllowed(request));
  }

  private Reply file(String path) {
    Reply file = PageFiles.find(path);
    return file != null
        ? file
        : Reply.text(
            routes.containsKey("POST " + path) ? 405 : 404, "No resource to GET at this path.");
  }

  private Reply notAllowed(Request request) {
    return Reply.text(
        routes.containsKey("GET " + request.path()) ? 405 : 404,
        "This path does not support that method.");
  }
}
