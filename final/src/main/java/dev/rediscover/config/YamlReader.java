package dev.rediscover.config;

import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/// Reads settings from YAML: `maxmemory: 1gb`, one setting a line; a list's words are joined by blanks.
final class YamlReader {
  private static final String CUT_AT_COMMENT =
      "YAML ignores the text from # on. Put the whole value in quotes or, if this is a comment,"
          + " add a space after #";

  private YamlReader() {}

  /// @throws IllegalArgumentException if a line means nothing: the message is one sentence for the user
  static void read(String file, byte[] bytes, Config config) {
    String text = decode(file, bytes);
    Node root = parse(file, text);
    if (root == null || root.getTag().equals(Tag.NULL)) {
      return;
    }
    if (!(root instanceof MappingNode settings)) {
      throw new IllegalArgumentException(file + ": expected lines like `port: 6379`");
    }
    Set<String> seen = new HashSet<>();
    for (NodeTuple entry : settings.getValue()) {
      int line = entry.getKeyNode().getStartMark().getLine() + 1;
      try {
        String name = YamlValue.text(entry.getKeyNode()).toLowerCase(Locale.ROOT);
        if (!seen.add(name)) {
          throw new IllegalArgumentException("duplicate setting '" + name + "'");
        }
        set(config, name, entry.getValueNode());
        Optional<Integer> cut = cutLine(config, name, entry, new YamlComments(text));
        if (cut.isPresent()) {
          line = cut.get();
          throw new IllegalArgumentException(name + ": " + CUT_AT_COMMENT);
        }
      } catch (IllegalArgumentException wrong) {
        throw new IllegalArgumentException(
            file + ", line " + line + ": " + wrong.getMessage(), wrong);
      }
    }
  }

  private static String decode(String file, byte[] bytes) {
    try {
      ByteBuffer content = ByteBuffer.wrap(ConfigText.withoutBom(bytes));
      return StandardCharsets.UTF_8.newDecoder().decode(content).toString();
    } catch (CharacterCodingException malformed) {
      throw new IllegalArgumentException(file + ": a YAML file must be in UTF-8", malformed);
    }
  }

  private static Node parse(String file, String text) {
    LoaderOptions options = new LoaderOptions();
    options.setMergeOnCompose(true);
    try {
      return new Yaml(new SafeConstructor(options)).compose(new StringReader(text));
    } catch (MarkedYAMLException wrong) {
      int line = wrong.getProblemMark().getLine() + 1;
      throw new IllegalArgumentException(
          file + ", line " + line + ": invalid YAML: " + wrong.getProblem(), wrong);
    } catch (YAMLException unreadable) {
      // Its message may go on for lines: the first says what is wrong.
      String problem = String.valueOf(unreadable.getMessage()).lines().findFirst().orElse("");
      throw new IllegalArgumentException(file + ": invalid YAML: " + problem, unreadable);
    }
  }

  private static void set(Config config, String name, Node value) {
    if (RedisConfReader.isDirective(name)) {
      directives(value).forEach(words -> new RedisConfReader(config).set(name, words));
      return;
    }
    Setting<?> setting = config.find(name);
    if (setting == null) {
      throw new IllegalArgumentException("unknown setting '" + name + "'");
    }
    try {
      YamlValue.assign(setting, value);
    } catch (IllegalArgumentException wrong) {
      throw new IllegalArgumentException(name + ": " + wrong.getMessage(), wrong);
    }
  }

  /// The line on which a comment may have cut off a part of a secret or an ACL rule.
  private static Optional<Integer> cutLine(
      Config config, String name, NodeTuple entry, YamlComments comments) {
    if (name.equals(RedisConfReader.USER)) {
      return comments.cutInUsers(entry);
    }
    Setting<?> setting = config.find(name);
    return setting != null && setting.isSecret() ? comments.cutInSecret(entry) : Optional.empty();
  }

  /// The arguments of a repeatable directive, given as one line, a list of lines or a mapping from
  /// the first argument to the others.
  private static List<List<String>> directives(Node value) {
    if (value instanceof MappingNode mapping) {
      return mapping.getValue().stream().map(YamlReader::words).toList();
    }
    List<Node> lines = value instanceof SequenceNode list ? list.getValue() : List.of(value);
    return lines.stream().map(YamlReader::words).toList();
  }

  private static List<String> words(NodeTuple entry) {
    List<String> rest = words(entry.getValueNode());
    List<String> words = new ArrayList<>(rest.isEmpty() ? List.of("") : rest);
    words.addFirst(YamlValue.text(entry.getKeyNode()));
    return words;
  }

  private static List<String> words(Node line) {
    return RedisConfReader.wordsOfText(YamlValue.text(line));
  }
}
