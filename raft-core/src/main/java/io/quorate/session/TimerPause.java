// SPDX-License-Identifier: Apache-2.0
package io.quorate.session;

import io.quorate.model.Bytes;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The time in which no timer runs, because one has failed. It doubles with each failure in a row. A
 * replay must make the same pauses, so their lengths must never change.
 *
 * <pre>
 *   end (8)  length (8)  size of the reason (4)  reason
 * </pre>
 *
 * @param until time of the entries before which timers run again, in milliseconds since 1970
 * @param millis length of the pause
 * @param reason text of the timer's exception
 */
public record TimerPause(long until, long millis, String reason) {
  private static final long FIRST_MILLIS = 1000;
  private static final long MAX_MILLIS = 60_000;

  /** Returns the pause after a failure at this time, which may follow another pause directly. */
  static TimerPause after(@Nullable TimerPause last, long time, String reason) {
    long millis = last == null ? FIRST_MILLIS : Math.min(2 * last.millis, MAX_MILLIS);
    return new TimerPause(time + millis, millis, reason);
  }

  long bytes() {
    return 2L * Long.BYTES + Integer.BYTES + Bytes.utf8(reason).size();
  }

  void writeTo(ByteBuffer target) {
    Bytes text = Bytes.utf8(reason);
    text.writeTo(target.putLong(until).putLong(millis).putInt(text.size()));
  }

  static TimerPause readFrom(ByteBuffer source) {
    return new TimerPause(
        source.getLong(), source.getLong(), LogRules.readSized(source).toUtf8());
  }
}
