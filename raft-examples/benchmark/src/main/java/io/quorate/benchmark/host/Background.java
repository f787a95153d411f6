// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import io.quorate.benchmark.engine.ChildMain;
import io.quorate.benchmark.engine.LoadLoop;
import io.quorate.benchmark.engine.LoadResult;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/** The requests that a process sends while the benchmark watches an event. A failure ends it. */
public final class Background {
  private static final int RATE = 200;
  private static final int COMMAND_BYTES = 256;

  private final Target target;
  private CompletableFuture<LoadResult> writes = new CompletableFuture<>();
  private CompletableFuture<?> event = new CompletableFuture<>();
  private CompletableFuture<Long> firstWrite = new CompletableFuture<>();
  private volatile boolean isWriting;

  Background(Target target) {
    this.target = target;
  }

  /** Starts commands at a rate that leaves the cores to the event. */
  public void startWrites() {
    isWriting = true;
    writes = inThread(
        () -> LoadLoop.open(target::send, RATE, COMMAND_BYTES).measureWhile(() -> isWriting));
  }

  public LoadResult stopWrites() {
    isWriting = false;
    return writes.join();
  }

  /** Watches a request that has begun an event. */
  public void watch(CompletableFuture<?> request) {
    event = inThread(request::get);
  }

  public boolean isAnswered() {
    return event.isDone();
  }

  /** Checks each millisecond whether this server leads, and then writes a command. */
  public void writeOnceLeading() {
    CompletableFuture<Long> result = new CompletableFuture<>();
    firstWrite = result;
    var _ = inThread(() -> {
      while (!result.isDone()) {
        if (target.takesLoad()
            && target
                .send(new byte[COMMAND_BYTES])
                .handle((it, failure) -> failure == null)
                .get()) {
          result.complete(System.nanoTime());
        }
        Thread.sleep(1);
      }
      return true;
    });
  }

  public boolean hasWritten() {
    return firstWrite.isDone();
  }

  /** Ends {@link #writeOnceLeading}. Returns the time of its success, or the greatest number. */
  public long firstWriteNanos() {
    firstWrite.complete(Long.MAX_VALUE);
    return firstWrite.join();
  }

  private static <T> CompletableFuture<T> inThread(Callable<T> work) {
    CompletableFuture<T> result = new CompletableFuture<>();
    Runnable task = () -> {
      try {
        result.complete(work.call());
      } catch (Throwable e) {
        ChildMain.fail(e);
      }
    };
    new Thread(task, "background").start();
    return result;
  }
}
