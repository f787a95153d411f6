// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.storage;

import io.quorate.spi.LogWrite;
import io.quorate.text.Failures;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes of threads that start nodes. All threads that wait during a write share the next one. So a
 * server can start thousands of nodes without a sync for each of them.
 */
final class StartWrites {
  private final LogWriteWorker writer;
  private List<Waiting> waiting = new ArrayList<>();

  /** A batch of one thread. Guarded by the writer. */
  private static final class Waiting {
    final List<LogWrite> batch;
    boolean isDone;

    @Nullable
    Throwable failure;

    Waiting(List<LogWrite> batch) {
      this.batch = batch;
    }
  }

  StartWrites(LogWriteWorker writer) {
    this.writer = writer;
  }

  /** Writes a batch and waits until it is durable. */
  void write(List<LogWrite> batch) throws IOException {
    Waiting own = new Waiting(batch);
    synchronized (this) {
      waiting.add(own);
    }
    synchronized (writer) {
      if (!own.isDone) {
        writeAll();
      }
      if (own.failure != null) {
        throw new IOException(
            "the log cannot be written: " + Failures.describe(own.failure), own.failure);
      }
    }
  }

  private void writeAll() {
    List<Waiting> all;
    synchronized (this) {
      all = waiting;
      waiting = new ArrayList<>();
    }
    List<LogWrite> batch = new ArrayList<>();
    all.forEach(one -> batch.addAll(one.batch));
    Throwable failure = null;
    try {
      writer.writeNow(batch);
    } catch (Throwable e) {
      failure = e;
    }
    for (Waiting one : all) {
      one.isDone = true;
      one.failure = failure;
    }
  }
}
