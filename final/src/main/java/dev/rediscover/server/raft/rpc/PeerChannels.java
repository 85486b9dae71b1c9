package dev.rediscover.server.raft.rpc;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.thirdparty.io.grpc.InternalConfigurator;
import org.apache.ratis.thirdparty.io.grpc.InternalConfiguratorRegistry;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannelBuilder;
import org.apache.ratis.util.MemoizedSupplier;
import org.apache.ratis.util.PeerProxyMap;
import org.apache.ratis.util.function.CheckedFunction;
import org.jspecify.annotations.NullMarked;

/// Configures the gRPC channels that Ratis opens to other members.
///
/// Ratis 3.3.0 has no setting for that, but its copy of gRPC passes every new channel builder to a
/// global hook. The hook acts only while one of our members creates a client. If a later version
/// bypasses it, the member fails instead of running without its checks.
///
/// Thread: any.
@NullMarked
final class PeerChannels {
  private static final ScopedValue<Consumer<ManagedChannelBuilder<?>>> SETUP =
      ScopedValue.newInstance();

  static {
    InternalConfiguratorRegistry.setConfigurators(List.of(new Hook()));
  }

  private static final class Hook implements InternalConfigurator {
    @Override
    public void configureChannelBuilder(ManagedChannelBuilder<?> channel) {
      if (SETUP.isBound()) {
        SETUP.get().accept(channel);
      }
    }
  }

  private PeerChannels() {}

  /// Applies `setup` to all channels of `services`, which must not have opened one yet.
  @SuppressWarnings("unchecked") // The declared type of createProxy.
  static void configure(
      GrpcServicesImpl services, BiConsumer<RaftPeer, ManagedChannelBuilder<?>> setup) {
    try {
      PeerProxyMap<?> original = services.getProxies();
      var factory =
          (CheckedFunction<RaftPeer, Closeable, IOException>)
              PrivateFields.get(PeerProxyMap.class, "createProxy", original);
      var proxies = new PeerProxyMap<>(original.getName(), peer -> newClient(peer, factory, setup));
      var known = (Map<?, ?>) PrivateFields.get(PeerProxyMap.class, "peers", original);
      for (Object entry : known.values()) {
        proxies.addRaftPeers((RaftPeer) PrivateFields.get(entry.getClass(), "peer", entry));
      }
      // The memoized value is replaced because it is not final, unlike the factory (JEP 500).
      Object supplier =
          PrivateFields.get(RaftServerRpcWithProxy.class, "proxiesSupplier", services);
      PrivateFields.set(MemoizedSupplier.class.getSuperclass(), "value", supplier, proxies);
    } catch (ReflectiveOperationException changed) {
      throw new IllegalStateException("unsupported version of Ratis", changed);
    }
  }

  private static Closeable newClient(
      RaftPeer peer,
      CheckedFunction<RaftPeer, Closeable, IOException> factory,
      BiConsumer<RaftPeer, ManagedChannelBuilder<?>> setup)
      throws IOException {
    var isConfigured = new AtomicBoolean();
    Consumer<ManagedChannelBuilder<?>> forPeer =
        channel -> {
          setup.accept(peer, channel);
          isConfigured.set(true);
        };
    Closeable client = ScopedValue.where(SETUP, forPeer).call(() -> factory.apply(peer));
    if (!isConfigured.get()) {
      client.close();
      throw new IOException("unsupported version of Ratis");
    }
    return client;
  }
}
