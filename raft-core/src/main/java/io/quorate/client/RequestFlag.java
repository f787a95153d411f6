// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.model.Bytes;
import io.quorate.wire.ClientFieldNumbers;
import io.quorate.wire.Fields;

/** The choices of a client that travel as empty, optional fields of a request. */
public enum RequestFlag {
  /**
   * The client insists on a membership change. A server that ignores this can at most refuse the
   * change.
   */
  SKIP_CHECKS(ClientFieldNumbers.SKIP_CHECKS),

  /**
   * The operator has chosen the server for a backup. A server that ignores this refuses no backup
   * because of its state.
   */
  NAMED_BACKUP_SERVER(ClientFieldNumbers.NAMED_BACKUP_SERVER),

  /**
   * The client accepts a backup that no quorum has confirmed. A server that ignores this can at
   * most fail to take the backup.
   */
  UNCONFIRMED_BACKUP(ClientFieldNumbers.UNCONFIRMED_BACKUP);

  private final int number;

  RequestFlag(int number) {
    this.number = number;
  }

  /** Returns these fields and this flag. */
  public Fields addTo(Fields fields) {
    return fields.with(number, Bytes.EMPTY);
  }

  /** Returns whether a request has this flag. */
  public boolean isAskedBy(ClientRequest request) {
    return request.fields().get(number) != null;
  }
}
