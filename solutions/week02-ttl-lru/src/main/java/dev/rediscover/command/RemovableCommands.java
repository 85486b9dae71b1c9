package dev.rediscover.command;

import org.jspecify.annotations.NullMarked;

/// A command table from which MODULE UNLOAD can remove commands.
///
/// You may skip this file: no exercise asks for it.
///
/// Thread: engine.
@NullMarked
public interface RemovableCommands {
  /// Removes the command with this lower-case name, if there is one.
  void remove(String name);
}
