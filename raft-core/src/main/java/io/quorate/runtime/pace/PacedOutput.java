// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.pace;

import io.quorate.runtime.worker.Workers;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Writes a snapshot or a backup in steps. While it may pause, each step ends with a flush, which
 * makes the target sync, and the next step waits for the {@link BackgroundPace} of the server. The
 * time between two writes belongs to the step, because a state machine uses the CPU meanwhile.
 *
 * <p>{@link #flush} and {@link #close} do nothing, because a state machine may flush after each
 * record, and the owner of the target publishes it.
 */
public final class PacedOutput extends OutputStream {
  public static final int STEP_BYTES = 512 << 10;

  /** Time after which a pause checks whether it may go on. */
  private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final OutputStream target;
  private final BackgroundPace pace;
  private final Workers workers;
  private final CompletableFuture<?> closing;
  private final BooleanSupplier isUrgent;
  private final long logBytesAtBegin;
  private long written;

  /** Time at which the next step may begin. */
  private long resumeAt;

  // The present step has lasted for stepNanos, and for the time since countedUntil.
  private long stepNanos;
  private long countedUntil;

  /**
   * Creates a stream.
   *
   * @param closing ends all pauses when it completes
   * @param isUrgent returns whether the steps must follow each other without a pause
   */
  PacedOutput(
      OutputStream target,
      BackgroundPace pace,
      CompletableFuture<?> closing,
      BooleanSupplier isUrgent) {
    this.target = target;
    this.pace = pace;
    this.workers = pace.workers();
    this.closing = closing;
    this.isUrgent = isUrgent;
    this.countedUntil = workers.nanoTime();
    this.logBytesAtBegin = pace.logBytes();
  }

  @Override
  public void write(int oneByte) throws IOException {
    write(new byte[] {(byte) oneByte}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    Objects.checkFromIndexSize(offset, length, bytes.length);
    int done = 0;
    while (done < length) {
      int inStep = (int) (written % STEP_BYTES);
      if (inStep == 0) {
        pause();
      }
      int some = Math.min(length - done, STEP_BYTES - inStep);
      target.write(bytes, offset + done, some);
      done += some;
      written += some;
      if (inStep + some == STEP_BYTES) {
        endStep();
      }
    }
    countTime();
  }

  private void endStep() throws IOException {
    boolean yields = mayPause();
    if (yields) {
      target.flush();
    }
    countTime();
    resumeAt = yields ? pace.book(stepNanos) : 0;
    stepNanos = 0;
  }

  private void pause() {
    countTime();
    long nanos = resumeAt - countedUntil;
    while (nanos > 0 && mayPause()) {
      workers.await(closing, Math.min(nanos, CHECK_NANOS));
      // The clock may show less after an interrupt, and more on a busy machine.
      long waited = workers.nanoTime() - countedUntil;
      nanos -= Math.max(waited, CHECK_NANOS);
      countedUntil += waited;
    }
  }

  private boolean mayPause() {
    return !closing.isDone() && !isUrgent.getAsBoolean() && pace.mayPause(written, logBytesAtBegin);
  }

  private void countTime() {
    long now = workers.nanoTime();
    stepNanos += now - countedUntil;
    countedUntil = now;
  }
}
