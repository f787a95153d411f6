// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.model.Bytes;
import io.quorate.wire.Fields;

/**
 * The field with which a client insists on a membership change. It is optional, because a server
 * that ignores it can at most refuse the change.
 */
public final class SkipChecksField {
  private static final int NUMBER = 20;

  /** The fields of a request that insists. */
  public static final Fields FIELDS = Fields.NONE.with(NUMBER, Bytes.EMPTY);

  private SkipChecksField() {}

  /** Returns whether a request insists. */
  public static boolean isAskedBy(ClientRequest request) {
    return request.fields().get(NUMBER) != null;
  }
}
