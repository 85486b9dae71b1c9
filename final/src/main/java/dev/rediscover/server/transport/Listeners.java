package dev.rediscover.server.transport;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ServerChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The sockets that the server listens on: one for each address of `bind`, all on one port.
///
/// Each address serves its own family only. Where the transport can only open a wildcard socket for
/// both families, that socket also stands in for the addresses of the other family, and a
/// [DualStackFilter] enforces `bind`.
///
/// Thread: the sockets' event loop: so what is asked of them is done at once.
public final class Listeners {
  private static final Logger LOG = LoggerFactory.getLogger(Listeners.class);

  /// Every address could be skipped, and was.
  public static final class NoAddressException extends IOException {
    private static final long serialVersionUID = 1;

    private NoAddressException(List<String> words) {
      super("none of the 'bind' addresses is available: " + String.join(" ", words));
    }
  }

  private final ServerBootstrap bootstrap;
  private Map<String, Channel> open = new LinkedHashMap<>();
  private volatile int port;

  /// @param bootstrap has this thread's event loop, and no channel class
  public Listeners(ServerBootstrap bootstrap) {
    this.bootstrap = bootstrap;
  }

  /// The port that is listened on; 0 before the first.
  public int port() {
    return port;
  }

  /// Listens on these addresses and no others.
  ///
  /// @param bind addresses with blanks between, or none; one with a `-` before it may be missing
  /// @param wantedPort 0: the port so far, or any free one
  /// @throws IOException if that can't be: the message is one sentence for the user. On another port
  ///     nothing has changed then; on the same one the addresses that are no longer wanted are closed
  public void listen(String bind, int wantedPort) throws IOException {
    List<String> words = bind.isBlank() ? List.of() : Arrays.asList(bind.strip().split("\\s+"));
    if (words.isEmpty()) {
      closeAll();
      return;
    }
    List<BindAddress> addresses =
        words.stream()
            .map(BindAddress::resolve)
            .sorted((a, b) ->
                Boolean.compare(ListeningSockets.isDualStack(b), ListeningSockets.isDualStack(a)))
            .toList();
    if (wantedPort == 0 || wantedPort == port) {
      // An old address may be in the way of a new one, as 127.0.0.1 is of *.
      close(except(words));
      BindAddress first = addresses.getFirst();
      if (ListeningSockets.isDualStack(first) && !open.containsKey(first.word())) {
        closeAll();
      }
      open(addresses, port, open);
      return;
    }
    Map<String, Channel> fresh = new LinkedHashMap<>();
    try {
      open(addresses, wantedPort, fresh);
    } catch (IOException cannotListen) {
      close(fresh.values());
      throw cannotListen;
    }
    closeAll();
    open = fresh;
  }

  private List<Channel> except(List<String> words) {
    List<Channel> others = new ArrayList<>(open.values());
    words.forEach(word -> others.remove(open.get(word)));
    return others;
  }

  /// Opens what is missing, the first address first: it picks the port where there is a choice.
  private void open(List<BindAddress> addresses, int wantedPort, Map<String, Channel> channels)
      throws IOException {
    int onPort = wantedPort;
    BindAddress dualStack = null;
    for (BindAddress address : addresses) {
      try {
        if (address.address() == null) {
          throw new IOException("the address is not available");
        }
        if (dualStack != null && dualStack.isIpv6() != address.isIpv6()) {
          requireLocal(address);
          continue;
        }
        if (!channels.containsKey(address.word())) {
          channels.put(address.word(), open(address, onPort));
        }
        Channel channel = channels.get(address.word());
        onPort = ((InetSocketAddress) channel.localAddress()).getPort();
        if (ListeningSockets.isDualStack(address)) {
          dualStack = address;
          channel.pipeline().get(DualStackFilter.class).allow(addresses);
        }
      } catch (UnsupportedOperationException noIpv6) {
        // As in Redis, so that one configuration serves hosts with and without IPv6.
        if (!address.isOptional()) {
          LOG.warn("Not listening on {}, because IPv6 is not available", address.host());
        }
      } catch (IOException failed) {
        if (!address.isOptional()) {
          throw new IOException(
              "can't listen on " + address.host() + " port " + onPort + ": " + reason(failed),
              failed);
        }
      }
    }
    if (channels.isEmpty()) {
      throw new NoAddressException(addresses.stream().map(BindAddress::word).toList());
    }
    port = onPort;
  }

  private static void requireLocal(BindAddress address) throws IOException {
    try (Socket probe = new Socket()) {
      probe.bind(new InetSocketAddress(address.address(), 0));
    }
  }

  private Channel open(BindAddress address, int onPort) throws IOException {
    ServerChannel channel = ListeningSockets.open(address.isIpv6());
    bootstrap.clone().channelFactory(() -> channel).register();
    if (ListeningSockets.isDualStack(address)) {
      channel.pipeline().addFirst(new DualStackFilter());
    }
    ChannelFuture bound = channel.bind(new InetSocketAddress(address.address(), onPort));
    if (!bound.isSuccess()) {
      channel.close();
      throw new IOException(bound.cause().getMessage(), bound.cause());
    }
    return channel;
  }

  /// The system's words, without those of the call that failed.
  private static String reason(Throwable failed) {
    String message = String.valueOf(failed.getMessage());
    int call = message.indexOf("): ");
    return call < 0 ? message : message.substring(call + "): ".length());
  }

  /// Stops listening.
  public void closeAll() {
    close(new ArrayList<>(open.values()));
  }

  private void close(Iterable<Channel> channels) {
    for (Channel channel : channels) {
      open.values().remove(channel);
      channel.close();
    }
  }
}
