package dev.rediscover.server.raft.rpc;

import dev.rediscover.server.raft.log.AgreedLogs;
import dev.rediscover.server.tls.TlsKeyMaterial;
import dev.rediscover.server.tls.TlsPolicy;
import javax.net.ssl.TrustManager;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.security.TlsConf.CertificatesConf;
import org.apache.ratis.security.TlsConf.PrivateKeyConf;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.jspecify.annotations.NullMarked;

/// Applies the server's key, trusted CAs, protocol versions and ciphers to the Raft port.
///
/// Thread: any; immutable.
@NullMarked
public record RaftTls(TlsKeyMaterial own, TrustManager trusted, TlsPolicy policy)
    implements AgreedLogs.Customizer {
  @Override
  public void configure(RaftProperties properties, Parameters parameters) {
    GrpcConfigKeys.TLS.setConf(
        parameters,
        GrpcTlsConfig.newBuilder()
            .setKeyCertificates(new CertificatesConf(own.chain()))
            .setPrivateKey(new PrivateKeyConf(own.key()))
            .setTrustManager(trusted)
            .setMutualTls(true)
            .setSslProvider(SslProvider.JDK)
            .setProtocols(policy.protocols())
            .setCipherSuites(policy.cipherSuites())
            .build());
  }
}
