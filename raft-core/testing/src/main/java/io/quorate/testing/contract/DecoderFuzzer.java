// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.contract;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tests a decoder with wrong inputs: changed samples and random bytes. The decoder may refuse an
 * input only with its documented exception. It must not use much memory or time.
 *
 * <p>Each decoder gets inputs for five seconds, or for {@code -Dfuzz.seconds}. Their seeds count up
 * from {@code -Dfuzz.first}, or from a random number. A failure names the seed of its input, and
 * {@code -Dfuzz.seed} repeats this input alone.
 */
public final class DecoderFuzzer {
  private static final long SECONDS = Long.getLong("fuzz.seconds", 5);
  private static final @Nullable Long ONLY_SEED = Long.getLong("fuzz.seed");

  /** Number of inputs that a decoder gets even if a busy machine lets the time pass unused. */
  private static final int MIN_INPUTS = 100;

  /** Longest CPU time for one input. */
  private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final long MAX_BYTES = 1 << 20;
  private static final long MAX_BYTES_FOR_EACH = 100;

  private static final int SHOWN_BYTES = 200;
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private final List<byte[]> samples;
  private final Class<? extends Exception> refusal;
  private final Decoder decoder;
  private volatile long seed;
  private volatile @Nullable AssertionError failure;

  /** Code that decodes an input and uses the result like the real callers. */
  @FunctionalInterface
  public interface Decoder {
    /** Decodes an input, or throws the documented exception. */
    void decode(byte[] input) throws Exception;
  }

  private DecoderFuzzer(List<byte[]> samples, Class<? extends Exception> refusal, Decoder decoder) {
    this.samples = samples;
    this.refusal = refusal;
    this.decoder = decoder;
  }

  /**
   * Tests a decoder.
   *
   * @param samples valid inputs
   * @param refusal the exception that the decoder documents
   * @throws AssertionError if the decoder fails; the message contains the seed of the input
   */
  public static void run(List<byte[]> samples, Class<? extends Exception> refusal, Decoder decoder)
      throws Exception {
    for (byte[] sample : samples) {
      decoder.decode(sample);
    }
    new DecoderFuzzer(samples, refusal, decoder).run();
  }

  private void run() throws InterruptedException {
    Thread worker = new Thread(ONLY_SEED == null ? this::decodeMany : this::decodeOne, "fuzzer");
    worker.setDaemon(true);
    worker.start();
    long seedSeen = 0;
    long nanosSeen = 0;
    while (worker.isAlive()) {
      worker.join(100);
      long nanos = THREADS.getThreadCpuTime(worker.threadId());
      if (seed != seedSeen) {
        seedSeen = seed;
        nanosSeen = nanos;
      } else if (nanos - nanosSeen > MAX_NANOS) {
        AssertionError endless = failure(seedSeen, "takes too long", null);
        endless.setStackTrace(worker.getStackTrace());
        throw endless;
      }
    }
    if (failure != null) {
      throw failure;
    }
  }

  private void decodeOne() {
    decode(ONLY_SEED == null ? 0 : ONLY_SEED);
  }

  private void decodeMany() {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
    long first = Long.getLong("fuzz.first", new Random().nextLong());
    for (long count = 0;
        failure == null && (count < MIN_INPUTS || System.nanoTime() - end < 0);
        count++) {
      decode(first + count);
    }
  }

  private void decode(long inputSeed) {
    seed = inputSeed;
    byte[] input = HostileBytes.of(samples, inputSeed);
    long before = THREADS.getCurrentThreadAllocatedBytes();
    try {
      decoder.decode(input);
    } catch (Throwable e) {
      if (!refusal.isInstance(e)) {
        failure = failure(inputSeed, "is not refused as documented", e);
      }
    }
    long bytes = THREADS.getCurrentThreadAllocatedBytes() - before;
    if (failure == null && bytes > MAX_BYTES + MAX_BYTES_FOR_EACH * input.length) {
      failure = failure(inputSeed, "takes " + bytes + " B of memory", null);
    }
  }

  private AssertionError failure(long inputSeed, String what, @Nullable Throwable cause) {
    byte[] input = HostileBytes.of(samples, inputSeed);
    String start = HexFormat.of().formatHex(input, 0, Math.min(input.length, SHOWN_BYTES));
    return new AssertionError(
        "an input of " + input.length + " B " + what + "; repeat it with -Dfuzz.seed=" + inputSeed
            + "; it begins with " + start,
        cause);
  }
}
