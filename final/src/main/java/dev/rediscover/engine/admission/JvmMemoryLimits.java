package dev.rediscover.engine.admission;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import org.jspecify.annotations.NullMarked;

/// The limits that the JVM and the operating system put on this process.
///
/// Thread: any.
///
/// @param heapBytes the part of the heap that can hold long-lived objects
/// @param directBytes the limit for direct buffers
/// @param systemBytes the container's memory limit, or the machine's memory outside a container
@NullMarked
public record JvmMemoryLimits(long heapBytes, long directBytes, long systemBytes) {
  /// Classes, compiled code, thread stacks and socket buffers.
  private static final long NATIVE_BYTES = 128L << 20;

  /// Returns the limits of this JVM.
  public static JvmMemoryLimits ofThisJvm() {
    return ThisJvm.LIMITS;
  }

  /// Returns whether this JVM uses the serial collector, which keeps its free space in one piece.
  public static boolean isSerialGc() {
    var vm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    return vm != null && Boolean.parseBoolean(vm.getVMOption("UseSerialGC").getValue());
  }

  /// Returns the value of a HotSpot option, or 0 on another JVM.
  public static long sizeOption(String name) {
    var vm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    return vm == null ? 0 : Long.parseLong(vm.getVMOption(name).getValue());
  }

  /// Returns how much memory the process can fill with data and buffers.
  public long capacityBytes() {
    long besideNative = Math.max(systemBytes / 2, systemBytes - systemBytes / 16 - NATIVE_BYTES);
    return Math.min(heapBytes, besideNative);
  }

  /// Returns how much the direct buffers may take while the heap has this size. Above the
  /// container's limit the kernel would kill the process before an allocation fails.
  public long directCapacityBytes(long committedHeapBytes) {
    long besideHeap = systemBytes - committedHeapBytes - Math.min(NATIVE_BYTES, systemBytes / 8);
    return Math.min(directBytes, Math.max(besideHeap, systemBytes / 16));
  }

  private static final class ThisJvm {
    static final JvmMemoryLimits LIMITS = new JvmMemoryLimits(heap(), direct(), system());

    /// Only the old generation supports a usage threshold. A generational collector with fixed
    /// generations cannot keep data in the young one.
    private static long heap() {
      long largest = 0;
      for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
        if (pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported()) {
          largest = Math.max(largest, pool.getUsage().getMax());
        }
      }
      return largest > 0 ? largest : Runtime.getRuntime().maxMemory();
    }

    private static long direct() {
      long set = sizeOption("MaxDirectMemorySize");
      return set > 0 ? set : Runtime.getRuntime().maxMemory();
    }

    private static long system() {
      long bytes =
          ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
              ? system.getTotalMemorySize()
              : 0;
      return bytes > 0 ? bytes : Long.MAX_VALUE;
    }
  }
}
