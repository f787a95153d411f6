// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import io.quorate.StateMachine;
import io.quorate.runtime.hook.Rules;
import io.quorate.runtime.worker.LargeStack;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.UnaryOperator;

/**
 * The snapshots of a frozen state. Each is restored while it passes to the file, and must have the
 * state's {@link Fingerprint}. Only if it has not does a check follow that needs more heap.
 *
 * @param <S> type of the state
 */
public final class StreamedSnapshots<S> {
  private final StoredJson<S> json;
  private final CheckedSnapshots<S> whole;

  /** Whether a constructor or a deserializer uses a large collection, and so needs all of it. */
  private volatile boolean needsWholeCopy;

  /** Creates the snapshots of one state machine. */
  public StreamedSnapshots(StoredJson<S> json, CheckedSnapshots<S> whole) {
    this.json = json;
    this.whole = whole;
  }

  /** Returns whether the check holds a whole copy of the state. */
  public boolean needsWholeCopy() {
    return needsWholeCopy;
  }

  /**
   * Returns the capture of a frozen state, which it closes.
   *
   * @param filter returns the stream for the JSON, given that of the snapshot
   */
  public StateMachine.Capture capture(FrozenState<S> frozen, UnaryOperator<OutputStream> filter) {
    return new StateMachine.Capture() {
      @Override
      public void writeTo(OutputStream out) throws IOException {
        try (frozen) {
          write(frozen, filter.apply(out));
        }
      }

      @Override
      public void close() {
        frozen.close();
      }
    };
  }

  private void write(FrozenState<S> frozen, OutputStream out) throws IOException {
    Fingerprint wanted = LargeStack.repeatOnOverflow(
        () -> StoredJson.walking(() -> new Fingerprint(frozen).of(json.declared(), frozen.root())));
    Outcome outcome = restore(frozen, out, wanted, !needsWholeCopy);
    if (outcome == Outcome.INCOMPLETE) {
      outcome = restore(frozen, OutputStream.nullOutputStream(), wanted, /* isPiecewise= */ false);
      needsWholeCopy = outcome == Outcome.ALIKE;
    }
    if (outcome != Outcome.ALIKE) {
      whole.check(frozen); // It names the field, or knows that the difference does no harm.
    }
  }

  private enum Outcome {
    ALIKE,
    DIFFERENT,
    /** The restore may have failed only because it has dropped elements. */
    INCOMPLETE
  }

  private Outcome restore(
      FrozenState<S> frozen, OutputStream out, Fingerprint wanted, boolean isPiecewise)
      throws IOException {
    if (!isPiecewise) {
      CheckedSnapshots.requireHeap(
          2 * json.measure(frozen.root(), frozen).heap().bytes());
    }
    try (JsonPipe pipe = new JsonPipe(json, frozen, out)) {
      Fingerprint restored = new Fingerprint(Reading.DIRECT);
      var pieces = new PiecewiseRestore(restored, json.declared(), pipe::position);
      boolean isAlike;
      try {
        isAlike = restored
            .of(
                json.declared(),
                isPiecewise ? json.decode(pipe, pieces) : json.decode(pipe, Rules.CURRENT))
            .matches(wanted);
      } catch (IOException | RuntimeException | StackOverflowError _) {
        isAlike = false;
      }
      Throwable failure = pipe.finish();
      if (failure != null) {
        var _ = frozen.root(); // It throws if the state has been released.
        frozen.onCopyFailed();
        throw whole.failure(
            failure instanceof Exception e ? e : new IllegalStateException(failure));
      }
      return isAlike ? Outcome.ALIKE : pieces.hasEmptied ? Outcome.INCOMPLETE : Outcome.DIFFERENT;
    }
  }
}
