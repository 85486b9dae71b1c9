package dev.rediscover.grader.course;

import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// A release of the course. A class stays on the minor release that it began on.
///
/// @param version such as `2.0.1`
@NullMarked
public record Release(String version) {
  /// The release of a handout or report folder that records none.
  public static final Release UNRECORDED = new Release("1.8.0");

  private static final Pattern IN_POM = Pattern.compile("<version>([^<]+)</version>");

  /// The release of the clone in `root`.
  public static Release at(Path root) {
    Path pom = root.resolve("pom.xml");
    Matcher version = IN_POM.matcher(Texts.read(pom));
    if (!version.find()) {
      throw new IllegalArgumentException(pom + " has no version");
    }
    return new Release(version.group(1));
  }

  /// Whether the two differ at most in the patch number.
  public boolean hasSameMinor(Release other) {
    return minor().equals(other.minor());
  }

  /// The commit or tag to check out for a class of this release.
  public String revision() {
    return equals(UNRECORDED) ? "46a29646f" : "v" + version;
  }

  private String minor() {
    return version.replaceFirst("^(\\d+\\.\\d+).*", "$1");
  }
}
