package dev.rediscover.server.raft;

import static dev.rediscover.server.transport.HostNames.resolve;
import static java.util.stream.Collectors.joining;

import dev.rediscover.config.Config;
import dev.rediscover.consensus.Member;
import dev.rediscover.server.raft.rpc.LoopbackRule;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Finds this server in `raft-members`, and checks that its addresses are usable and safe.
///
/// Thread: any but the engine's, because it looks up names.
@NullMarked
final class RaftAddresses {
  private static final Pattern BLANKS = Pattern.compile("\\s+");

  private RaftAddresses() {}

  /// The entry of `raft-members` that names this server. The port decides first, then the addresses
  /// in `bind`, then the addresses of this host.
  ///
  /// @param port the client port, or the TLS port if there is no other
  /// @throws IOException if no entry or more than one fits
  static Member self(Config config, int port) throws IOException {
    List<Member> onPort =
        config.raft.raftMembers.get().stream().filter(member -> member.port() == port).toList();
    if (onPort.isEmpty()) {
      throw new IOException("none of raft-members has this server's port, " + port);
    }
    if (onPort.size() == 1) {
      return onPort.getFirst();
    }
    List<InetAddress> bound = bound(config);
    List<Member> matches =
        onPort.stream()
            .filter(member -> resolve(member.host()).stream().anyMatch(bound::contains))
            .toList();
    if (matches.isEmpty()) {
      matches = onPort.stream().filter(RaftAddresses::isOnThisHost).toList();
    }
    if (matches.isEmpty()) {
      throw new IOException(
          String.format(
              Locale.ROOT,
              "no entry of raft-members with port %d is an address of this host: %s",
              port,
              addresses(onPort)));
    }
    if (matches.size() > 1) {
      throw new IOException(
          String.format(
              Locale.ROOT,
              "more than one entry of raft-members could be this server: %s. Set 'bind' to the"
                  + " address of exactly one of them",
              addresses(matches)));
    }
    return matches.getFirst();
  }

  /// Fails if `raft-members` breaks the [LoopbackRule]. A name that does not resolve yet is checked
  /// when it is used.
  static void checkExposure(Config config) throws IOException {
    var rule = new LoopbackRule(config);
    if (rule.applies()) {
      for (Member member : config.raft.raftMembers.get()) {
        checkExposure(member, rule);
      }
    }
  }

  /// Only the first address counts, because a member listens on that one.
  static void checkExposure(Member member, LoopbackRule rule) throws IOException {
    Optional<String> refusal =
        resolve(member.host()).stream()
            .findFirst()
            .flatMap(address -> rule.refusal(member.host(), address));
    if (refusal.isPresent()) {
      throw new IOException(refusal.get());
    }
  }

  /// Problems with this member's address that don't stop it from starting.
  static List<String> warnings(Member self, Config config) {
    List<String> warnings = new ArrayList<>();
    List<InetAddress> own = resolve(self.host());
    boolean isLoopback = isLoopback(own);
    if (!isLoopback && !config.tls.tlsCluster.get() && !config.raftAuth.raftSecretRequired.get()) {
      warnings.add(
          String.format(
              Locale.ROOT,
              "The Raft port %s:%d is reachable from other hosts without authentication, so they"
                  + " can read and change all data (requirepass does not cover it). Set"
                  + " raft-secret with raft-secret-required yes, or tls-cluster yes",
              self.host(),
              self.raftPort()));
    }
    if (isLoopback
        && config.raft.raftMembers.get().stream()
            .anyMatch(member -> !isLoopback(resolve(member.host())))) {
      warnings.add(
          String.format(
              Locale.ROOT,
              "%s is a loopback address on this host, so members on other hosts can't reach it",
              self.host()));
    }
    if (bound(config).stream().noneMatch(address -> covers(address, own))) {
      warnings.add(
          String.format(
              Locale.ROOT,
              "Clients are redirected to %s, but 'bind' does not include that address",
              self.address()));
    }
    return warnings;
  }

  /// Explains why a server that its own log does not list stays down. It keeps running, because a
  /// leader may still add it.
  static Optional<String> membershipWarning(Member self, List<Member> stored) {
    if (stored.isEmpty() || stored.contains(self)) {
      return Optional.empty();
    }
    return Optional.of(
        String.format(
            Locale.ROOT,
            "This server is %s, but its Raft log lists only %s, so it answers CLUSTERDOWN until a"
                + " leader adds it. If its host or port has changed, restart it with the previous"
                + " one. To move a member, use RAFT ADD and RAFT REMOVE (see"
                + " docs/raft-operations.md)",
            self.address(),
            addresses(stored)));
  }

  /// A wildcard covers only its own family, or a name that does not resolve yet.
  private static boolean covers(InetAddress bound, List<InetAddress> own) {
    return bound.isAnyLocalAddress()
        ? own.isEmpty() || own.stream().anyMatch(bound.getClass()::isInstance)
        : own.contains(bound);
  }

  /// Fails if the Raft port is taken, because Ratis would end the process without naming the port,
  /// or if this member's name has moved to an address that the rule forbids.
  ///
  /// @return the address that it will listen on
  static InetAddress checkRaftPort(Member self, LoopbackRule rule) throws IOException {
    checkExposure(self, rule);
    try (var probe = new ServerSocket()) {
      probe.bind(new InetSocketAddress(self.host(), self.raftPort()));
      return probe.getInetAddress();
    } catch (IOException taken) {
      throw new IOException(
          String.format(
              Locale.ROOT,
              "can't listen on the Raft port %s:%d (the client port + 10000)",
              self.host(),
              self.raftPort()),
          taken);
    }
  }

  private static List<InetAddress> bound(Config config) {
    return BLANKS
        .splitAsStream(config.network.bind.get().strip())
        .map(word -> word.startsWith("-") ? word.substring(1) : word)
        .map(word ->
            switch (word) {
              case "*" -> "0.0.0.0";
              case "::*" -> "::";
              default -> word;
            })
        .flatMap(host -> resolve(host).stream())
        .toList();
  }

  private static boolean isLoopback(List<InetAddress> addresses) {
    return addresses.stream().allMatch(InetAddress::isLoopbackAddress);
  }

  static boolean isOnThisHost(Member member) {
    return resolve(member.host()).stream().anyMatch(RaftAddresses::isLocal);
  }

  static boolean isLocal(InetAddress address) {
    try {
      return address.isLoopbackAddress()
          || address.isAnyLocalAddress()
          || NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException _) {
      return false;
    }
  }

  static String addresses(List<Member> members) {
    return members.stream().map(Member::address).collect(joining(" "));
  }
}
