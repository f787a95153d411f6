// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Reads counters from {@code /proc}. */
final class Proc {
  private static final Path ROOT = Path.of("/proc");
  private static final long TICK_MILLIS = 10;
  private static final long KERNEL_THREAD = 0x0020_0000;

  private Proc() {}

  /** Returns the CPU time that the hypervisor has given to other machines. */
  static long stolenMillis() throws IOException {
    return TICK_MILLIS * Long.parseLong(read(ROOT.resolve("stat")).split("\\s+", 10)[8]);
  }

  static long cpuMillis(List<Long> pids) {
    return pids.stream().mapToLong(Proc::cpuMillis).sum();
  }

  /** Returns the CPU time of a process and of its ended children, or 0 if it has ended itself. */
  static long cpuMillis(long pid) {
    try {
      return parseCpuMillis(read(ROOT.resolve(pid + "/stat")));
    } catch (IOException ended) {
      return 0;
    }
  }

  /**
   * Returns the sum of utime, stime, cutime and cstime. A kernel thread has 0, because it works for
   * the candidate that writes to the disk.
   */
  static long parseCpuMillis(String stat) {
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    boolean isKernel = (Long.parseLong(fields[6]) & KERNEL_THREAD) != 0;
    return isKernel
        ? 0
        : TICK_MILLIS * Arrays.stream(fields, 11, 15).mapToLong(Long::parseLong).sum();
  }

  static long writtenBytes(List<Long> pids) throws IOException {
    long bytes = 0;
    for (long pid : pids) {
      Path io = ROOT.resolve(pid + "/io");
      bytes += Files.exists(io) ? Long.parseLong(value(io, "write_bytes")) : 0;
    }
    return bytes;
  }

  /** Returns the bytes that the threads have written whose names match, cut to 15 characters. */
  static long writtenBytes(long pid, String names) throws IOException {
    long bytes = 0;
    try (DirectoryStream<Path> threads = Files.newDirectoryStream(ROOT.resolve(pid + "/task"))) {
      for (Path thread : threads) {
        try {
          if (read(thread.resolve("comm")).strip().matches(names)) {
            bytes += Long.parseLong(value(thread.resolve("io"), "write_bytes"));
          }
        } catch (IOException _) {
          // The thread has ended.
        }
      }
    }
    return bytes;
  }

  /** Returns the greatest resident memory that a process has had since its start. */
  static double peakMebibytes(long pid) throws IOException {
    return Long.parseLong(value(ROOT.resolve(pid + "/status"), "VmHWM").replace(" kB", ""))
        / 1024.0;
  }

  /** Returns the growth of all counters. A counter that is gone does not count. */
  static <K> long growth(Map<K, Long> before, Map<K, Long> after) {
    return after.entrySet().stream()
        .mapToLong(entry -> Math.max(0, entry.getValue() - before.getOrDefault(entry.getKey(), 0L)))
        .sum();
  }

  /** Returns the text behind the colon in the first line with this key, or "unknown". */
  static String value(Path file, String key) throws IOException {
    return read(file)
        .lines()
        .filter(line -> line.startsWith(key))
        .map(line -> line.substring(line.indexOf(':') + 1).strip())
        .findFirst()
        .orElse("unknown");
  }

  private static String read(Path file) throws IOException {
    return Files.readString(file, StandardCharsets.ISO_8859_1);
  }
}
