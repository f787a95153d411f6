// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.model.Bytes;
import io.quorate.wire.ClientFieldNumbers;
import io.quorate.wire.Fields;

/**
 * The field which says that a command has an idempotency key. It is required, because an older
 * server would pass the key to the codec. An optional field in the answer that opens a session says
 * that the keys are on.
 */
public final class IdempotencyKeyField {
  static final int NUMBER = ClientFieldNumbers.IDEMPOTENCY_KEY;
  private static final int KEYS_ON = ClientFieldNumbers.KEYS_ON;

  /** The fields of a request with such a command. */
  public static final Fields FIELDS = Fields.NONE.with(NUMBER, Bytes.EMPTY);

  private IdempotencyKeyField() {}

  /** Returns whether the command of a request has a key. */
  public static boolean isAskedBy(ClientRequest request) {
    return request.fields().get(NUMBER) != null;
  }

  /** Returns this answer with the news that the keys are on. */
  public static ClientResponse withKeysOn(ClientResponse response) {
    return response.withField(KEYS_ON, Bytes.EMPTY);
  }

  static boolean areKeysOn(ClientResponse response) {
    return response.fields().get(KEYS_ON) != null;
  }
}
