package dev.rediscover.acceptance.support;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Locale;
import java.util.function.Predicate;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/// Serves a local Maven repository on the loopback interface, as a company's mirror would.
public final class MavenMirror implements AutoCloseable {
  private static final InetSocketAddress ANY_PORT =
      new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0);

  static {
    // Otherwise each of the many small downloads waits for a delayed TCP acknowledgment.
    System.setProperty("sun.net.httpserver.nodelay", "true");
  }

  private final HttpServer server;
  private final Path repository;
  private volatile Predicate<String> isWithheld = path -> false;
  private volatile int refusal = 404;

  private MavenMirror(HttpServer server, Path repository) {
    this.server = server;
    this.repository = repository.normalize();
    server.createContext("/", this::answer);
    server.start();
  }

  public static MavenMirror http(Path repository) throws IOException {
    return new MavenMirror(HttpServer.create(ANY_PORT, 0), repository);
  }

  public static MavenMirror https(Path repository, Path keyStore, char[] password)
      throws IOException, GeneralSecurityException {
    var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(KeyStore.getInstance(keyStore.toFile(), password), password);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    HttpsServer server = HttpsServer.create(ANY_PORT, 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    return new MavenMirror(server, repository);
  }

  /// Makes this the only repository of a Maven that runs with `-Duser.home=HOME`.
  public void writeSettings(Path home) throws IOException {
    String settings =
        String.format(
            Locale.ROOT,
            """
            <settings><mirrors><mirror>
              <id>company</id><mirrorOf>*</mirrorOf><url>%s://127.0.0.1:%d/</url>
            </mirror></mirrors></settings>
            """,
            server instanceof HttpsServer ? "https" : "http",
            port());
    TestFiles.write(home.resolve(".m2/settings.xml"), settings);
  }

  public int port() {
    return server.getAddress().getPort();
  }

  /// Answers with this status from now on, for these paths and for missing files.
  public void withhold(Predicate<String> paths, int status) {
    refusal = status;
    isWithheld = paths;
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath().substring(1);
      Path file = repository.resolve(path.replaceFirst("\\.sha1$", "")).normalize();
      if (isWithheld.test(path) || !file.startsWith(repository) || !Files.isRegularFile(file)) {
        exchange.sendResponseHeaders(refusal, -1);
        return;
      }
      byte[] body = Files.readAllBytes(file);
      if (path.endsWith(".sha1")) {
        byte[] digest = MessageDigest.getInstance("SHA-1").digest(body);
        body = HexFormat.of().formatHex(digest).getBytes(StandardCharsets.US_ASCII);
      }
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    } catch (GeneralSecurityException e) {
      throw new IOException(e);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
