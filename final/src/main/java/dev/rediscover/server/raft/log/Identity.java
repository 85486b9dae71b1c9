package dev.rediscover.server.raft.log;

import java.io.File;
import javax.net.ssl.X509ExtendedTrustManager;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.security.TlsConf.CertificatesConf;
import org.apache.ratis.security.TlsConf.PrivateKeyConf;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;

/// What the servers of a group need to encrypt what they tell each other. Each shows the others a certificate.
///
/// @param certificate this server's, as PEM
/// @param key its private key, as PEM without a password
/// @param others says whose certificates this server believes
public record Identity(File certificate, File key, X509ExtendedTrustManager others) {
  GrpcTlsConfig forRatis() {
    return GrpcTlsConfig.newBuilder()
        .setKeyCertificates(new CertificatesConf(certificate))
        .setPrivateKey(new PrivateKeyConf(key))
        .setTrustManager(others)
        .setMutualTls(true)
        .setSslProvider(SslProvider.JDK)
        .build();
  }
}
