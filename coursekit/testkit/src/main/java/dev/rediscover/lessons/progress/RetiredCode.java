package dev.rediscover.lessons.progress;

import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/// The released name of its superclass.
@NullMarked
public final class RetiredCode extends dev.rediscover.lessons.retired.RetiredCode {
  public RetiredCode(Path module, UnaryOperator<String> source) {
    super(module, source);
  }

  private RetiredCode(Path module) {
    super(module);
  }

  public static RetiredCode of(Path module) {
    return new RetiredCode(module);
  }
}
