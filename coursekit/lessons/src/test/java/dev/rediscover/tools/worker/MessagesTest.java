package dev.rediscover.tools.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MessagesTest {
  @Test
  void job_arrivesUnchanged() throws IOException {
    Path folder = Path.of("a folder", "week01");
    Job job =
        Job.on(folder, List.of(folder.resolve("a.jar")), folder, List.of())
            .withSources("José", Map.of("A.java", "\"\\\r\n\0<😀>"))
            .within(Double.POSITIVE_INFINITY)
            .withBoard();

    assertThat(read(bytesOf(job), Job.class)).isEqualTo(job);
  }

  /// `WorkerProcess` takes an `IOException` for the end of the worker, and blames the running test.
  @Test
  void truncatedOrDamagedMessage_isAnIoException() throws IOException {
    byte[] message = bytesOf("a test's name");
    byte[] truncated = Arrays.copyOf(message, message.length - 1);
    message[message.length - 1] = 'x';

    assertThatThrownBy(() -> read(truncated, String.class)).isInstanceOf(EOFException.class);
    assertThatThrownBy(() -> read(message, String.class)).isExactlyInstanceOf(IOException.class);
  }

  private static byte[] bytesOf(Object value) throws IOException {
    var bytes = new ByteArrayOutputStream();
    Messages.write(new DataOutputStream(bytes), value);
    return bytes.toByteArray();
  }

  private static <T> T read(byte[] bytes, Class<T> type) throws IOException {
    return Messages.read(new DataInputStream(new ByteArrayInputStream(bytes)), type);
  }
}
