package dev.rediscover.server.management;

import dev.rediscover.acl.Users;
import dev.rediscover.config.Config;
import dev.rediscover.ops.SlowLog;
import dev.rediscover.server.core.AdminReport;
import dev.rediscover.server.core.NodeContext;
import dev.rediscover.server.core.NodeCredentials;
import dev.rediscover.server.core.ServerCore;
import dev.rediscover.server.core.Subsystem;
import dev.rediscover.server.info.Info;
import dev.rediscover.server.tls.Encryption;
import dev.rediscover.server.transport.Transport;
import dev.rediscover.web.Access;
import dev.rediscover.web.AdminPort;
import dev.rediscover.web.ClusterApi;
import dev.rediscover.web.ClusterWatch;
import dev.rediscover.web.Health;
import dev.rediscover.web.Metrics;
import dev.rediscover.web.NodeClient;
import dev.rediscover.web.NodeReport;
import dev.rediscover.web.Routes;
import dev.rediscover.web.ServerObserver;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/// The admin port of this node, if the settings want one: what it tells is read in the engine's thread, a piece at a
/// time with clients between, and at most once a second.
///
/// Thread: engine, but for what is marked.
public final class AdminWiring implements Subsystem, AdminReport {
  private static final long PATIENCE_SECONDS = 2;

  private final NodeContext context;
  private final Users users;
  private final Encryption encryption;
  private final SlowLog slowLog;
  private final Info info;
  private final List<Metrics.Source> sources = new ArrayList<>();
  private final Access access = new Access();

  /// What other nodes want to know; another thread reads it.
  private volatile NodeClient.Credentials credentials = new NodeClient.Credentials("", "");

  private Supplier<String> state = () -> "";
  private Supplier<String> nodes = () -> "";
  private AdminPort port;
  private Metrics metrics;

  public AdminWiring(ServerCore core) {
    this.context = core.context();
    this.users = core.access().users();
    this.encryption = core.encryption();
    this.slowLog = core.stats().slowLog();
    this.info = core.info();
  }

  /// Listens, if it is to.
  ///
  /// @throws IOException the message is one sentence for the user
  @Override
  public void listen() throws IOException {
    Config config = context.config();
    if (config.network.adminPort.get() == 0) {
      return;
    }
    users.whenChanged(() -> access.visitors(users.visitors(context.engine().table())));
    config.network.protectedMode.whenSet(access::protect);
    config.network.adminHosts.whenSet(access::names);
    config.security.requirepass.whenSet(_ -> learnCredentials());
    config.replication.masterauth.whenSet(_ -> learnCredentials());
    config.replication.masteruser.whenSet(_ -> learnCredentials());
    ServerObserver observer = new ServerObserver(this::report, () -> credentials);
    ClusterWatch watch = new ClusterWatch(observer::observe);
    Routes routes = new Routes();
    ClusterApi.addTo(routes, watch);
    Health.addTo(routes, observer);
    metrics = Metrics.addTo(routes, observer, sources);
    port = new AdminPort(Transport.best()::newLoop, routes, access, watch);
    AdminListeners.open(
        port, config.network.adminBind.get(), config.network.adminPort.get().intValue());
  }

  private void learnCredentials() {
    credentials = NodeCredentials.of(context.config(), encryption);
  }

  /// What this node says of itself.
  ///
  /// Thread: any but the engine's.
  private NodeReport report() throws IOException {
    StringBuilder text = new StringBuilder();
    for (String section : info.names()) {
      text.append(ask(() -> info.text(List.of(section))));
    }
    text.append(ask(this::slowLogFields));
    return NodeReport.of(text.toString(), ask(state), ask(nodes));
  }

  /// The slow log's metrics, in the format of INFO, which has no such fields.
  private String slowLogFields() {
    List<SlowLog.Entry> newest = slowLog.newest(1);
    return String.format(
        Locale.ROOT,
        "slowlog_length:%s\r\nslowlog_last_id:%s\r\nslowlog_last_usec:%s\r\n",
        slowLog.size(),
        newest.isEmpty() ? 0 : newest.getFirst().id(),
        newest.isEmpty() ? 0 : newest.getFirst().micros());
  }

  @Override
  public void describeCluster(Supplier<String> clusterInfo, Supplier<String> clusterNodes) {
    state = clusterInfo;
    nodes = clusterNodes;
  }

  @Override
  public void addMetrics(Metrics.Source source) {
    sources.add(source);
  }

  private String ask(Supplier<String> question) throws IOException {
    CompletableFuture<String> answer = new CompletableFuture<>();
    context.loop().execute(() -> answer.completeAsync(question, Runnable::run));
    try {
      return answer.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException silent) {
      throw new IOException("the event loop is not responding", silent);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IOException(interrupted);
    }
  }

  /// Thread: any but the port's own.
  @Override
  public void afterClose() {
    if (port != null) {
      port.close();
      metrics.close();
    }
  }
}
