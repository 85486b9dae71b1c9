package dev.rediscover.acceptance.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The working tree in which the tests were started.
public final class Checkout {
  private static final String CODE_BLOCK = "(?ms)^```\\w*\\n(.*?)^```$";

  private Checkout() {}

  public static Path root() {
    return Path.of("").toAbsolutePath().getParent();
  }

  /// A new clone of the last commit, in a scratch directory.
  public static Path freshClone() {
    Path clone = Scratch.directory("clone");
    ExternalCommand.of("git", "clone", "--quiet", "--depth=1", root().toUri(), clone).succeed();
    return clone;
  }

  /// The one code block of a page, such as `docs/install.md`, that contains the text.
  public static String codeBlock(String page, String text) {
    List<String> blocks =
        Matches.of(CODE_BLOCK, read(root().resolve(page))).stream()
            .filter(block -> block.contains(text))
            .toList();
    if (blocks.size() != 1) {
      throw new AssertionError(page + " has " + blocks.size() + " code blocks with: " + text);
    }
    return blocks.getFirst();
  }

  static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
