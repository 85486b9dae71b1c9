package dev.rediscover.acl;

import dev.rediscover.bytes.Slice;
import dev.rediscover.resp.RespError;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Reads a file of users, `aclfile`: a line for each, `user alice on >secret ~shop:* +@read`.
///
/// It's all or nothing: what is wrong in any line is told, and nobody is changed.
///
/// Thread: engine.
final class UserFile {
  private final String name;
  private final UserRules rules;
  private final Map<Slice, User> users = new TreeMap<>();
  private final StringBuilder mistakes = new StringBuilder();

  /// @param name of the file, for messages
  UserFile(String name, UserRules rules) {
    this.name = name;
    this.rules = rules;
  }

  /// @throws RespError if a line means nothing
  List<User> read(String text) {
    String[] lines = text.split("\r\n|\r|\n", -1);
    for (int i = 0; i < lines.length; i++) {
      String line = lines[i].strip();
      if (!line.isEmpty() && !line.startsWith("#")) {
        read(line.split(" ", -1), name + ":" + (i + 1));
      }
    }
    if (!mistakes.isEmpty()) {
      throw new RespError(
          "ERR "
              + mistakes
              + "WARNING: ACL errors detected, no change to the previously active ACL rules was"
              + " performed");
    }
    return List.copyOf(users.values());
  }

  private void read(String[] words, String place) {
    if (!words[0].equals("user") || words.length < 2) {
      tell(place + " should start with user keyword followed by the username. ");
    } else if (SelectorRules.hasBlanks(words[1])) {
      tell("'" + place + ": username '" + words[1] + "' contains invalid characters. ");
    } else {
      User user = rules.newUser(words[1]);
      if (users.putIfAbsent(Slice.of(words[1]), user) == null) {
        apply(user, List.of(words).subList(2, words.length), place);
      } else {
        int line = Integer.parseInt(place.substring(place.lastIndexOf(':') + 1));
        tell("WARNING: Duplicate user '" + words[1] + "' found on line " + line + ". ");
      }
    }
  }

  private void apply(User user, List<String> words, String place) {
    List<String> all = new ArrayList<>();
    try {
      all = UserRules.joinSelectors(words);
    } catch (IllegalArgumentException notClosed) {
      tell(place + ": Unmatched parenthesis in selector definition.");
    }
    boolean isToldOf = false;
    for (String word : all) {
      String rule = word.strip();
      try {
        rules.apply(user, rule);
      } catch (RuleException wrong) {
        // A rule may have a password in it; the name of a command is no secret.
        if (wrong.isOfUnknownCommand()) {
          tell(
              place + ": Error in applying operation '" + rule + "': " + wrong.getMessage() + ". ");
        } else if (!isToldOf) {
          tell(place + ": " + wrong.getMessage() + ". ");
          isToldOf = true;
        }
      }
    }
  }

  private void tell(String mistake) {
    mistakes.append(mistake);
  }
}
