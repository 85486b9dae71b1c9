package dev.rediscover.persistence;

import static dev.rediscover.persistence.LoggedNode.FILE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rediscover.bytes.Slice;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/// Grows an AOF by one command at a time, and prints its valid prefix after each.
final class AofScanLab {
  private AofScanLab() {}

  /// Takes no arguments.
  public static void main(String... arguments) throws IOException {
    var content = new StringBuilder();
    System.out.println("last command  file length  valid prefix");
    for (String command : List.of("SET a 1", "MULTI", "SET b 2", "EXEC")) {
      Slice entry = LoggedNode.entry(command);
      content.append(new String(entry.array(), entry.offset(), entry.length(), ISO_8859_1));
      var file = new MemoryFile(content.toString());
      var integrity = new AofIntegrity(FILE, file, 0, false);
      var recovery = new CrashRecovery(new LogReader(FILE, file, 0), integrity);
      recovery.scan();
      System.out.printf(Locale.ROOT, "%-12s %12d %13d%n", command, file.size(), recovery.validEnd);
    }
  }
}
