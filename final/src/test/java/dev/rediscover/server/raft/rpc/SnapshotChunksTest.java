package dev.rediscover.server.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/// What Ratis keeps of a snapshot's requests, and when they are sent.
///
/// Thread: one.
@NullMarked
final class SnapshotChunksTest {
  private static InstallSnapshotRequestProto request(int index) {
    var file = FileChunkProto.newBuilder().setData(ByteString.copyFromUtf8("data " + index));
    return InstallSnapshotRequestProto.newBuilder()
        .setSnapshotChunk(
            SnapshotChunkProto.newBuilder().setRequestIndex(index).addFileChunks(file))
        .build();
  }

  @Test
  void ratisGetsNoData_andEachRequestLeavesAfterItIsRecorded() {
    List<InstallSnapshotRequestProto> requests = List.of(request(0), request(1));
    List<InstallSnapshotRequestProto> sent = new ArrayList<>();
    var chunks = new SnapshotChunks(requests.iterator());
    for (int index = 0; chunks.hasNext(); index++) {
      SnapshotChunkProto kept = chunks.next().getSnapshotChunk();
      SnapshotChunks.sendWith(sent::add);
      assertThat(kept.getRequestIndex()).isEqualTo(index);
      assertThat(kept.getFileChunksList()).isEmpty();
      assertThat(sent).hasSize(index);
    }
    assertThat(sent).isEqualTo(requests);
    assertThatThrownBy(() -> SnapshotChunks.sendWith(sent::add))
        .isInstanceOf(IllegalStateException.class);
  }
}
