package dev.rediscover.tools.workspace;

/// Something that a learner can put right: the message is all that is shown.
public final class DeskError extends RuntimeException {
  private static final long serialVersionUID = 1;

  public DeskError(String message) {
    super(message);
  }

  /// Runs a program of the desk; an error of this kind ends it with code 1 and its message.
  public static void tell(Runnable program) {
    try {
      program.run();
    } catch (DeskError e) {
      System.out.println(e.getMessage());
      System.out.flush();
      System.exit(1);
    }
  }
}
