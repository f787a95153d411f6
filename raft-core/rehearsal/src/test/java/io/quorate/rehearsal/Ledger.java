// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.quorate.DurableStateMachine;
import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.StatePosition;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Adds up numbers, and has the faults that the system property {@code faults} lists. The command 0
 * returns the highest number so far, and {@code reset} is new in version 2.
 */
class Ledger implements StateMachine<String, Object> {
  private static final List<String> FAULTS =
      List.of(System.getProperty("faults", "").split(","));

  static {
    if (has("jdk-17")) {
      System.setProperty("java.specification.version", "17");
    }
  }

  final List<Entry<String>> applied = new ArrayList<>();
  private long sum;
  private long highest;

  /** Returns a release of this class with these faults. */
  static Release release(String... faults) {
    return Release.ofThisJvm()
        .stateMachine(Ledger.class.getName())
        .codec("Codec#utf8")
        .jvmOptions(
            "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Dfaults=" + String.join(",", faults));
  }

  private static boolean has(String fault) {
    return FAULTS.contains(fault);
  }

  @Override
  public int version() {
    return has("version-1") ? 1 : 2;
  }

  @Override
  public Object apply(Entry<String> entry) {
    if (entry.command().equals("reset")
        && !has("version-1")
        && (entry.version() > 1 || has("early"))) {
      sum = 0;
      return "reset";
    }
    if (entry.command().equals("reset") && has("tolerant")) {
      return "reset";
    }
    if (entry.command().equals("error") && has("fragile")) {
      sum++;
      throw new StackOverflowError();
    }
    if (entry.command().equals("exit") && has("fragile")) {
      System.exit(7);
    }
    if (entry.command().equals("reset") && has("io")) {
      throw new UncheckedIOException(new IOException("not yet"));
    }
    if (entry.command().equals("typo") && has("lenient")) {
      return "ignored";
    }
    long number = Long.parseLong(entry.command());
    if (number == 14 && has("exit-later")) {
      System.exit(7);
    }
    if (number == 13) {
      misbehave();
    }
    if (FAULTS.equals(List.of(""))) {
      applied.add(entry);
    }
    sum += has("fee") && number == 13 ? 12 : number;
    highest = Math.max(highest, number);
    if (has("wordy")) {
      return "x".repeat(3000) + sum;
    }
    return number == 0 ? new long[] {highest} : Set.of(number, "ok", TimeUnit.DAYS);
  }

  private static void misbehave() {
    System.out.println("thirteen");
    if (has("exit")) {
      System.exit(7);
    }
    while (has("hang")) {
      LockSupport.park();
    }
    if (has("thread")) {
      new Thread(LockSupport::park).start();
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public long digest() {
    if (has("slow-digest")) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
    }
    return has("no-digest") ? NO_DIGEST : (has("other-digest") ? 37 : 31) * sum + highest;
  }

  @Override
  public @Nullable Capture snapshot(StatePosition position) {
    boolean forgets = has("forgetful") || (has("forgetful-later") && position.version() > 1);
    String text = (has("padded") ? "000" : "") + sum + " " + (forgets ? 0 : highest);
    return has("no-snapshot") ? null : out -> out.write(text.getBytes(UTF_8));
  }

  @Override
  public void restore(InputStream in) throws IOException {
    if (has("exit-in-restore")) {
      System.exit(7);
    }
    String[] parts = new String(in.readAllBytes(), UTF_8).split(" ", -1);
    sum = Long.parseLong(parts[0]);
    highest = Long.parseLong(parts[1]);
  }

  /** A ledger that insists on the calls that a database gets. */
  static final class OnDisk extends Ledger implements DurableStateMachine<String, Object> {
    private final Path file;
    private boolean isInBatch;

    OnDisk(Path directory) {
      file = directory.resolve("position");
    }

    @Override
    public Object apply(Entry<String> entry) {
      isInBatch = true;
      return super.apply(entry);
    }

    @Override
    public StatePosition position() throws IOException {
      return StatePosition.fromBytes(Files.exists(file) ? Files.readAllBytes(file) : null);
    }

    @Override
    public void endBatch(StatePosition position) throws IOException {
      isInBatch = false;
      Files.write(file, position.toBytes());
    }

    @Override
    public void sync() {}

    @Override
    public long digest() {
      if (isInBatch) {
        throw new IllegalStateException("a digest inside a batch");
      }
      return super.digest();
    }

    @Override
    public Capture snapshot(StatePosition position) {
      if (lastApplied() != position.index()) {
        throw new IllegalStateException("a snapshot before the end of its batch");
      }
      return requireNonNull(super.snapshot(position));
    }

    @Override
    public void restore(InputStream in, StatePosition position) throws IOException {
      restore(in);
    }
  }
}
