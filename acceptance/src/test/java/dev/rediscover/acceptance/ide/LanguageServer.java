package dev.rediscover.acceptance.ide;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.rediscover.acceptance.support.ExternalCommand;
import dev.rediscover.acceptance.support.Prerequisites;
import dev.rediscover.acceptance.support.RunningCommand;
import dev.rediscover.acceptance.support.Scratch;
import dev.rediscover.acceptance.support.TestFiles;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/// A client of the Eclipse language server, which is also the Java support of VS Code.
final class LanguageServer implements AutoCloseable {
  private static final int DEADLINE_MILLIS = (int) Duration.ofMinutes(15).toMillis();
  private static final int SEVERITY_ERROR = 1;

  private final RunningCommand process;
  private final Socket socket;
  private final InputStream input;
  private final Map<String, List<String>> errorsByFile = new TreeMap<>();
  private final StringBuilder log = new StringBuilder();
  private int lastId;

  private LanguageServer(RunningCommand process, Socket socket) throws IOException {
    this.process = process;
    this.socket = socket;
    socket.setSoTimeout(DEADLINE_MILLIS);
    input = new BufferedInputStream(socket.getInputStream());
  }

  /// Starts the `jdtls` on the PATH with an empty workspace.
  static LanguageServer start() throws IOException {
    Path program = Prerequisites.program("jdtls");
    Path state = Scratch.directory("jdtls");
    // Without this cache, the server downloads the list of Gradle's releases.
    TestFiles.write(state.resolve("tooling/gradle/versions.json"), "[]");
    try (var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      listener.setSoTimeout((int) Duration.ofMinutes(2).toMillis());
      RunningCommand process =
          ExternalCommand.of(program, "-data", state.resolve("workspace"))
              .with("-configuration", state.resolve("configuration"))
              .with("--jvm-arg=" + ExternalCommand.QUICK_JVM, "--jvm-arg=-XX:+UseSerialGC")
              .with("--jvm-arg=-Xms2g", "--jvm-arg=-Xmn1g")
              .env("XDG_CACHE_HOME", state)
              .env("CLIENT_HOST", listener.getInetAddress().getHostAddress())
              .env("CLIENT_PORT", listener.getLocalPort())
              .start();
      try {
        return new LanguageServer(process, listener.accept());
      } catch (IOException e) {
        process.close();
        throw new IOException("jdtls did not connect:\n" + process.output(), e);
      }
    }
  }

  /// Imports a folder, compiles its projects once, and returns the errors in POMs and Java files.
  List<String> importAndBuild(Path folder) throws IOException {
    Map<String, Object> settings =
        Map.of("java.autobuild.enabled", false, "java.import.gradle.enabled", false);
    request(
        "initialize",
        Map.of(
            "rootUri", folder.toUri().toString(),
            "capabilities", Map.of(),
            "initializationOptions", Map.of("settings", settings)));
    send(Map.of("jsonrpc", "2.0", "method", "initialized", "params", Map.of()));
    while (!isReady(receive())) {
      // The import is still running.
    }
    request("java/buildWorkspace", false);
    return errorsByFile.values().stream().flatMap(List::stream).toList();
  }

  private boolean isReady(JsonObject message) {
    if (!hasMethod(message, "language/status")) {
      return false;
    }
    String status = message.getAsJsonObject("params").get("type").getAsString();
    if (status.equals("Error")) {
      throw new AssertionError("The import failed:\n" + log);
    }
    return status.equals("ServiceReady");
  }

  private void request(String method, Object parameters) throws IOException {
    send(Map.of("jsonrpc", "2.0", "id", ++lastId, "method", method, "params", parameters));
    JsonObject message;
    do {
      message = receive();
    } while (message.has("method"));
    if (message.has("error")) {
      throw new AssertionError(method + " failed: " + message);
    }
  }

  private void send(Map<String, Object> message) throws IOException {
    byte[] body = new Gson().toJson(message).getBytes(UTF_8);
    String header = "Content-Length: " + body.length + "\r\n\r\n";
    socket.getOutputStream().write(header.getBytes(US_ASCII));
    socket.getOutputStream().write(body);
  }

  private JsonObject receive() throws IOException {
    var header = new StringBuilder();
    while (header.indexOf("\r\n\r\n") < 0) {
      int next = input.read();
      if (next < 0) {
        throw new EOFException("jdtls closed the connection:\n" + process.output());
      }
      header.append((char) next);
    }
    int length = Integer.parseInt(header.toString().replaceAll("(?s).*Length: (\\d+).*", "$1"));
    JsonObject message =
        JsonParser.parseString(new String(input.readNBytes(length), UTF_8)).getAsJsonObject();
    if (hasMethod(message, "textDocument/publishDiagnostics")) {
      recordErrors(message.getAsJsonObject("params"));
    } else if (hasMethod(message, "window/logMessage")) {
      log.append(message.getAsJsonObject("params").get("message").getAsString()).append('\n');
    }
    return message;
  }

  private void recordErrors(JsonObject report) {
    String file = report.get("uri").getAsString();
    errorsByFile.put(
        file,
        report.getAsJsonArray("diagnostics").asList().stream()
            .map(JsonElement::getAsJsonObject)
            .filter(each -> each.get("severity").getAsInt() == SEVERITY_ERROR)
            .map(each -> describe(file, each))
            .toList());
  }

  private static String describe(String file, JsonObject error) {
    int line = error.getAsJsonObject("range").getAsJsonObject("start").get("line").getAsInt() + 1;
    String summary = error.get("message").getAsString().lines().findFirst().orElse("");
    return String.format(Locale.ROOT, "%s:%d: %s", file, line, summary);
  }

  private static boolean hasMethod(JsonObject message, String method) {
    return message.has("method") && message.get("method").getAsString().equals(method);
  }

  @Override
  public void close() throws IOException {
    process.close();
    socket.close();
  }
}
