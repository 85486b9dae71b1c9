package dev.rediscover.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.config.ConfigWords;
import dev.rediscover.server.plugin.PluginJars;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.junit.jupiter.api.Test;

/// Files written by release 1.1.0 still open in full.
///
/// [ReleasedDataMaker] made the zip files in `src/test/resources/released/1.1.0` by running that
/// commit's `rediscover.jar` and `examples/bloom`. Besides the data of format version 1, the RDB,
/// AOF and Raft fixtures have hash field TTLs and Bloom filters. Never regenerate them.
class ReleasedDataFormat2Test extends ReleasedDataTest {
  private static final int SEGMENT_HEADER_BYTES = 8;

  @Override
  Release release() {
    return Release.FORMAT_2;
  }

  @Override
  Stream<String> pluginSettings() {
    return Stream.of("loadmodule", ConfigWords.word(PluginJars.bloom()));
  }

  /// Shows that [#raftFolders] cannot pass without reassembling a command from several entries.
  @Test
  void raftLogHasAChunkedCommandAfterTheSnapshot() throws IOException {
    assertThat(unpack("raft-1")).anyMatch(line -> line.startsWith("db0 large string"));
    List<Path> snapshots = files("snapshot\\.\\d+_\\d+");
    assertThat(snapshots).hasSize(1);
    long snapshotIndex = Long.parseLong(snapshots.getFirst().toString().replaceFirst(".*_", ""));
    List<LogEntryProto> large = new ArrayList<>();
    for (Path segment : files("log_.*")) {
      entries(segment).stream().filter(it -> it.getSerializedSize() > 100_000).forEach(large::add);
    }

    assertThat(large).hasSize(3).allMatch(entry -> entry.getIndex() > snapshotIndex);
    // The number of a batch is negative in every chunk but its last.
    long batch = batchNumber(large.getLast());
    assertThat(batch).isPositive();
    assertThat(large)
        .map(ReleasedDataFormat2Test::batchNumber)
        .containsExactly(-batch, -batch, batch);
  }

  private List<Path> files(String name) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(file -> file.getFileName().toString().matches(name)).sorted().toList();
    }
  }

  /// Each entry of a segment is a length, a message and a checksum. Zeros follow the last one.
  private static List<LogEntryProto> entries(Path segment) throws IOException {
    var in = CodedInputStream.newInstance(Files.readAllBytes(segment));
    in.skipRawBytes(SEGMENT_HEADER_BYTES);
    List<LogEntryProto> entries = new ArrayList<>();
    while (!in.isAtEnd()) {
      byte[] message = in.readByteArray();
      if (message.length == 0) {
        break;
      }
      entries.add(LogEntryProto.parseFrom(message));
      in.skipRawBytes(Integer.BYTES);
    }
    return entries;
  }

  private static long batchNumber(LogEntryProto entry) {
    byte[] chunk = entry.getStateMachineLogEntry().getLogData().toByteArray();
    return ByteBuffer.wrap(chunk).getLong(Long.BYTES);
  }
}
