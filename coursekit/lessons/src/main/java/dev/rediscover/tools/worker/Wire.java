package dev.rediscover.tools.worker;

import dev.rediscover.tools.worker.TestResult.Verdict;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// What a parent and its worker say to each other over the worker's standard input and output.
///
/// A job goes one way; then messages come back until [Said#DONE]. Every message repeats a number that
/// came with the job and that only the worker's main loop knows, so that code under test can't speak
/// in the worker's name by writing to the same stream.
public final class Wire {
  /// The kinds of messages that a worker sends.
  enum Said {
    /// The sources don't compile: the compiler's words.
    NOT_COMPILED,
    /// A test of the list: [Listed].
    LISTED,
    /// A test method begins: its name.
    STARTED,
    /// A test method ended: [TestResult].
    FINISHED,
    /// A line that the tests printed.
    PRINTED,
    /// The job can't be done at all: why.
    FAILED,
    /// The job is done; true if the worker must not be used again.
    DONE
  }

  private static final int TEXT_MAX = 64 << 20;

  private Wire() {}

  static void writeJob(DataOutputStream out, Job job, long number) throws IOException {
    out.writeLong(number);
    text(out, job.name());
    text(out, job.folder().toString());
    texts(out, job.classpath().stream().map(Path::toString).toList());
    text(out, job.testClasses().toString());
    map(out, job.sources());
    texts(out, job.allSources().stream().map(Path::toString).toList());
    texts(out, job.tests());
    out.writeBoolean(job.listOnly());
    out.writeBoolean(job.ownProcess());
    out.writeDouble(job.limitSeconds());
    map(out, job.properties());
    out.writeBoolean(job.board());
    out.flush();
  }

  /// Reads a job behind its number, which the caller has read.
  static Job readJob(DataInputStream in) throws IOException {
    String name = text(in);
    Path folder = Path.of(text(in));
    List<Path> classpath = texts(in).stream().map(Path::of).toList();
    Path testClasses = Path.of(text(in));
    Map<String, String> sources = map(in);
    List<Path> allSources = texts(in).stream().map(Path::of).toList();
    List<String> tests = texts(in);
    boolean listOnly = in.readBoolean();
    boolean ownProcess = in.readBoolean();
    return new Job(
        name,
        folder,
        classpath,
        testClasses,
        sources,
        allSources,
        tests,
        listOnly,
        ownProcess,
        in.readDouble(),
        map(in),
        in.readBoolean());
  }

  public static void writeResult(DataOutputStream out, TestResult result) throws IOException {
    text(out, result.test());
    out.writeByte(result.verdict().ordinal());
    text(out, result.exercise());
    text(out, result.message());
    out.writeInt(result.runs());
  }

  public static TestResult readResult(DataInputStream in) throws IOException {
    String test = text(in);
    Verdict verdict = Verdict.values()[in.readByte()];
    String exercise = text(in);
    String message = text(in);
    return new TestResult(test, verdict, exercise, message, in.readInt());
  }

  static void writeListed(DataOutputStream out, Listed listed) throws IOException {
    text(out, listed.test());
    text(out, listed.exercise());
    out.writeInt(listed.points());
    out.writeInt(listed.step());
    out.writeInt(listed.hint());
  }

  static Listed readListed(DataInputStream in) throws IOException {
    String test = text(in);
    String exercise = text(in);
    return new Listed(test, exercise, in.readInt(), in.readInt(), in.readInt());
  }

  public static void text(DataOutputStream out, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  public static String text(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > TEXT_MAX) {
      throw new IOException("a text of " + length + " bytes");
    }
    return new String(in.readNBytes(length), StandardCharsets.UTF_8);
  }

  public static void map(DataOutputStream out, Map<String, String> map) throws IOException {
    out.writeInt(map.size());
    for (Map.Entry<String, String> entry : map.entrySet()) {
      text(out, entry.getKey());
      text(out, entry.getValue());
    }
  }

  public static Map<String, String> map(DataInputStream in) throws IOException {
    var map = new LinkedHashMap<String, String>();
    for (int left = in.readInt(); left > 0; left--) {
      String key = text(in);
      map.put(key, text(in));
    }
    return map;
  }

  public static void texts(DataOutputStream out, List<String> texts) throws IOException {
    out.writeInt(texts.size());
    for (String text : texts) {
      text(out, text);
    }
  }

  public static List<String> texts(DataInputStream in) throws IOException {
    var texts = new ArrayList<String>();
    for (int left = in.readInt(); left > 0; left--) {
      texts.add(text(in));
    }
    return texts;
  }
}
