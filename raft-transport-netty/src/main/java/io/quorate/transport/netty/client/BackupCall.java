// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.SnapshotFailedException;
import io.quorate.client.ClientRequest.ReadBackup;
import io.quorate.client.ClientResponse;
import io.quorate.model.Bytes;

/** A request for a part of a backup. */
public final class BackupCall extends ClientCall<Bytes> {
  private final ReadBackup request;

  /** Time from which a failed attempt is not repeated. A slow one may last until the deadline. */
  private final long retriesUntil;

  public BackupCall(ReadBackup request, long retriesUntil, long deadline) {
    super(deadline);
    this.retriesUntil = retriesUntil;
    this.request = request;
  }

  @Override
  ReadBackup action() {
    return request;
  }

  @Override
  boolean isOver() {
    return super.isOver() || (!retries.isUnderWay() && System.nanoTime() - retriesUntil >= 0);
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
