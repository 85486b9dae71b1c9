package dev.rediscover.acceptance.checkpoints;

import dev.rediscover.acceptance.support.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Turns instructions such as "start the server again" into the steps of a [Transcript].
final class ProseSteps {
  private static final String FILE = "acceptance/src/test/resources/prose-steps.txt";
  private static final String FENCE = "```";
  private static final Pattern ENTRY = Pattern.compile("(?m)^## (\\S+) (.+)\n((?:.+\n)*)");

  private ProseSteps() {}

  /// Replaces each phrase that the file quotes from the page.
  static String spellOut(String path, String page) throws IOException {
    String text = page;
    Matcher entry = ENTRY.matcher(Files.readString(Checkout.root().resolve(FILE)));
    while (entry.find()) {
      if (path.matches(".*/" + Pattern.quote(entry.group(1)) + "[-.].*")) {
        String phrase = entry.group(2).replace("\\n", "\n");
        int start = text.indexOf(phrase);
        if (start < 0) {
          throw new AssertionError(FILE + " quotes a phrase that " + path + " lacks: " + phrase);
        }
        String before = text.substring(0, start);
        boolean isInBlock = before.split(FENCE, -1).length % 2 == 0;
        String steps = entry.group(3).strip();
        text =
            before
                + (isInBlock ? steps : String.join("\n", "", FENCE, steps, FENCE, ""))
                + text.substring(start + phrase.length());
      }
    }
    return text;
  }
}
