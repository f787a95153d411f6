// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.cluster;

import io.quorate.cli.console.GroupResults;
import io.quorate.cli.console.Output;
import io.quorate.cli.console.ProgressBar;
import io.quorate.model.GroupId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/** Carries out a request for many groups, a limited number at a time. */
public final class GroupRunner {
  /** The request for one group. It may block, and fails by an exception. */
  public interface Task {
    void run(GroupId group) throws Exception;
  }

  private record End(GroupId group, @Nullable Throwable failure) {}

  private final int parallel;
  private final long giveUpAfterNanos;

  /**
   * Creates a runner.
   *
   * @param giveUpAfter time with failures and no success after which it begins no further group. A
   *     wrong address would otherwise cost one timeout for each group.
   */
  GroupRunner(int parallel, Duration giveUpAfter) {
    this.parallel = parallel;
    this.giveUpAfterNanos = giveUpAfter.toNanos();
  }

  /** Runs the task for each group, and adds the outcomes to {@code groupResults}. */
  public void run(
      Collection<GroupId> groups, Task task, GroupResults groupResults, ProgressBar progress)
      throws InterruptedException {
    List<GroupId> shuffled = new ArrayList<>(groups);
    // In a fixed order, groups that always fail could keep each run from reaching the others.
    Collections.shuffle(shuffled);
    Queue<GroupId> waiting = new ArrayDeque<>(shuffled);
    BlockingQueue<End> ends = new LinkedBlockingQueue<>();
    ExecutorService threads = Executors.newFixedThreadPool(parallel);
    try (progress) {
      long succeededAt = System.nanoTime();
      int failures = 0;
      for (int open = 0; open > 0 || !waiting.isEmpty(); open--) {
        for (; open < parallel && !waiting.isEmpty(); open++) {
          GroupId group = waiting.remove();
          threads.execute(() -> ends.add(attempt(group, task)));
        }
        End end = ends.take();
        progress.step();
        if (end.failure == null) {
          groupResults.onDone(end.group);
          succeededAt = System.nanoTime();
          failures = 0;
        } else {
          groupResults.onFailed(end.group, Output.reasonOf(end.failure));
          if (++failures >= parallel && System.nanoTime() - succeededAt >= giveUpAfterNanos) {
            waiting.forEach(group ->
                groupResults.onFailed(group, "not tried, because so many others have failed"));
            waiting.clear();
          }
        }
      }
    } finally {
      threads.shutdownNow();
    }
  }

  private static End attempt(GroupId group, Task task) {
    try {
      task.run(group);
      return new End(group, null);
    } catch (Throwable e) {
      return new End(group, e);
    }
  }
}
