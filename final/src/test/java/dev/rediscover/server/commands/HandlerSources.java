package dev.rediscover.server.commands;

import dev.rediscover.command.Call;
import dev.rediscover.command.CommandTable;
import dev.rediscover.command.Handler;
import dev.rediscover.resp.RespWriter;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Finds the source file of a command's handler in a server's command table.
///
/// Thread: the test's.
final class HandlerSources {
  private HandlerSources() {}

  /// The path from the repository's root.
  ///
  /// @param name a subcommand's has the form `config|get`
  static String of(CommandTable table, String name) {
    Class<?> owner = owner(table.find(name).handler()).getNestHost();
    boolean isWeek2 = owner.getPackage().equals(Handler.class.getPackage());
    return (isWeek2 ? "solutions/week02-ttl-lru" : "final")
        + "/src/main/java/"
        + owner.getName().replace('.', '/')
        + ".java";
  }

  /// A wrapper, such as a size limit, stands for the handler that it holds. A method reference
  /// stands for its receiver, if that handles commands.
  private static Class<?> owner(Handler handler) {
    List<Object> held = fieldValues(handler);
    for (Object value : held) {
      if (value instanceof Handler inner) {
        return owner(inner);
      }
    }
    boolean isReference = held.size() == 1 && handlesCommands(held.getFirst());
    return isReference ? held.getFirst().getClass() : handler.getClass();
  }

  private static boolean handlesCommands(Object receiver) {
    Class<?>[] parameters = {Call.class, RespWriter.class};
    return receiver != null
        && Arrays.stream(receiver.getClass().getDeclaredMethods())
            .anyMatch(method -> Arrays.equals(method.getParameterTypes(), parameters));
  }

  /// A lambda's fields are the values that it has captured.
  private static List<Object> fieldValues(Handler handler) {
    List<Object> values = new ArrayList<>();
    for (Field field : handler.getClass().getDeclaredFields()) {
      if (!Modifier.isStatic(field.getModifiers())) {
        field.setAccessible(true);
        try {
          values.add(field.get(handler));
        } catch (IllegalAccessException e) {
          throw new LinkageError(e.getMessage(), e);
        }
      }
    }
    return values;
  }
}
