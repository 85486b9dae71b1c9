package dev.rediscover.tools.serve;

import dev.rediscover.lessons.project.ServerError;
import java.io.IOException;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.reflect.AccessFlag;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Finds a member of the starter that the learner has renamed, retyped or removed although
/// precompiled code uses it. The JVM would notice only at its first use.
@NullMarked
final class MissingMembers {
  private MissingMembers() {}

  /// @param mine the learner's classes, with the reference's methods in place
  /// @param reference the same weeks of the reference
  static void check(ClassSet mine, ClassSet reference, ReferenceServer server) throws IOException {
    var missing = new HashMap<MemberId, AccessFlags>();
    for (ClassModel type : mine.all()) {
      reference.type(type.thisClass().asInternalName()).ifPresent(t -> missing.putAll(members(t)));
      members(type).keySet().forEach(missing::remove);
    }
    var users = new ClassSet();
    var roots = new HashSet<String>();
    missing.keySet().forEach(member -> roots.add(member.owner()));
    if (missing.values().stream().anyMatch(MissingMembers::isVisible)) {
      users.addAll(ClassSet.read(server.jar()));
      // ServerRun turns this class off.
      users.remove("dev/rediscover/store/PagedDict");
      users.all().forEach(type -> roots.add(type.thisClass().asInternalName()));
      users.addAll(server.weeks("week"));
    }
    users.addAll(mine);
    users.retain(UsedClasses.from(roots, users, List.of()));
    Optional<MemberId> needed =
        users
            .constants(MemberRefEntry.class)
            .map(MemberId::of)
            .filter(missing::containsKey)
            .findFirst();
    if (needed.isPresent()) {
      throw new ServerError(
          "The server or the reference of an unfinished exercise uses "
              + needed.get().title()
              + ".\n"
              + "Your code no longer declares it. Restore its name and type from the starter.");
    }
  }

  private static boolean isVisible(AccessFlags flags) {
    return !flags.has(AccessFlag.PRIVATE) && !flags.has(AccessFlag.SYNTHETIC);
  }

  private static Map<MemberId, AccessFlags> members(ClassModel type) {
    var members = new HashMap<MemberId, AccessFlags>();
    type.methods().forEach(method -> members.put(MemberId.of(method), method.flags()));
    String owner = type.thisClass().asInternalName();
    for (var field : type.fields()) {
      String name = field.fieldName().stringValue();
      members.put(new MemberId(owner, name, field.fieldType().stringValue()), field.flags());
    }
    return members;
  }
}
