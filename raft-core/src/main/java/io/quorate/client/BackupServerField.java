// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.model.Bytes;
import io.quorate.wire.Fields;

/**
 * The field with which a client says that the operator has chosen the server for a backup. It is
 * optional, because a server that ignores it refuses no backup because of its state.
 */
public final class BackupServerField {
  private static final int NUMBER = 21;

  /** The fields of a request whose server the operator has named. */
  public static final Fields FIELDS = Fields.NONE.with(NUMBER, Bytes.EMPTY);

  private BackupServerField() {}

  /** Returns whether the operator has named the server of a request. */
  public static boolean isAskedBy(ClientRequest request) {
    return request.fields().get(NUMBER) != null;
  }
}
