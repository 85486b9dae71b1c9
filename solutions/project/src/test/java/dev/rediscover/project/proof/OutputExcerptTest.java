package dev.rediscover.project.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rediscover.project.harness.OutputExcerpt;
import org.junit.jupiter.api.Test;

/// The failure screen keeps the message of the last stack trace, in the format of each runtime.
class OutputExcerptTest {
  private static final String CHATTER = "accepted a client\n".repeat(30) + "last line";

  private static String excerpt(String output) {
    String excerpt = OutputExcerpt.of(output + CHATTER, 10);
    assertThat(excerpt).endsWith("last line").containsPattern("… \\d+ lines");
    assertThat(excerpt.lines().count()).isLessThanOrEqualTo(14);
    return excerpt;
  }

  @Test
  void java_keepsTheLastMessageItsOwnFramesAndTheRootCause() {
    String trace =
        """
        java.io.IOException: earlier
        \tat Old.run(Old.java:1)
        Exception in thread "main" java.lang.IllegalStateException: cannot load
        %s\tat Server.load(Server.java:7)
        %sCaused by: java.io.UncheckedIOException: wrapper
        \tat Log.open(Log.java:3)
        \t... 20 more
        Caused by: java.io.EOFException: torn
        \tat Log.read(Log.java:9)
        \t... 21 more
        """;
    String library = "\tat java.base/java.util.List.get(List.java:1)\n".repeat(5);
    String own = "\tat Server.main(Server.java:2)\n".repeat(20);
    assertThat(excerpt(trace.replaceFirst("%s", library).replace("%s", own)))
        .startsWith("Exception in thread \"main\" java.lang.IllegalStateException: cannot load")
        .containsSubsequence("Server.java:7", "EOFException: torn", "Log.java:9")
        .doesNotContain("earlier", "java.base", "wrapper");
  }

  @Test
  void node_keepsTheFirstLineOfALongMessage() {
    String trace =
        """
        Error: Cannot find module 'resp'
        Require stack:
        - /app/main.js
            at Module._load (node:internal/modules/cjs/loader:922:27)
            at Object.<anonymous> (/app/main.js:1:1) {
          code: 'MODULE_NOT_FOUND'
        }
        """;
    assertThat(excerpt(trace)).startsWith("Error: Cannot find module").contains("main.js:1:1");
  }

  @Test
  void go_keepsThePanicAndItsLocation() {
    String trace =
        """
        panic: runtime error: invalid memory address or nil pointer dereference
        [signal SIGSEGV: segmentation violation code=0x1 addr=0x0 pc=0x4d1]

        goroutine 6 [running]:
        main.serve(0x0)
        \t/app/main.go:31 +0x1d
        created by main.main
        """;
    assertThat(excerpt(trace)).startsWith("panic: runtime error").contains("main.go:31");
  }

  @Test
  void rust_keepsThePanicAndNotAFrameOfItsBacktrace() {
    String trace =
        """
        thread 'main' panicked at src/main.rs:4:5:
        index out of bounds
        stack backtrace:
           0: rust_begin_unwind
                     at /rustc/library/std/src/panicking.rs:645:5
           1: server::main
                     at ./src/main.rs:4:5
        """;
    assertThat(excerpt(trace)).startsWith("thread 'main' panicked").contains("out of bounds");
  }

  @Test
  void python_keepsTheInnermostFrameAndTheMessage() {
    String trace =
        """
        Traceback (most recent call last):
          File "/app/main.py", line 9, in serve
            reply(data[key])
          File "/app/main.py", line 3, in reply
            return table[name]
                   ~~~~~^^^^^^
        KeyError: 'ECHO'
        """;
    assertThat(excerpt(trace)).containsSubsequence("line 3, in reply", "KeyError: 'ECHO'");
  }

  @Test
  void outputWithoutATrace_isItsLastLinesWithoutColors() {
    String colored = "\33[1;31mERROR\33[0m \33]8;;file:///a\33\\link\33]8;;\7\33(B\33[m\7";
    assertThat(OutputExcerpt.of("one\ntwo\n" + colored, 2)).isEqualTo("two\nERROR link?");
    assertThat(OutputExcerpt.of("", 2)).isEmpty();
  }
}
