package dev.rediscover.grader.referee;

import dev.rediscover.tools.worker.TestResult;
import dev.rediscover.tools.worker.TestResult.Verdict;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/// What a referee says, each time with its seal. It does not use Gson, which is on the class path
/// and so within the submission's reach.
///
/// Thread: any.
public final class Voice {
  /// The kinds of messages.
  public enum Said {
    /// It is there, and has understood its order.
    READY,
    /// It is still there: a referee that nobody hears any more ends.
    THERE,
    /// A test begins: its name.
    STARTED,
    /// A test ended: its result.
    FINISHED,
    /// All tests of a part are done: only now do its results count. The part's name.
    PART_DONE,
    /// The submission broke a limit, and the process ends: which limit.
    LIMIT,
    /// A test left a thread that doesn't end. The process does, and a new one has to go on.
    RETIRES,
    /// All parts are done.
    DONE,
    /// The code of the last test did not finish, so a new process has to run the rest of its part:
    /// the methods that hang, one on each line.
    STUCK
  }

  /// A message.
  ///
  /// @param said its kind
  /// @param text the name or the reason; empty for a result
  /// @param result the result, for [Said#FINISHED]
  public record Message(Said said, String text, TestResult result) {
    /// Reads the next one.
    public static Message read(DataInputStream in, Seal seal) throws IOException {
      var body = new DataInputStream(new ByteArrayInputStream(seal.read(in)));
      Said said = Said.values()[body.readByte()];
      String text = readText(body);
      if (said != Said.FINISHED) {
        return new Message(said, text, null);
      }
      Verdict verdict = Verdict.values()[body.readByte()];
      return new Message(
          said, "", new TestResult(text, verdict, readText(body), readText(body), body.readInt()));
    }
  }

  private final DataOutputStream out;
  private final Seal seal;

  Voice(DataOutputStream out, Seal seal) {
    this.out = out;
    this.seal = seal;
  }

  void say(Said said, String text) {
    say(said, body -> writeText(body, text));
  }

  void finished(TestResult result) {
    say(
        Said.FINISHED,
        body -> {
          writeText(body, result.test());
          body.writeByte(result.verdict().ordinal());
          writeText(body, result.exercise());
          writeText(body, result.message());
          body.writeInt(result.runs());
        });
  }

  private static void writeText(DataOutputStream out, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  private static String readText(DataInputStream in) throws IOException {
    return new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8);
  }

  private interface Body {
    void writeTo(DataOutputStream out) throws IOException;
  }

  private synchronized void say(Said said, Body body) {
    try {
      var bytes = new ByteArrayOutputStream();
      var message = new DataOutputStream(bytes);
      message.writeByte(said.ordinal());
      body.writeTo(message);
      seal.write(out, bytes.toByteArray());
    } catch (IOException e) {
      throw new UncheckedIOException("nobody listens", e);
    }
  }
}
