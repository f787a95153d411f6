// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.remote;

import io.quorate.Health;
import io.quorate.RaftNode;
import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.client.ClientRequest;
import io.quorate.client.LegacyClientField;
import io.quorate.client.RequestFlag;
import io.quorate.client.StatusFormat;
import io.quorate.model.Bytes;
import io.quorate.runtime.health.Warnings;

/** The kinds of clients that get different reports about a node. */
enum ClientKind {
  CURRENT,

  /** A client that does not send {@link RequestFlag#ADVISORIES}. */
  UP_TO_PREVIEW_6,

  /** See {@link LegacyClientField}. */
  UP_TO_PREVIEW_3;

  static ClientKind of(ClientRequest request) {
    if (LegacyClientField.hasSent(request)) {
      return UP_TO_PREVIEW_3;
    }
    return RequestFlag.ADVISORIES.isAskedBy(request) ? CURRENT : UP_TO_PREVIEW_6;
  }

  /** Returns the present report about a node, in the {@link StatusFormat}. */
  Bytes reportAbout(RaftNode<?, ?> node) {
    RaftStatus status = node.status();
    Health health = Warnings.removeLocal(node.health());
    Health shown = switch (this) {
      case CURRENT -> health;
      case UP_TO_PREVIEW_6 -> Warnings.removeUnasked(health);
      case UP_TO_PREVIEW_3 -> Warnings.removeFrom(health);
    };
    return StatusFormat.write(new ServerReport(status, shown));
  }
}
