// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.engine;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import java.io.Serializable;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The resources that one or several processes have used since their start.
 *
 * @param cpuNanos CPU time of all threads, including native threads
 * @param allocatedBytes bytes that the Java threads have allocated on the heap; of an ended thread,
 *     those up to the last measurement that saw it
 * @param compilerMillis time for which the JIT compiler has worked
 */
public record Usage(long cpuNanos, long allocatedBytes, long compilerMillis)
    implements Serializable {
  public static final Usage NOTHING = new Usage(0, 0, 0);

  /** The bytes of each thread id. Ended threads stay, or a difference would subtract their past. */
  private static final Map<Long, Long> ALLOCATED = new ConcurrentHashMap<>();

  public static Usage ofThisProcess() {
    OperatingSystemMXBean system =
        (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long[] ids = threads.getAllThreadIds();
    long[] bytes = threads.getThreadAllocatedBytes(ids);
    for (int i = 0; i < ids.length; i++) {
      ALLOCATED.merge(ids[i], Math.max(0, bytes[i]), Math::max); // -1 if it has just ended
    }
    long allocated = ALLOCATED.values().stream().mapToLong(Long::longValue).sum();
    long compiled = ManagementFactory.getCompilationMXBean().getTotalCompilationTime();
    return new Usage(system.getProcessCpuTime(), allocated, compiled);
  }

  public Usage plus(Usage other) {
    return new Usage(
        cpuNanos + other.cpuNanos,
        allocatedBytes + other.allocatedBytes,
        compilerMillis + other.compilerMillis);
  }

  public Usage minus(Usage earlier) {
    return plus(new Usage(-earlier.cpuNanos, -earlier.allocatedBytes, -earlier.compilerMillis));
  }
}
