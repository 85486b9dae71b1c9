package dev.rediscover.web;

import java.util.concurrent.CompletionStage;

/// Whether the node is well, for those who start it, stop it and send it clients: `/health/live` fails if it hangs
/// and has to be started anew, `/health/ready` as long as clients had better go elsewhere. Both say why, and nobody
/// needs a password for them.
///
/// Thread: any.
public final class Health {
  private static final int UNAVAILABLE = 503;

  private Health() {}

  public static void addTo(Routes routes, ServerObserver watch) {
    routes.openGet("/health/live", _ -> answer(watch, false));
    routes.openGet("/health/ready", _ -> answer(watch, true));
  }

  private static CompletionStage<Reply> answer(ServerObserver watch, boolean mustServe) {
    return watch
        .own()
        .handle((report, silent) -> {
          String trouble =
              silent != null
                  ? "the event loop is not responding"
                  : mustServe ? trouble(report) : null;
          return trouble == null ? Reply.text(200, "ok") : Reply.text(UNAVAILABLE, trouble);
        });
  }

  /// Why clients should not be sent to a node, or null.
  static String trouble(NodeReport report) {
    if (report.info().containsKey("loading_error")) {
      return report.info().get("loading_error");
    } else if (!"0".equals(report.info().get("loading"))) {
      return "the server is loading its data";
    } else if (report.info().containsKey("shutdown_in_milliseconds")) {
      return "the server is shutting down";
    } else if (report.isReplica() && !"up".equals(report.info().get("master_link_status"))) {
      return "the server is a replica without a link to its primary";
    } else if ("fail".equals(report.cluster().get("cluster_state"))) {
      return "the cluster is down (cluster_state:fail)";
    }
    return null;
  }
}
