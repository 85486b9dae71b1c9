package dev.rediscover.server.management;

import dev.rediscover.ops.CpuTimes;
import dev.rediscover.server.info.InfoLines;
import dev.rediscover.server.info.InfoSection;
import dev.rediscover.server.info.Sampled;

/// INFO cpu: seconds of processors. The main thread is the one that asks: the engine's.
///
/// Thread: engine.
final class CpuSection implements InfoSection {
  private final Sampled<String> text = new Sampled<>(CpuSection::read);

  @Override
  public void write(InfoLines lines) {
    lines.raw(text.get());
  }

  private static String read() {
    CpuTimes process = CpuTimes.ofProcess();
    CpuTimes main = CpuTimes.ofThisThread();
    return new InfoLines()
        .line("used_cpu_sys", seconds(process.system()))
        .line("used_cpu_user", seconds(process.user()))
        .line("used_cpu_sys_children", seconds(process.childrenSystem()))
        .line("used_cpu_user_children", seconds(process.childrenUser()))
        .line("used_cpu_sys_main_thread", seconds(main.system()))
        .line("used_cpu_user_main_thread", seconds(main.user()))
        .toString();
  }

  private static String seconds(long nanos) {
    return InfoLines.fixed(nanos / 1e9, 6);
  }
}
