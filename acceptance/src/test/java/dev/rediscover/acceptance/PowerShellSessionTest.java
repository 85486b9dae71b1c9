package dev.rediscover.acceptance;

import dev.rediscover.acceptance.support.Checkout;
import dev.rediscover.acceptance.support.ExternalCommand;
import dev.rediscover.acceptance.support.Prerequisites;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;

/// The [FirstSession] in PowerShell, on any operating system.
final class PowerShellSessionTest {
  private final Path powerShell =
      Prerequisites.program(OS.WINDOWS.isCurrentOs() ? "pwsh.exe" : "pwsh");

  @Test
  void everyCommandWorksInPowerShell() throws IOException {
    Path clone = Checkout.freshClone();
    FirstSession.provideServer(clone);
    new FirstSession(clone, this::type).follow();
  }

  private ExternalCommand type(String line) {
    // Windows would drop double quotes from the argument.
    return ExternalCommand.of(powerShell, "-NoProfile", "-Command", line.replace('"', '\''))
        .env("POWERSHELL_TELEMETRY_OPTOUT", "1")
        .env("POWERSHELL_UPDATECHECK", "Off");
  }
}
