package dev.rediscover.server.raft.gate;

import dev.rediscover.bytes.Slice;
import dev.rediscover.connection.Client;
import dev.rediscover.connection.ClientSlot;
import dev.rediscover.resp.Words;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The state that a connection has only on a Raft member.
///
/// Thread: engine.
@NullMarked
public final class RaftClientState implements ClientSlot.State {
  /// The outcome of waiting for ReadIndex.
  ///
  /// @param epoch the leadership that it belongs to
  /// @param reads how many reads from the socket it covers
  /// @param isConfirmed false if the wait timed out
  public record ReadVerdict(long epoch, long reads, boolean isConfirmed) {}

  private static final ClientSlot<RaftClientState> SLOT =
      new ClientSlot<>(RaftClientState.class, RaftClientState::new);

  private @Nullable Words login;
  private boolean wantsForwarding;
  private boolean hasFailedForwarding;
  private boolean isProbing;
  private @Nullable String forwardingError;
  private @Nullable ReadVerdict verdict;

  public static RaftClientState of(Client client) {
    return client.get(SLOT);
  }

  /// The AUTH command that repeats the client's last successful login, or null if it made none.
  public @Nullable Words login() {
    return login;
  }

  @Override
  public void onLogin(Slice user, Slice password) {
    login = Words.of(Slice.of("AUTH"), user, password);
  }

  /// A request to be forwarded stays, as a connection that is already forwarded does.
  @Override
  public void reset() {
    login = null;
  }

  public boolean wantsForwarding() {
    return wantsForwarding;
  }

  /// RAFT FORWARD: the connection moves to the leader with its next command.
  public void requestForwarding() {
    wantsForwarding = true;
  }

  /// Whether the connection is forwarded, or about to be, because of a [PrimaryProbe].
  public boolean isProbing() {
    return isProbing;
  }

  public void setProbing(boolean probing) {
    isProbing = probing;
  }

  /// Sets the reply to the command that waited for a connection to the leader.
  public void setForwardingError(String error) {
    forwardingError = error;
    hasFailedForwarding = true;
  }

  public boolean hasFailedForwarding() {
    return hasFailedForwarding;
  }

  public @Nullable String takeForwardingError() {
    String error = forwardingError;
    forwardingError = null;
    return error;
  }

  public @Nullable ReadVerdict verdict() {
    return verdict;
  }

  public void setVerdict(ReadVerdict latest) {
    verdict = latest;
  }
}
