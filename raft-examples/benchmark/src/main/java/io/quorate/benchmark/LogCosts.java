// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark;

import io.quorate.log.SegmentLog;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * A benchmark that counts the bytes of a segment log on Linux. Random groups write commands of 100
 * bytes with their hard states, 50 in a batch, and compact at the default limits of snapshots.
 *
 * <pre>
 *   java -Xmx256m -XX:+UseSerialGC -XX:MarkSweepDeadRatio=0 -XX:SoftRefLRUPolicyMSPerMB=0 \
 *       -cp 'JARS/*' LogCosts.java DIRECTORY GROUPS COMMANDS [GROUPS_TO_READ]
 * </pre>
 *
 * <p>Without these options, the collector leaves garbage and the caches of the compiler, which
 * count as heap of the log. {@code -DmemoryBytes=N} replaces the default of a server. The first
 * snapshots come within a quarter of their interval. {@code -Dsnapshots=phased} spreads them over a
 * whole one, as an adaptive policy does, and with {@code -Dsnapshots=none} no group compacts.
 *
 * <p><i>Live bytes</i> are the records of the entries that the log must hold, as they were first
 * written. While the groups write, all threads count, and only the cleaner reads. The later reads
 * count only the calling thread, which leaves out the verifier. The program creates a new directory
 * in the given one, and deletes it at the end.
 *
 * <p>The heap is sampled between the writes. The figure for the <i>index</i> is the whole heap of
 * the log except for the entries that the cleaner has read for its next copy.
 */
public final class LogCosts {
  private static final int COMMANDS_IN_BATCH = 50;
  private static final int SAMPLES = 40;
  private static final Bytes PAYLOAD = Bytes.wrap(new byte[100]);
  private static final long MEMORY_BYTES =
      Long.getLong("memoryBytes", Runtime.getRuntime().maxMemory() / 3);
  private static final String SNAPSHOTS = System.getProperty("snapshots", "together");

  /** The bytes of all live objects, and those of the log entries among them. */
  private record Heap(long bytes, long entryBytes) {}

  private final Path directory;
  private final long[] last;
  private final long[] base;
  private final long[] recordBytes;
  private final SplittableRandom random = new SplittableRandom(1);
  private long maxHeap;
  private long maxIndex;
  private long maxState;
  private long maxFiles;
  private long cleanerBytes;

  /** Number of bytes that the measurements themselves have read. */
  private long measuringBytes;

  /** Largest share that the files have taken of ten times the live bytes and 700 MiB. */
  private double maxShare;

  private LogCosts(Path directory, int groups) {
    this.directory = directory;
    last = new long[groups];
    base = new long[groups];
    recordBytes = new long[groups];
  }

  /** Runs the benchmark, and prints one line. */
  public static void main(String[] arguments) throws IOException {
    int groups = Integer.parseInt(arguments[1]);
    int toRead = arguments.length > 3 ? Integer.parseInt(arguments[3]) : groups;
    LogCosts costs = new LogCosts(Files.createTempDirectory(Path.of(arguments[0]), "log"), groups);
    try {
      costs.run(Long.parseLong(arguments[2]), Math.min(groups, toRead));
    } finally {
      for (Path file : costs.files()) {
        Files.delete(file);
      }
      Files.delete(costs.directory);
    }
  }

  private void run(long commands, int toRead) throws IOException {
    var _ = heap(); // The first measurement loads classes and frees the compiler.
    long written = write(commands);
    long withoutLog = heap().bytes();
    long before = counter("rchar");
    try (SegmentLog log = open()) {
      double opening = (counter("rchar") - before) / liveBytes(last.length);
      System.out.printf(
          Locale.ROOT,
          "%d groups, %d commands, %.0f MB live | read for a live byte: restart %.2f,"
              + " catch-up %.2f | written for a command: %d B"
              + " | read for copies: %.0f MB | heap %.2f MB, index %.2f MB of %.2f"
              + " | files %d MiB, %.2f of the bound | state %.2f MB%n",
          last.length,
          commands,
          liveBytes(last.length) / 1e6,
          opening + read(log, toRead, 4_096),
          read(log, Math.min(toRead, 10), 64),
          written / commands,
          cleanerBytes / 1e6,
          (maxHeap - withoutLog) / 1e6,
          (maxIndex - withoutLog) / 1e6,
          MEMORY_BYTES / 16e6,
          maxFiles >> 20,
          maxShare,
          maxState / 1e6);
    }
  }

  private SegmentLog open() throws IOException {
    SegmentLog log = SegmentLog.open(directory);
    try {
      SegmentLog.class.getMethod("limitIndex", long.class).invoke(log, MEMORY_BYTES / 16);
    } catch (ReflectiveOperationException e) {
      System.err.println("this release does not limit its index: " + e);
    }
    return log;
  }

  /** Writes the log. Returns the number of written bytes. */
  private long write(long commands) throws IOException {
    try (SegmentLog log = open()) {
      long before = counter("self", "wchar");
      long readBefore = counter("self", "rchar");
      long batches = commands / COMMANDS_IN_BATCH;
      for (long batch = 1; batch <= batches; batch++) {
        log.write(nextBatch());
        if (batch % 500 == 0 || batch == batches) {
          measuringBytes -= counter("rchar");
          measureFiles();
          measuringBytes += counter("rchar");
        }
        if (batch % Math.max(1, batches / SAMPLES) == 0) {
          Heap heap = heap();
          maxHeap = Math.max(maxHeap, heap.bytes());
          maxIndex = Math.max(maxIndex, heap.bytes() - heap.entryBytes());
        }
      }
      cleanerBytes = counter("self", "rchar") - readBefore - measuringBytes;
      return counter("self", "wchar") - before;
    }
  }

  private List<LogWrite> nextBatch() {
    Map<Integer, List<LogEntry>> entries = new TreeMap<>();
    for (int i = 0; i < COMMANDS_IN_BATCH; i++) {
      int group = random.nextInt(last.length);
      entries
          .computeIfAbsent(group, key -> new ArrayList<>())
          .add(new LogEntry(++last[group], 1, EntryKind.COMMAND, PAYLOAD));
    }
    List<LogWrite> batch = new ArrayList<>();
    entries.forEach((group, added) -> {
      recordBytes[group] += (56 + (17L + PAYLOAD.size()) * added.size() + 7) & -8;
      SnapshotMetadata newBase = null;
      if (isSnapshotDue(group)) {
        base[group] = last[group] - 10_000;
        newBase = new SnapshotMetadata(new EntryId(base[group], 1), ClusterConfiguration.EMPTY, 0);
      }
      HardState state = new HardState(1, NodeId.of("n1"), added.get(0).index() - 1);
      batch.add(new LogWrite(new GroupId(group), state, newBase, 0, added));
    });
    return batch;
  }

  private boolean isSnapshotDue(int group) {
    long entries = last[group] - (base[group] == 0 ? 0 : base[group] + 10_000);
    long interval = 100_000 - group * 7_919L % 25_000;
    double phase = base[group] == 0 ? 0.5 + group * 0.618_034 % 1 : 1;
    return switch (SNAPSHOTS) {
      case "together" -> entries >= interval;
      case "phased" -> entries >= interval * phase;
      case "none" -> false;
      default -> throw new IllegalArgumentException("unknown value of snapshots: " + SNAPSHOTS);
    };
  }

  /** Reads the first groups in parts of so many entries. Returns the bytes for each live one. */
  private double read(SegmentLog log, int groups, int entries) throws IOException {
    long before = counter("rchar");
    for (int group = 0; group < groups; group++) {
      for (long next = base[group] + 1; next <= last[group]; ) {
        long through = Math.min(last[group], next + entries - 1);
        next += log.entries(new GroupId(group), next, through, 1 << 20).size();
      }
    }
    return (counter("rchar") - before) / liveBytes(groups);
  }

  private double liveBytes(int groups) {
    double bytes = 0;
    for (int group = 0; group < groups; group++) {
      bytes += (double) recordBytes[group] * (last[group] - base[group]) / Math.max(1, last[group]);
    }
    return bytes;
  }

  private void measureFiles() throws IOException {
    List<Path> files = files();
    long bytes = files.stream().mapToLong(file -> file.toFile().length()).sum();
    maxFiles = Math.max(maxFiles, bytes);
    maxShare = Math.max(maxShare, bytes / (10 * liveBytes(last.length) + (700 << 20)));
    Path newest = files.stream()
        .filter(file -> file.toString().endsWith(".log"))
        .max(Comparator.naturalOrder())
        .orElseThrow();
    maxState = Math.max(maxState, firstBatchBytes(newest));
  }

  /** Returns the offset of the first end record; see docs/design/storage.md. */
  private static long firstBatchBytes(Path segment) throws IOException {
    try (FileChannel file = FileChannel.open(segment)) {
      ByteBuffer header = ByteBuffer.allocate(32);
      long offset = 0;
      while (file.read(header.clear(), offset) > 0 && header.getInt(28) != 5) {
        offset += (36 + header.getInt(24) + 7) & -8;
      }
      return offset;
    }
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }

  private static Heap heap() throws IOException {
    System.gc(); // A soft reference survives the first collection after its last use.
    long bytes = 0;
    long entryBytes = 0;
    for (String line : histogram().lines().toList()) {
      // A row has a rank, the number of objects, their bytes, and their class.
      List<String> row = List.of(line.strip().split(" +", -1));
      if (row.get(0).equals("Total")) {
        bytes = Long.parseLong(row.get(2));
      } else if (row.contains(LogEntry.class.getName())) {
        entryBytes += Long.parseLong(row.get(2));
      } else if (row.contains(Bytes.class.getName())) {
        entryBytes += Long.parseLong(row.get(2)) + Long.parseLong(row.get(1)) * PAYLOAD.size();
      }
    }
    return new Heap(bytes, entryBytes);
  }

  private static String histogram() throws IOException {
    try {
      return (String) ManagementFactory.getPlatformMBeanServer()
          .invoke(
              new ObjectName("com.sun.management:type=DiagnosticCommand"),
              "gcClassHistogram",
              new Object[] {new String[0]},
              new String[] {String[].class.getName()});
    } catch (JMException e) {
      throw new IOException("this JVM cannot count the objects of its heap", e);
    }
  }

  private static long counter(String name) throws IOException {
    return counter("thread-self", name);
  }

  private static long counter(String owner, String name) throws IOException {
    return Files.readAllLines(Path.of("/proc", owner, "io")).stream()
        .filter(line -> line.startsWith(name + ": "))
        .mapToLong(line -> Long.parseLong(line.substring(name.length() + 2)))
        .sum();
  }
}
