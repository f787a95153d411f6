// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.model.Bytes;
import io.quorate.wire.ClientFieldNumbers;
import io.quorate.wire.Fields;

/**
 * The field which says that a command has an idempotency key. Without it, a server refuses a
 * command that begins with the mark of a key.
 */
public final class IdempotencyKeyField {
  static final int NUMBER = ClientFieldNumbers.IDEMPOTENCY_KEY;

  /** The fields of a request with such a command. */
  public static final Fields FIELDS = Fields.NONE.with(NUMBER, Bytes.EMPTY);

  private IdempotencyKeyField() {}

  /** Returns whether the command of a request has a key. */
  public static boolean isAskedBy(ClientRequest request) {
    return request.fields().get(NUMBER) != null;
  }
}
