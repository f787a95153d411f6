// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.pace;

import java.io.OutputStream;
import java.util.concurrent.CompletableFuture;

/** The pace of the server as one node uses it. Its streams stop pausing when the node closes. */
public final class NodePace {
  private final BackgroundPace server;
  private final CompletableFuture<Void> closing = new CompletableFuture<>();
  private volatile long snapshotBytes;

  /** Guarded by this. */
  private boolean isAwaitedUntilClosed;

  private long retainedBytes;

  public NodePace(BackgroundPace server) {
    this.server = server;
  }

  /** Returns a stream for a capture of the state machine. */
  public OutputStream capture(OutputStream target) {
    return new PacedOutput(target, server, closing, server::isAnyAwaited);
  }

  /** See {@code SnapshotParts#setAwaited}. */
  public synchronized void setCaptureAwaited(boolean isAwaited) {
    server.setAwaited(this, (isAwaited || isAwaitedUntilClosed) && !closing.isDone());
  }

  /** Notes that the node waits for a snapshot before it closes. */
  public synchronized void awaitUntilClosed() {
    isAwaitedUntilClosed = true;
    setCaptureAwaited(true);
  }

  /** Returns a stream for the file of a backup. */
  public OutputStream backup(OutputStream target) {
    return new PacedOutput(target, server, closing, () -> false);
  }

  /** Returns a writer for a snapshot that another server sends. */
  public PacedChunks remote(OutputStream target) {
    return new PacedChunks(target, server);
  }

  /** Notes the size of the newest snapshot of this node. */
  public synchronized void setSnapshotBytes(long bytes) {
    long counted = closing.isDone() ? 0 : bytes;
    server.addSnapshotBytes(counted - snapshotBytes);
    snapshotBytes = counted;
  }

  public long snapshotBytes() {
    return snapshotBytes;
  }

  public boolean hasAmpleSpace() {
    return server.hasAmpleSpace();
  }

  /** Sets the log that this node keeps for absent members. Returns false if it may keep none. */
  public synchronized boolean retainLog(long bytes) {
    long wanted = closing.isDone() ? 0 : bytes;
    retainedBytes = wanted + retainedBytes == 0 ? 0 : server.retainLog(retainedBytes, wanted);
    return retainedBytes > 0;
  }

  /** Ends the present pauses and all later ones. */
  public void close() {
    closing.complete(null);
    setCaptureAwaited(false);
    setSnapshotBytes(0);
    retainLog(0);
  }
}
