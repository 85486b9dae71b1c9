package dev.rediscover.compare;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;

/// Writes to etcd by its HTTP interface, on a connection that stays.
final class EtcdWriter implements WriteLoad.Writer {
  private static final int TIMEOUT_MILLIS = 60_000;
  private static final String LENGTH = "content-length:";

  private final Socket socket;
  private final InputStream in;

  EtcdWriter(int port) throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    in = new BufferedInputStream(socket.getInputStream());
  }

  /// The port of the member that leads: it has the shortest way.
  static int leader(int firstPort, int members) throws IOException {
    for (int port = firstPort; port < firstPort + members; port++) {
      try (EtcdWriter member = new EtcdWriter(port)) {
        JsonObject status = member.status();
        if (status.getAsJsonObject("header").get("member_id").equals(status.get("leader"))) {
          return port;
        }
      }
    }
    throw new IOException("etcd has no leader");
  }

  /// The version that this member reports.
  String version() throws IOException {
    return status().get("version").getAsString();
  }

  private JsonObject status() throws IOException {
    return JsonParser.parseString(call("/v3/maintenance/status", "{}")).getAsJsonObject();
  }

  @Override
  public void write(String key, String value) throws IOException {
    call("/v3/kv/put", "{\"key\":\"" + base64(key) + "\",\"value\":\"" + base64(value) + "\"}");
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  private String call(String path, String body) throws IOException {
    String request =
        "POST " + path + " HTTP/1.1\r\nHost: etcd\r\nContent-Length: " + body.length() + "\r\n\r\n";
    socket.getOutputStream().write((request + body).getBytes(StandardCharsets.UTF_8));
    String status = line();
    int length = 0;
    for (String line = line(); !line.isEmpty(); line = line()) {
      if (line.toLowerCase(Locale.ROOT).startsWith(LENGTH)) {
        length = Integer.parseInt(line.substring(LENGTH.length()).strip());
      }
    }
    String answer = new String(in.readNBytes(length), StandardCharsets.UTF_8);
    if (!status.contains(" 200 ")) {
      throw new IOException("etcd replied " + status + ": " + answer);
    }
    return answer;
  }

  private String line() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int b = in.read(); b != '\n'; b = in.read()) {
      if (b < 0) {
        throw new EOFException("etcd has closed the connection");
      }
      if (b != '\r') {
        line.append((char) b);
      }
    }
    return line.toString();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
