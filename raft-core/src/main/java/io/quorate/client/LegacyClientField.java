// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.model.Bytes;
import io.quorate.wire.ClientFieldNumbers;

/**
 * The field that marks a request for the status as one of a client up to preview 3. The tool of
 * such a release fails on every finding, so it gets none that is only a warning. The server's own
 * transport adds the field, because only the handshake tells the release of a client.
 */
public final class LegacyClientField {
  private static final int NUMBER = ClientFieldNumbers.LEGACY_CLIENT;

  private LegacyClientField() {}

  /** Returns a request for the status with the field, and any other bytes as they are. */
  public static Bytes mark(Bytes bytes) {
    try {
      if (ClientRequest.isCommandOrQuery(bytes)) {
        return bytes;
      }
      ClientRequest request = ClientRequest.fromBytes(bytes);
      ClientRequest.Action action = request.action();
      return action instanceof ClientRequest.Status || action instanceof ClientRequest.ListGroups
          ? new ClientRequest(
                  request.group(),
                  request.timeoutMillis(),
                  action,
                  request.fields().with(NUMBER, Bytes.EMPTY))
              .toBytes()
          : bytes;
    } catch (IllegalArgumentException e) {
      return bytes; // The receiver cannot read them either, and refuses them.
    }
  }

  /** Returns whether a request has the field. */
  public static boolean hasSent(ClientRequest request) {
    return request.fields().get(NUMBER) != null;
  }
}
