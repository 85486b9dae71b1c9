package dev.rediscover.workshop.referee;

import dev.rediscover.lessons.worker.Wire;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// What a referee is to do: it comes over its standard input, which is closed then.
///
/// @param secret signs the answers
/// @param waitSeconds how long a test waits for something that must come
/// @param threadsMax how many threads there may be at a time
/// @param settings system properties that the tests read. On the command line everybody could see them
/// @param parts the tests, in their order
public record Order(
    byte[] secret,
    int waitSeconds,
    int threadsMax,
    Map<String, String> settings,
    List<Part> parts) {

  /// Tests that count together or not at all: those of one exercise.
  ///
  /// @param name the exercise
  /// @param tests the tests, `dev.rediscover.store.DictTest#find`
  /// @param again those of them that run more than once, since they have threads
  /// @param runs how often these run
  public record Part(String name, List<String> tests, List<String> again, int runs) {}

  /// Writes it.
  public void writeTo(DataOutputStream out) throws IOException {
    out.write(secret);
    out.writeInt(waitSeconds);
    out.writeInt(threadsMax);
    Wire.map(out, settings);
    out.writeInt(parts.size());
    for (Part part : parts) {
      Wire.text(out, part.name());
      Wire.texts(out, part.tests());
      Wire.texts(out, part.again());
      out.writeInt(part.runs());
    }
    out.flush();
  }

  /// Reads one.
  static Order readFrom(DataInputStream in) throws IOException {
    byte[] secret = new byte[Seal.SECRET_BYTES];
    in.readFully(secret);
    int waitSeconds = in.readInt();
    int threadsMax = in.readInt();
    Map<String, String> settings = new TreeMap<>(Wire.map(in));
    var parts = new ArrayList<Part>();
    for (int left = in.readInt(); left > 0; left--) {
      parts.add(new Part(Wire.text(in), Wire.texts(in), Wire.texts(in), in.readInt()));
    }
    return new Order(secret, waitSeconds, threadsMax, settings, parts);
  }
}
