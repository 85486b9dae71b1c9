package dev.rediscover.lessons.desk;

/// The updater's entry point. An older clone runs this file from source to finish its update, so it
/// must keep its path and compile with the JDK alone.
public final class Update {
  private Update() {}

  public static void main(String[] arguments) {
    dev.rediscover.tools.update.Update.main(arguments);
  }
}
