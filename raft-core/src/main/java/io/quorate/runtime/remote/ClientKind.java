// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.remote;

import io.quorate.Health;
import io.quorate.RaftNode;
import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.client.ClientRequest;
import io.quorate.client.LegacyClientField;
import io.quorate.client.StatusFormat;
import io.quorate.model.Bytes;
import io.quorate.runtime.health.Warnings;

/** The kinds of clients that get different reports about a node. */
enum ClientKind {
  CURRENT,

  /** See {@link LegacyClientField}. */
  OLDER;

  static ClientKind of(ClientRequest request) {
    return LegacyClientField.hasSent(request) ? OLDER : CURRENT;
  }

  /** Returns the present report about a node, in the {@link StatusFormat}. */
  Bytes reportAbout(RaftNode<?, ?> node) {
    RaftStatus status = node.status();
    Health health = Warnings.removeLocal(node.health());
    return StatusFormat.write(
        new ServerReport(status, this == OLDER ? Warnings.removeFrom(health) : health));
  }
}
