// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The resources that one or several processes have used since their start.
 *
 * @param cpuNanos CPU time of all threads, including native threads
 * @param allocatedBytes bytes that the Java threads have allocated on the heap; of an ended thread,
 *     those up to the last measurement that saw it
 * @param barriers number of times that the servers waited for their disks
 */
public record Usage(long cpuNanos, long allocatedBytes, long barriers) {
  static final Usage NOTHING = new Usage(0, 0, 0);

  /** The bytes of each thread id. Ended threads stay, or a difference would subtract their past. */
  private static final Map<Long, Long> ALLOCATED = new ConcurrentHashMap<>();

  /** Returns the usage of this process, whose servers have waited this often for their disks. */
  public static Usage ofThisProcess(long barriers) {
    OperatingSystemMXBean system =
        (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long[] ids = threads.getAllThreadIds();
    long[] bytes = threads.getThreadAllocatedBytes(ids);
    for (int i = 0; i < ids.length; i++) {
      ALLOCATED.merge(ids[i], Math.max(0, bytes[i]), Math::max); // -1 if it has just ended
    }
    long allocated = ALLOCATED.values().stream().mapToLong(Long::longValue).sum();
    return new Usage(system.getProcessCpuTime(), allocated, barriers);
  }

  Usage plus(Usage other) {
    return new Usage(
        cpuNanos + other.cpuNanos,
        allocatedBytes + other.allocatedBytes,
        barriers + other.barriers);
  }

  Usage minus(Usage earlier) {
    return new Usage(
        cpuNanos - earlier.cpuNanos,
        allocatedBytes - earlier.allocatedBytes,
        barriers - earlier.barriers);
  }

  /** Returns one line of text that {@link #parse} reads in another process. */
  String toLine() {
    return cpuNanos + " " + allocatedBytes + " " + barriers;
  }

  static Usage parse(String line) {
    String[] words = line.split(" ", -1);
    return new Usage(Long.parseLong(words[0]), Long.parseLong(words[1]), Long.parseLong(words[2]));
  }
}
