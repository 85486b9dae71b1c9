package dev.rediscover.server.keyspace;

import dev.rediscover.collection.FieldExpiry;
import dev.rediscover.command.Databases;
import dev.rediscover.server.info.InfoLines;
import dev.rediscover.server.info.InfoSection;
import dev.rediscover.store.Expiry;
import dev.rediscover.store.Keyspace;

/// INFO keyspace: the databases that hold something.
///
/// Thread: engine.
record KeyspaceSection(Databases databases) implements InfoSection {
  @Override
  public void write(InfoLines lines) {
    for (int i = 0; i < databases.count(); i++) {
      Keyspace keyspace = databases.get(i);
      if (keyspace.size() > 0) {
        Expiry expiry = keyspace.expiry();
        String counts = "keys=" + keyspace.size() + ",expires=" + expiry.size();
        long hashes = expiry instanceof FieldExpiry fields ? fields.hashCount() : 0;
        lines.line(
            "db" + i, counts + ",avg_ttl=" + expiry.meanTtlMillis() + ",subexpiry=" + hashes);
      }
    }
  }
}
