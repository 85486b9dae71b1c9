package dev.rediscover.server.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import org.apache.ratis.util.PeerProxyMap;
import org.junit.jupiter.api.Test;

/// JDK 25 still allows reflective writes to final fields, so [PrivateFields] enforces JEP 500.
class PrivateFieldsTest {
  @Test
  void finalField_canBeReadButNotWritten() throws ReflectiveOperationException {
    try (var proxies = new PeerProxyMap<Closeable>("old", _ -> () -> {})) {
      assertThatThrownBy(() -> PrivateFields.set(PeerProxyMap.class, "name", proxies, "new"))
          .isInstanceOf(IllegalAccessException.class);
      assertThat(PrivateFields.get(PeerProxyMap.class, "name", proxies)).isEqualTo("old");
    }
  }
}
