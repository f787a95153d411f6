// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.model.Bytes;
import io.quorate.wire.Fields;

/**
 * The field with which a client asks for a backup that no quorum has confirmed. It is optional,
 * because a server that ignores it can at most fail to take the backup.
 */
public final class UnconfirmedBackupField {
  private static final int NUMBER = 22;

  private UnconfirmedBackupField() {}

  /** Returns the fields of a request that accepts the state of one server. */
  public static Fields addTo(Fields fields) {
    return fields.with(NUMBER, Bytes.EMPTY);
  }

  /** Returns whether a request accepts the state of one server. */
  public static boolean isAskedBy(ClientRequest request) {
    return request.fields().get(NUMBER) != null;
  }
}
