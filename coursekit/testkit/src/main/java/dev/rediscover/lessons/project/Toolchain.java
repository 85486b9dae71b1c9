package dev.rediscover.lessons.project;

import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The toolchain of each starter, in the version that students are told to use and that the
/// grading image has.
@NullMarked
public enum Toolchain {
  PYTHON("python3", "Python", "3.12", "https://www.python.org/downloads/"),
  GO("go", "Go", "1.26", "https://go.dev/dl/"),
  RUST("cargo", "Rust", "1.95", "https://rustup.rs/"),
  NODE("node", "Node.js", "22", "https://nodejs.org/");

  public final String program;
  public final String title;
  public final String version;
  private final String download;

  Toolchain(String program, String title, String version, String download) {
    this.program = program;
    this.title = title;
    this.version = version;
    this.download = download;
  }

  /// The toolchain whose program a command starts with.
  public static Optional<Toolchain> of(String program) {
    String name = program.matches("python|py") ? PYTHON.program : program;
    return Stream.of(values()).filter(one -> one.program.equals(name)).findFirst();
  }

  /// What to install, and from where.
  String describe() {
    return title + " " + version + " (" + download + ")";
  }
}
