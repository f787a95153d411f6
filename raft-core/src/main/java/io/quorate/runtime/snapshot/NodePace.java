// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import io.quorate.runtime.snapshot.PacedOutput.Source;
import java.io.OutputStream;
import java.util.concurrent.CompletableFuture;

/** The pace of the server as one node uses it. Its streams stop pausing when the node closes. */
final class NodePace {
  private final BackgroundPace server;
  private final CompletableFuture<Void> closing = new CompletableFuture<>();

  NodePace(BackgroundPace server) {
    this.server = server;
  }

  /** Returns a stream for a capture of the state machine. */
  OutputStream capture(OutputStream target) {
    return new PacedOutput(target, Source.LOCAL, server, closing, server::isAnyAwaited);
  }

  /** See {@link SnapshotParts#setAwaited}. */
  synchronized void setCaptureAwaited(boolean isAwaited) {
    server.setAwaited(this, isAwaited && !closing.isDone());
  }

  /** Returns a stream for the file of a backup. */
  OutputStream backup(OutputStream target) {
    return new PacedOutput(target, Source.LOCAL, server, closing, () -> false);
  }

  /** Returns a stream for a snapshot that another server sends. */
  OutputStream remote(OutputStream target) {
    return new PacedOutput(target, Source.REMOTE, server, closing, () -> false);
  }

  /** Ends the present pauses and all later ones. */
  void close() {
    closing.complete(null);
    setCaptureAwaited(false);
  }
}
