// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.admin;

import io.quorate.core.api.TransferRequest;
import io.quorate.model.NodeId;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A leadership transfer that the server starts by itself, for example before it closes. The loop
 * completes the future. If the thread for users' callbacks did, and the same thread closed the
 * node, it would wait for itself.
 */
public record AutomaticTransfer(@Nullable NodeId target, CompletableFuture<Void> ended)
    implements TransferRequest {
  /** Creates a transfer to this voter, or to the best one if it is null. */
  public AutomaticTransfer(@Nullable NodeId target) {
    this(target, new CompletableFuture<>());
  }

  @Override
  public boolean isNamed() {
    return false;
  }

  /** A transfer to any voter cannot wait, because the server is about to close. */
  @Override
  public boolean isPlanned() {
    return target != null;
  }
}
