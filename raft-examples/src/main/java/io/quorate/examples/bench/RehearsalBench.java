// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.examples.bench.engine.ChildJvm;
import io.quorate.examples.bench.engine.Workspace;
import io.quorate.log.SegmentLog;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.rehearsal.Rehearsal;
import io.quorate.rehearsal.RehearsalReport;
import io.quorate.rehearsal.Release;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Measures the time and the peak memory of a rehearsal of small entries. The arguments are numbers
 * of entries, by default a million and ten million. Each of the three JVMs has a heap of 64 MiB.
 */
public final class RehearsalBench {
  private static final List<String> JVM_OPTIONS = List.of("-Xmx64m", "-XX:+UseSerialGC");
  private static final int ENTRIES_IN_A_WRITE = 10_000;

  private RehearsalBench() {}

  /** A sum with a digest and snapshots, so that a rehearsal does all its work. */
  static final class Sum implements StateMachine<Long, Long> {
    private long sum;

    @Override
    public Long apply(Entry<Long> entry) {
      sum += entry.command();
      return sum;
    }

    @Override
    public long digest() {
      return sum;
    }

    @Override
    public Capture snapshot() {
      long copy = sum;
      return out -> new DataOutputStream(out).writeLong(copy);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      sum = new DataInputStream(in).readLong();
    }
  }

  /** Writes a log for each number, and lets a new JVM rehearse it. */
  public static void main(String[] args) throws IOException {
    for (String entries : args.length == 0 ? List.of("1000000", "10000000") : List.of(args)) {
      try (Workspace workspace =
              new Workspace(Path.of(System.getProperty("java.io.tmpdir")), () -> {});
          var jvm =
              new ChildJvm<>("the rehearsal", JVM_OPTIONS, ChildJvm.CLASS_PATH, Object::new)) {
        String data = workspace.directory().toString();
        write(Path.of(data), Long.parseLong(entries));
        System.out.println(jvm.<String>call(any -> rehearse(Path.of(data))));
      }
    }
  }

  private static void write(Path data, long count) throws IOException {
    try (LogStorage log = SegmentLog.open(data.resolve("log"))) {
      for (long first = 1; first <= count; first += ENTRIES_IN_A_WRITE) {
        long last = Math.min(count, first + ENTRIES_IN_A_WRITE - 1);
        List<LogEntry> entries = LongStream.rangeClosed(first, last)
            .mapToObj(
                i -> new LogEntry(i, 1, i, EntryKind.COMMAND, Codec.int64().encode(i)))
            .toList();
        log.write(
            List.of(new LogWrite(GroupId.FIRST, new HardState(1, null, last), null, 0, entries)));
      }
    }
  }

  private static String rehearse(Path data) throws IOException {
    Release old = Release.ofThisJvm()
        .stateMachine(Sum.class.getName())
        .codec("Codec#int64")
        .jvmOptions(JVM_OPTIONS.toArray(String[]::new));
    // Two different releases need more work than one release twice.
    Release next = old.stateMachine(Sum.class.getCanonicalName());
    List<String> peaks = new ArrayList<>();
    long start = System.nanoTime();
    RehearsalReport report = Rehearsal.of(data)
        .checkpoints(8)
        .onProgress(fraction -> {
          if (fraction == 1) {
            ProcessHandle.current().children().forEach(child -> peaks.add(peakMemory(child)));
          }
        })
        .run(old, next)
        .requireSame();
    return String.format(
        Locale.ROOT,
        "%,d commands in %.1f s; peak resident memory: %s for the rehearsal, %s for the releases",
        report.commands(),
        (System.nanoTime() - start) / 1e9,
        peakMemory(ProcessHandle.current()),
        String.join(" and ", peaks));
  }

  private static String peakMemory(ProcessHandle process) {
    try (Stream<String> lines = Files.lines(Path.of("/proc/" + process.pid() + "/status"))) {
      return lines
          .filter(line -> line.startsWith("VmHWM:"))
          .map(line -> (Long.parseLong(line.replaceAll("\\D", "")) >> 10) + " MiB")
          .findFirst()
          .orElse("unknown");
    } catch (IOException e) {
      return "unknown"; // Only Linux has the file.
    }
  }
}
