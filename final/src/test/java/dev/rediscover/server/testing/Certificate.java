package dev.rediscover.server.testing;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/// A certificate that signs itself, made for a test by the JDK's `keytool`.
///
/// @param store the certificate and its key
/// @param certificate the same as a PEM file
/// @param key the key as a PEM file
public record Certificate(KeyStore store, Path certificate, Path key) {
  private static final String PASSWORD = "only for tests";

  public static Certificate make(Path folder, String name)
      throws IOException, GeneralSecurityException {
    Path file = folder.resolve(name + ".p12");
    ProgramRun.of(
            Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
            "-J-XX:TieredStopAtLevel=1",
            "-J-XX:+UseSerialGC",
            "-genkeypair",
            "-alias",
            name,
            "-keyalg",
            "EC",
            "-dname",
            "CN=" + name,
            "-validity",
            "2",
            "-storetype",
            "PKCS12",
            "-storepass",
            PASSWORD,
            "-keystore",
            file.toString())
        .expect(0);
    KeyStore store = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(file)) {
      store.load(in, PASSWORD.toCharArray());
    }
    return new Certificate(
        store,
        pem(folder.resolve(name + ".crt"), "CERTIFICATE", store.getCertificate(name).getEncoded()),
        pem(
            folder.resolve(name + ".key"),
            "PRIVATE KEY",
            store.getKey(name, PASSWORD.toCharArray()).getEncoded()));
  }

  private static Path pem(Path file, String what, byte[] content) throws IOException {
    String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
    return Files.writeString(
        file, "-----BEGIN " + what + "-----\n" + lines + "\n-----END " + what + "-----\n");
  }

  /// What a client needs that trusts this certificate.
  ///
  /// @param own the client's certificate, or null if it has none
  public SSLContext trustedBy(Certificate own) throws GeneralSecurityException {
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    if (own != null) {
      keys.init(own.store, PASSWORD.toCharArray());
    }
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(own == null ? null : keys.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }

  /// The settings of a server that shows this certificate.
  ///
  /// @param trusted a file of those whose certificates it takes from others
  /// @param more names and values by turns, behind these
  public List<String> settings(Path trusted, String... more) {
    List<String> all = new ArrayList<>();
    all.addAll(List.of("tls-cert-file", certificate.toString(), "tls-key-file", key.toString()));
    all.addAll(List.of("tls-ca-cert-file", trusted.toString()));
    all.addAll(List.of(more));
    return all;
  }

  /// What `redis-cli` says if it encrypts, and believes this certificate.
  public String cli(String... words) {
    String[] program = {"redis-cli", "--tls", "--cacert", certificate.toString()};
    return ClusterFolder.run(ConfiguredServer.concat(program, words));
  }
}
