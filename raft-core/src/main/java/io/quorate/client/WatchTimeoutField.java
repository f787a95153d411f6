// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.model.Bytes;
import io.quorate.wire.ClientFieldNumbers;
import io.quorate.wire.Fields;
import io.quorate.wire.WireReader;
import io.quorate.wire.WireWriter;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The field that makes a watch of a query. It has the milliseconds (4) for which the server waits.
 * If the condition does not hold by then, the outcome is {@code DONE_WITH_NULL}.
 */
public final class WatchTimeoutField {
  static final int NUMBER = ClientFieldNumbers.WATCH_TIMEOUT;

  /** Longest wait. */
  public static final int MAX_MILLIS = 60_000;

  private WatchTimeoutField() {}

  /** Returns the fields of a request that waits for this time. */
  public static Fields fields(int millis) {
    return Fields.NONE.with(NUMBER, new WireWriter(Integer.BYTES).putInt(millis).toBytes());
  }

  /** Returns the time for which a request waits, or null if it is no watch. */
  public static @Nullable Duration of(ClientRequest request) {
    Bytes value = request.fields().get(NUMBER);
    if (value == null) {
      return null;
    }
    int millis = new WireReader(value, "the time of a watch").getInt();
    return Duration.ofMillis(Math.max(0, Math.min(millis, MAX_MILLIS)));
  }
}
