package dev.rediscover.consensus;

import java.io.IOException;
import java.util.Collection;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.client.RaftClientRpc;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.RaftClientRequestProto.TypeCase;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.retry.RetryPolicies;

/// Connects a `RaftClient` to a function instead of the network.
record ScriptedConnection(Server server) implements RaftClientRpc {
  static final RaftGroup GROUP =
      RaftGroup.valueOf(
          StoreFixture.GROUP, RaftPeer.newBuilder().setId("a").setAddress("127.0.0.1:0").build());

  interface Server {
    /// Returns the text of the reply.
    ///
    /// @param kind such as `WRITE` or `READ`
    String answer(String kind, String text) throws IOException;
  }

  /// A client that makes one attempt for each request.
  static RaftClient client(Server server) {
    return RaftClient.newBuilder()
        .setRaftGroup(GROUP)
        .setProperties(new RaftProperties())
        .setRetryPolicy(RetryPolicies.noRetry())
        .setClientRpc(new ScriptedConnection(server))
        .build();
  }

  @Override
  public RaftClientReply sendRequest(RaftClientRequest request) throws IOException {
    RaftClientRequest.Type type = request.getType();
    boolean isWeak = type.is(TypeCase.READ) && type.getRead().getPreferNonLinearizable();
    String kind = (isWeak ? "non-linearizable " : "") + type.getTypeCase();
    String reply = server.answer(kind, request.getMessage().getContent().toStringUtf8());
    var builder = RaftClientReply.newBuilder().setRequest(request).setSuccess();
    return builder.setMessage(Message.valueOf(reply)).build();
  }

  @Override
  public void addRaftPeers(Collection<RaftPeer> peers) {}

  @Override
  public void close() {}
}
