package dev.rediscover.project.raft.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SnapshotHandlesTest {
  private final SnapshotHandles handles = new SnapshotHandles(() -> "saved");

  @Test
  void equalData_hasOneHandle() {
    String handle = handles.handleOf("n1\n00ff");
    assertThat(handles.handleOf("n1\n00fe")).isNotEqualTo(handle);
    assertThat(handles.handleOf("n1\n00ff")).isEqualTo(handle);
    assertThat(handles.dataOf(handle)).isEqualTo("n1\n00ff");
  }

  @Test
  void savedAndRecentlyUsedSnapshots_outliveTheOthers() {
    String saved = handles.handleOf("saved");
    String repeated = handles.handleOf("repeated");
    String unused = handles.handleOf("unused");
    for (int i = 0; i < 1100; i++) {
      handles.handleOf("newer " + i);
      assertThat(handles.dataOf(repeated)).isEqualTo("repeated");
    }
    assertThat(handles.dataOf(saved)).isEqualTo("saved");
    assertThatThrownBy(() -> handles.dataOf(unused)).isInstanceOf(ProgramFault.class);
  }

  @Test
  void largeSnapshots_areDroppedBySize() {
    String padding = "0".repeat(16 << 20);
    var issued = IntStream.range(0, 6).mapToObj(i -> handles.handleOf(i + padding)).toList();
    assertThat(handles.dataOf(issued.get(1))).startsWith("10");
    assertThatThrownBy(() -> handles.dataOf(issued.getFirst())).hasMessage("\"snapshot-1\"");
  }
}
