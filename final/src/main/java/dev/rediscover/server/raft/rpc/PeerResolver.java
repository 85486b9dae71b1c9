package dev.rediscover.server.raft.rpc;

import dev.rediscover.server.transport.HostNames;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.thirdparty.io.grpc.EquivalentAddressGroup;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.NameResolver;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusOr;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Replaces gRPC's resolver for a peer in two cases:
///
/// - The [LoopbackRule] applies, so every address must be checked before it is dialed.
/// - The peer has a name like `redis_1`. Docker's DNS serves such names, but gRPC rejects them
///   because [URI] does not accept them as hosts.
///
/// Thread: any.
@NullMarked
final class PeerResolver extends NameResolver.Factory {
  private final String host;
  private final int port;
  private final LoopbackRule rule;

  private PeerResolver(String address, LoopbackRule rule) {
    this.rule = rule;
    int colon = address.lastIndexOf(':');
    host = address.substring(0, colon);
    port = Integer.parseInt(address.substring(colon + 1));
  }

  @SuppressWarnings("deprecation") // The alternative is a registry for the whole JVM.
  static void install(RaftPeer peer, ManagedChannelBuilder<?> channel, LoopbackRule rule) {
    var names = new PeerResolver(peer.getAddress(), rule);
    if (rule.applies() || (names.host.contains("_") && HostNames.isName(names.host))) {
      channel.nameResolverFactory(names);
    }
  }

  @Override
  public String getDefaultScheme() {
    return "dns";
  }

  @Override
  public NameResolver newNameResolver(URI target, NameResolver.Args args) {
    return new Resolver(args);
  }

  /// Its state belongs to the channel's synchronization context, which must not block.
  private final class Resolver extends NameResolver {
    private final Args args;
    private @Nullable Listener2 listener;
    private boolean isResolving;

    Resolver(Args args) {
      this.args = args;
    }

    /// TLS needs a valid host name here, although members do not verify it.
    @Override
    public String getServiceAuthority() {
      return "raft-member:" + port;
    }

    @Override
    public void start(Listener2 channel) {
      listener = channel;
      refresh();
    }

    @Override
    public void refresh() {
      if (!isResolving) {
        isResolving = true;
        Objects.requireNonNull(args.getOffloadExecutor()).execute(this::resolve);
      }
    }

    private void resolve() {
      List<EquivalentAddressGroup> found =
          HostNames.resolve(host).stream()
              .filter(address -> rule.allows(host, address))
              .map(address -> new EquivalentAddressGroup(new InetSocketAddress(address, port)))
              .toList();
      args.getSynchronizationContext().execute(() -> report(found));
    }

    /// After a failure, gRPC calls [#refresh()] with a backoff.
    private void report(List<EquivalentAddressGroup> found) {
      isResolving = false;
      if (listener == null) {
        return;
      }
      if (found.isEmpty()) {
        listener.onError(Status.UNAVAILABLE.withDescription("Unable to resolve host " + host));
      } else {
        listener.onResult2(
            ResolutionResult.newBuilder().setAddressesOrError(StatusOr.fromValue(found)).build());
      }
    }

    @Override
    public void shutdown() {
      listener = null;
    }
  }
}
