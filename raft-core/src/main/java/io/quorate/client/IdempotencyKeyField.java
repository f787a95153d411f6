// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.model.Bytes;
import io.quorate.wire.Fields;

/**
 * The field which says that a command has an idempotency key. It is required, because an older
 * server would pass the key to the codec.
 */
public final class IdempotencyKeyField {
  static final int NUMBER = Fields.FIRST_REQUIRED;

  /** The fields of a request with such a command. */
  public static final Fields FIELDS = Fields.NONE.with(NUMBER, Bytes.EMPTY);

  private IdempotencyKeyField() {}

  /** Returns whether the command of a request has a key. */
  public static boolean isAskedBy(ClientRequest request) {
    return request.fields().get(NUMBER) != null;
  }
}
