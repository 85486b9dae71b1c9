package dev.rediscover.config;

import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/// Converts a YAML node to the value of a setting.
///
/// A scalar is the text that was typed, so `012345` is not an octal number and `on` is not a
/// boolean. YAML's own reading applies only where the setting rejects that text and the meaning is
/// unambiguous, as in `appendonly: true`.
///
/// Thread: any.
@NullMarked
final class YamlValue {
  private static final int NESTING_MAX = 2;
  private static final Set<String> TRUE = Set.of("true", "yes", "on");
  private static final Set<Tag> SCALAR_TAGS =
      Set.of(Tag.STR, Tag.INT, Tag.FLOAT, Tag.BOOL, Tag.NULL, Tag.TIMESTAMP, Tag.MERGE, Tag.YAML);

  private YamlValue() {}

  /// @throws IllegalArgumentException if the setting does not accept the value
  static void assign(Setting<?> setting, Node node) {
    if (setting.isSecret() && !(node instanceof ScalarNode)) {
      throw new IllegalArgumentException("expected a single value; put it in quotes");
    }
    boolean isUnset =
        node.getTag().equals(Tag.NULL) && !setting.isSecret() && setting.defaultText().isEmpty();
    String typed = isUnset ? "" : text(node);
    try {
      setting.set(List.of(typed));
    } catch (IllegalArgumentException rejected) {
      setting.set(List.of(resolved(node).orElseThrow(() -> rejected)));
    }
  }

  /// The text of a scalar, or the items of a list joined by spaces.
  static String text(Node node) {
    return text(node, 0);
  }

  private static String text(Node node, int depth) {
    if (node instanceof SequenceNode list && depth < NESTING_MAX) {
      return list.getValue().stream()
          .map(item -> text(item, depth + 1))
          .collect(Collectors.joining(" "));
    }
    if (!(node instanceof ScalarNode scalar)) {
      throw new IllegalArgumentException("expected a value or a list of values");
    }
    boolean isBareAnchor = scalar.getAnchor() != null && scalar.getValue().isEmpty();
    if (isBareAnchor || !SCALAR_TAGS.contains(scalar.getTag())) {
      throw new IllegalArgumentException("a value that starts with ! or & must be in quotes");
    }
    return scalar.getValue();
  }

  /// Octal and base-60 integers are left out, because `0100` and `1:30` are ambiguous.
  private static Optional<String> resolved(Node node) {
    if (!(node instanceof ScalarNode scalar)) {
      return Optional.empty();
    }
    String text = scalar.getValue().toLowerCase(Locale.ROOT).replace("_", "");
    Tag tag = scalar.getTag();
    if (tag.equals(Tag.BOOL)) {
      return Optional.of(TRUE.contains(text) ? "yes" : "no");
    } else if (tag.equals(Tag.NULL)) {
      return Optional.of("");
    } else if (tag.equals(Tag.INT) && text.matches("[-+]?[1-9][0-9]*")) {
      return Optional.of(new BigInteger(text).toString());
    } else if (tag.equals(Tag.INT) && text.matches("0x[0-9a-f]+")) {
      return Optional.of(new BigInteger(text.substring(2), 16).toString());
    }
    return Optional.empty();
  }
}
