package dev.rediscover.config;

import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/// Finds YAML comments that may have been meant as part of a secret or an ACL rule. A `#` that is
/// followed by a space always starts an ordinary comment.
///
/// Thread: any.
@NullMarked
record YamlComments(String text) {
  /// The next comment, if only punctuation precedes it.
  private static final Pattern NEXT_COMMENT = Pattern.compile("\\G[\\s,:\\[\\]{}-]*+(#.*)");

  private static final String ACL_RULE =
      "\\(?([-+][@\\w]|[~%&><!]\\S)\\S*|on|off|nopass|nocommands|clearselectors"
          + "|all(keys|channels|commands)|reset(pass|keys|channels)?|(skip-)?sanitize-payload";

  /// A password hash, or another word in its place that only ACL rules follow.
  private static final Pattern ACL_RULES =
      Pattern.compile("#\\p{XDigit}{32}.*|(#\\w+\\s+)+((" + ACL_RULE + ")(\\s+|$))+(#.*)?");

  private static final Pattern SECRET = Pattern.compile("#\\S.*");

  /// The line of `#word` in the place of a secret, which would leave the server without one.
  Optional<Integer> cutInSecret(NodeTuple setting) {
    return setting.getValueNode() instanceof ScalarNode value
            && value.isPlain()
            && value.getValue().isEmpty()
        ? firstLine(after(value).limit(1), SECRET, setting)
        : Optional.empty();
  }

  /// The line of the first comment among the users that reads as ACL rules. Call this only for a
  /// value that is known not to contain itself.
  Optional<Integer> cutInUsers(NodeTuple setting) {
    return firstLine(scalars(setting.getValueNode()).flatMap(this::after), ACL_RULES, setting);
  }

  /// A comment that is not indented under the setting cannot be a part of its value.
  private Optional<Integer> firstLine(
      Stream<MatchResult> comments, Pattern suspicious, NodeTuple setting) {
    int indent = setting.getKeyNode().getStartMark().getColumn();
    return comments
        .filter(comment -> suspicious.matcher(comment.group(1)).matches())
        .map(comment -> text.substring(0, comment.start(1) + 1).lines().toList())
        .filter(lines -> lines.getLast().length() > indent + 1)
        .map(lines -> lines.size())
        .findFirst();
  }

  /// The comments between this scalar and the next.
  private Stream<MatchResult> after(Node scalar) {
    int end = text.offsetByCodePoints(0, scalar.getEndMark().getIndex());
    return NEXT_COMMENT.matcher(text).region(end, text.length()).results();
  }

  private static Stream<Node> scalars(Node node) {
    return switch (node) {
      case SequenceNode list -> list.getValue().stream().flatMap(YamlComments::scalars);
      case MappingNode mapping ->
          mapping.getValue().stream()
              .flatMap(entry -> Stream.of(entry.getKeyNode(), entry.getValueNode()))
              .flatMap(YamlComments::scalars);
      default -> Stream.of(node);
    };
  }
}
