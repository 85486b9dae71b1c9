package dev.rediscover.acceptance.maven;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.acceptance.support.Checkout;
import dev.rediscover.acceptance.support.ExternalCommand;
import dev.rediscover.acceptance.support.TestFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A JDK that is newer than Lincheck's ASM gives no verdict. ASM 9.7.1 reads up to JDK 24, so with
/// it every supported JDK is too new.
final class UnreadableJdkTest {
  private static final String[] ADVICE = {
    "Lincheck cannot read the classes of JDK", "Install JDK 25 and set JAVA_HOME"
  };

  private final Path clone = Checkout.freshClone();

  @Test
  void theDoctorAndTheBoardSayToUseJdk25() throws IOException {
    TestFiles.edit(
        clone.resolve("pom.xml"), pom -> pom.replaceFirst("(?<=<asm.version>)[^<]+", "9.7.1"));
    assertThat(failure("./course doctor")).contains("XX  JDK").contains(ADVICE);

    String reference = clone.resolve("solutions/week01-cache/src/main/java").toString();
    ExternalCommand.shell("for file in dev/rediscover/store/*; do cp \"$0/$file\" $file; done")
        .with(reference)
        .in(clone.resolve("week01-cache/src/main/java"))
        .succeed();
    for (String test : List.of("./course test 1.5", "mvn test -pl week01-cache -Dexercise=1.6")) {
      assertThat(failure(test))
          .contains("not judged")
          .contains(ADVICE)
          .doesNotContain("wrong", "timed out", "\tat ", "edit  ");
    }
  }

  private String failure(String line) {
    return ExternalCommand.shell(line).in(clone).env("LC_ALL", "C.UTF-8").fail();
  }
}
