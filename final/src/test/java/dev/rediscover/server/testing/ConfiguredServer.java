package dev.rediscover.server.testing;

import dev.rediscover.config.Config;
import dev.rediscover.lessons.fixture.Wire;
import dev.rediscover.server.Server;
import dev.rediscover.server.ServerInternals;
import dev.rediscover.server.process.CommandLineFlags;
import dev.rediscover.server.process.Environment;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.stream.Stream;

/// An in-process server that is configured by real command-line arguments, with one client.
public record ConfiguredServer(Server server, Wire client) implements AutoCloseable {
  public static Config parse(Path folder, String... arguments) {
    Config config = new Config();
    config.network.port.set("0");
    config.network.ioThreads.set(IoThreadCount.VALUE);
    config.network.bind.set("127.0.0.1");
    config.snapshots.save.set("");
    config.general.dir.set(folder.toString());
    CommandLineFlags.apply(
        arguments, config, InputStream.nullInputStream(), new PrintWriter(Writer.nullWriter()));
    return config;
  }

  public static ConfiguredServer start(Path folder, String... arguments) throws IOException {
    Server server = ServerInternals.start(parse(folder, arguments), Environment.REAL);
    return new ConfiguredServer(server, Wire.to(server.port()));
  }

  public static String[] concat(String[] first, String... second) {
    return Stream.concat(Stream.of(first), Stream.of(second)).toArray(String[]::new);
  }

  public String ask(String... words) {
    return client.ask(words);
  }

  @Override
  public void close() {
    client.close();
    server.close();
  }
}
