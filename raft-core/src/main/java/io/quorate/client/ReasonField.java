// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.client.ClientResponse.Outcome;
import io.quorate.model.Bytes;
import io.quorate.text.FailureReason;
import io.quorate.wire.ClientFieldNumbers;
import io.quorate.wire.Fields;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The field with the reason for a refusal: its code (1), and the milliseconds before which a retry
 * is in vain (8).
 */
public final class ReasonField {
  private static final int NUMBER = ClientFieldNumbers.REASON;
  private static final int BYTES = 1 + Long.BYTES;

  /** The reasons by their codes. Add only at the end. */
  private static final List<FailureReason> CODES = List.of(
      FailureReason.OTHER,
      FailureReason.LAGGING,
      FailureReason.TOO_LARGE,
      FailureReason.NO_ROOM_FOR_SIZE,
      FailureReason.KEYS_OFF,
      FailureReason.KEYS_FULL,
      FailureReason.NOT_STRUCTURES,
      FailureReason.KEY_REUSED,
      FailureReason.REPEAT,
      FailureReason.UNKNOWN_QUERY,
      FailureReason.UNREADABLE,
      FailureReason.OTHER_CLUSTER);

  private ReasonField() {}

  /** Returns an answer without a result. */
  public static ClientResponse refusal(Outcome outcome, FailureReason reason, String text) {
    return refusal(outcome, reason, text, 0);
  }

  /** Returns an answer without a result, whose reason lasts for this time. */
  public static ClientResponse refusal(
      Outcome outcome, FailureReason reason, String text, long millis) {
    return new ClientResponse(outcome, 0, 0, Bytes.utf8(text), addTo(Fields.NONE, reason, millis));
  }

  static Fields addTo(Fields fields, FailureReason reason, long millis) {
    Bytes value = Bytes.wrap(ByteBuffer.allocate(BYTES)
        .put((byte) CODES.indexOf(reason))
        .putLong(millis)
        .array());
    return fields.with(NUMBER, value);
  }

  /** Returns the reason for an answer without a result. One of a later release counts as none. */
  public static FailureReason in(ClientResponse response) {
    Bytes value = valueIn(response);
    if (value == null) {
      return FailureReason.OTHER;
    }
    int code = Byte.toUnsignedInt(value.asByteBuffer().get());
    return code < CODES.size() ? CODES.get(code) : FailureReason.OTHER;
  }

  /** Returns the milliseconds before which a retry is in vain, or 0. */
  static long millisIn(ClientResponse response) {
    Bytes value = valueIn(response);
    return value == null ? 0 : value.getLong(1);
  }

  private static @Nullable Bytes valueIn(ClientResponse response) {
    Bytes value = response.fields().get(NUMBER);
    return value == null || value.size() < BYTES ? null : value;
  }
}
