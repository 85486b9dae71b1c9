package dev.rediscover.persistence;

import dev.rediscover.resp.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/// Shows what a log holds, entry by entry, and how far it counts.
///
/// ```
/// ./course lab --reference log-printer first.aof
/// ```
final class LogPrinter {
  private static final int SHOWN = 20;

  private LogPrinter() {}

  /// Prints the first entries, and where the log ends.
  ///
  /// @param arguments the file
  public static void main(String... arguments) throws IOException {
    if (arguments.length < 1 || !Files.isRegularFile(Path.of(arguments[0]))) {
      System.err.println("Usage: ./course lab log-printer FILE, with an existing append-only file");
      System.exit(2);
    }
    Path path = Path.of(arguments[0]).toAbsolutePath();
    String name = path.getFileName().toString();
    try (DataFile file = FileDirectory.of(path.getParent()).open(name)) {
      print(new LogReader(name, file, 0));
      System.out.println(LogScan.run(name, file, 0));
    } catch (DamagedLogException damaged) {
      System.out.println(damaged.getMessage());
    }
  }

  private static void print(LogReader reader) throws IOException {
    System.out.println(" offset  record");
    LogReader.Found found = reader.next();
    for (int i = 0; i < SHOWN && isWhole(found); i++) {
      String text = found == LogReader.Found.NOTE ? reader.note() : command(reader);
      System.out.printf(Locale.ROOT, "%7d  %s%n", reader.entryStart(), text.strip());
      found = reader.next();
    }
    if (isWhole(found)) {
      System.out.println("         ...");
    }
  }

  private static boolean isWhole(LogReader.Found found) {
    return found == LogReader.Found.ENTRY || found == LogReader.Found.NOTE;
  }

  private static String command(LogReader reader) throws IOException {
    Words words = new Words();
    reader.words(words);
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < words.count(); i++) {
      text.append(words.word(i)).append(' ');
    }
    return text.toString();
  }
}
