// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format.typed;

import io.quorate.StateMachine;
import io.quorate.json.format.StoredJson;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The digest of a state, which skips most calls once the state is large.
 *
 * <p>A change of a large state sets a {@link #deadline} at the next multiple of the period, by the
 * time in the entries. The first call after that deadline computes the digest. So all servers
 * choose the same place. Because the deadline is a timer, the leader of an idle cluster appends an
 * entry for it, and the last change is compared too.
 *
 * <p>Design: {@code docs/design/typed-commands.md}.
 *
 * @param <S> type of the state
 */
public final class PacedDigest<S> {
  /** Size of the JSON from which a digest in each second would take too much time. */
  private static final long LARGE_BYTES = 4_000_000;

  /** Size of the JSON from which a snapshot stalls the commands for about a second. */
  private static final long OUTGROWN_BYTES = 50_000_000;

  /** Time between two digests of a large state. */
  private static final long PERIOD_SECONDS = 30;

  private final StoredJson<S> json;
  private boolean isPaced;
  private boolean hasWarned;

  /** Estimated size of the JSON at the last digest, or 0 if there was none of this state. */
  private long bytes;

  /** The last digest, or {@code NO_DIGEST} if the state has changed since. */
  private long known = StateMachine.NO_DIGEST;

  private @Nullable Instant deadline;
  private boolean isDue;

  /** Creates a digest that skips no call before {@link #pace}. */
  public PacedDigest(StoredJson<S> json) {
    this.json = json;
  }

  /** Allows skipping, which the tools that compare two state machines could not bear. */
  public void pace() {
    isPaced = true;
  }

  private boolean isSkipping() {
    return isPaced && bytes >= LARGE_BYTES;
  }

  /** Notes that an entry with this time may change the state. */
  public void onChange(Instant time) {
    known = StateMachine.NO_DIGEST;
    if (deadline == null && isSkipping()) {
      long period = Math.floorDiv(time.getEpochSecond(), PERIOD_SECONDS);
      deadline = Instant.ofEpochSecond((period + 1) * PERIOD_SECONDS);
    }
  }

  /** Notes that a snapshot has replaced the state. */
  public void onRestored() {
    bytes = 0;
    deadline = null;
  }

  /** Returns the time for which the digest needs {@link #onTime}, or null. */
  public @Nullable Instant deadline() {
    return deadline;
  }

  /** Notes the time of the next entry. */
  public void onTime(Instant now) {
    if (deadline != null && !deadline.isAfter(now)) {
      deadline = null;
      isDue = true;
    }
  }

  /** Returns the digest of the state, or {@code NO_DIGEST}. */
  public long of(S state) {
    if (!isSkipping() || (isDue && known == StateMachine.NO_DIGEST)) {
      compute(state);
    }
    isDue = false;
    return known;
  }

  /** Returns the digest of the state, whatever it costs. */
  public long unpaced(S state) {
    if (!isSkipping() || known == StateMachine.NO_DIGEST) {
      compute(state);
    }
    return known;
  }

  private void compute(S state) {
    StoredJson.Measure measure = json.measure(state);
    known = measure.digest();
    bytes = measure.bytes();
    warnIfOutgrown();
  }

  private void warnIfOutgrown() {
    if (bytes >= OUTGROWN_BYTES && !hasWarned) {
      hasWarned = true;
      FormatLog.onOutgrown(json.type().getRawClass(), bytes);
    }
  }
}
