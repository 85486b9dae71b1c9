package dev.rediscover.server.clients;

import dev.rediscover.command.CommandTable;
import dev.rediscover.config.Config;
import dev.rediscover.connection.Client;
import dev.rediscover.connection.gate.PermissionGate;
import dev.rediscover.server.core.AccessControl;
import dev.rediscover.server.core.ServerCore;
import dev.rediscover.server.core.Subsystem;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Authentication and authorization: AUTH, HELLO, RESET and ACL.
///
/// Thread: engine.
///
/// @param reset discards a client's state, for RESET
/// @param isReplica the role that HELLO reports
@NullMarked
public record AclSubsystem(
    Config config,
    AccessControl access,
    PermissionGate permissions,
    Consumer<Client> reset,
    BooleanSupplier isReplica)
    implements Subsystem {
  public AclSubsystem(ServerCore core, Consumer<Client> reset, BooleanSupplier isReplica) {
    this(core.context().config(), core.access(), core.gates().permissions(), reset, isReplica);
  }

  @Override
  public void addCommands(CommandTable table) {
    boolean isCluster = config.cluster.clusterEnabled.get();
    new LoginCommands(
            table, access.users(), access.logins(), permissions, reset, isCluster, isReplica)
        .addRows();
    new AclCommands(table, access).addRows();
  }

  @Override
  public void open() throws IOException {
    FirstUsers.load(config, access.users(), access.file());
  }
}
