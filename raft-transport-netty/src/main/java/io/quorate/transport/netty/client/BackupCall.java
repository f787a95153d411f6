// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.SnapshotFailedException;
import io.quorate.client.ClientRequest.ReadBackup;
import io.quorate.client.ClientResponse;
import io.quorate.model.Bytes;

/** A request for a part of a backup. */
final class BackupCall extends ClientCall<Bytes> {
  private final ReadBackup request;

  BackupCall(ReadBackup request, long deadline) {
    super(deadline);
    this.request = request;
  }

  @Override
  ReadBackup action() {
    return request;
  }

  @Override
  int size() {
    return 0;
  }

  @Override
  void succeed(ClientResponse response) {
    future.complete(response.content());
  }

  @Override
  void fail(ClientResponse response) {
    future.completeExceptionally(new SnapshotFailedException(response.content().toUtf8()));
  }
}
