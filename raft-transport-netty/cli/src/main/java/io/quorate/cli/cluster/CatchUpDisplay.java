// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.cluster;

import io.quorate.cli.console.Output;
import io.quorate.cli.status.ChangeSummary;
import io.quorate.concurrent.Waits;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.overview.Overview;
import io.quorate.transport.netty.tool.ToolClient;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** Prints the progress of new voters while a command waits for its change. */
final class CatchUpDisplay implements AutoCloseable {
  private static final long PAUSE_MILLIS = 2_000;

  private final Output output;
  private final Thread thread;

  /** Guarded by this. */
  private List<String> shown = List.of();

  /** Guarded by this. */
  private boolean isClosed;

  /**
   * Begins to watch.
   *
   * @param only the group of the change, or null for all
   */
  CatchUpDisplay(RaftClient<Bytes, Bytes> client, @Nullable GroupId only, Output output) {
    this.output = output;
    thread = new Thread(() -> watch(client, only), "quorate-progress");
    thread.setDaemon(true);
    thread.start();
  }

  private void watch(RaftClient<Bytes, Bytes> client, @Nullable GroupId only) {
    try {
      while (true) {
        Thread.sleep(PAUSE_MILLIS);
        try {
          ToolClient tool = ToolClient.of(client);
          show(Waits.get(tool.relay(Waits.get(tool.overview(only)), only)).overview());
        } catch (ExecutionException _) {
          // The command reports its own failures, and the next look may succeed.
        }
      }
    } catch (InterruptedException _) {
      // The command has ended.
    }
  }

  private synchronized void show(Overview overview) {
    List<ChangeSummary> changes = ChangeSummary.of(overview).stream()
        .filter(change -> !change.joiners().isEmpty())
        .toList();
    List<String> lines = changes.stream().map(ChangeSummary::progress).toList();
    if (isClosed || lines.isEmpty() || lines.equals(shown)) {
      return;
    }
    lines.forEach(output::note);
    if (shown.isEmpty()) {
      output.note(
          "The change goes on if you stop this command. \"quorate status\" says how to cancel it.");
    }
    shown = lines;
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    thread.interrupt();
  }
}
