package dev.rediscover.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// A start that finds a million keys on the disk, as a snapshot or as a log of what wrote them.
record StartTrial(Lab lab, Contestant contestant, Path folder) implements Trial {
  private static final int BATCH = 1000;

  static final Kind SNAPSHOT =
      new Kind(
          "loading a snapshot",
          quantities("loading the snapshot"),
          (lab, contestant) -> {
            Path folder = lab.newFolder();
            try (Server server = lab.start(contestant, folder);
                Connection connection = server.connect()) {
              connection.load(lab.options().keys(), BATCH);
              connection.call("SAVE");
            }
            return new StartTrial(lab, contestant, folder);
          });

  static final Kind LOG =
      new Kind(
          "replaying a log",
          quantities("replaying as many SETs from the log"),
          (lab, contestant) -> {
            Path folder = lab.newFolder();
            try (Server server = LogSettings.start(lab, contestant, "everysec", folder);
                Connection connection = server.connect()) {
              connection.load(lab.options().keys(), BATCH);
            }
            return new StartTrial(lab, LogSettings.of(contestant, "everysec"), folder);
          });

  private static List<Quantity> quantities(String what) {
    return List.of(
        new Quantity(what + ", ms", 0, Goal.ratioAtMost(0.7)),
        new Quantity("the same, from the start of the process, ms", 0),
        new Quantity("the same: CPU, ms", 0));
  }

  @Override
  public double[] run() throws IOException, InterruptedException {
    double empty;
    try (Server server = lab.start(contestant, lab.newFolder())) {
      empty = server.firstReplyMillis();
    }
    try (Server server = lab.start(contestant, folder)) {
      requireAll(server);
      double all = server.firstReplyMillis();
      return new double[] {all - empty, all, server.firstReplyCpuMillis()};
    }
  }

  private void requireAll(Server server) throws IOException {
    try (Connection connection = server.connect()) {
      Object size = connection.call("DBSIZE");
      if (!size.equals((long) lab.options().keys())) {
        throw new CannotCompare("It has loaded " + size + " keys.");
      }
    }
  }

  @Override
  public void close() {}
}
