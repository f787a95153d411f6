// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.request;

import io.quorate.RaftListener;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.context.NodeEvent;
import io.quorate.runtime.context.NodeObserver;
import io.quorate.runtime.worker.Workers;
import io.quorate.text.Failures;
import io.quorate.text.SafeLogger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedList;
import java.util.List;
import java.util.Queue;

/**
 * Calls users' code on a separate worker: listeners, and the callbacks of failed requests and of
 * operators' requests. So this code delays neither the protocol nor the state machine. If other
 * groups wait for the thread, the turn of this one ends between two calls.
 */
public final class CallbackExecutor implements Workers.Handler<Runnable>, NodeObserver {
  private static final SafeLogger LOG = SafeLogger.limited(CallbackExecutor.class);

  @SuppressWarnings("UnnecessaryLambda") // Its first use must need no memory.
  private static final Runnable NEXT_TURN = () -> {};

  private final List<RaftListener> listeners;
  private final Workers.Worker<Runnable> worker;

  /** Calls that earlier turns have left. */
  @SuppressWarnings("JdkObsolete") // An ArrayDeque loses its content if it cannot grow.
  private final Queue<Iterator<Runnable>> left = new LinkedList<>();

  public CallbackExecutor(List<RaftListener> listeners, Workers.Worker<Runnable> worker) {
    this.listeners = listeners;
    this.worker = worker;
  }

  /** Starts the worker. */
  public void start(NodeContext node) {
    node.start(worker, this);
  }

  /** Closes the worker, and waits at most this time for the calls in its queue. */
  public void close(Duration limit) {
    worker.close(limit);
  }

  @Override
  public void on(NodeEvent event) {
    for (RaftListener listener : listeners) {
      worker.post(() -> event.tell(listener));
    }
  }

  /** Runs a call on the worker, or on this thread if the worker has been closed. */
  public void run(Runnable call) {
    if (!worker.post(call)) {
      runGuarded(call);
    }
  }

  /**
   * Fails a request. The callbacks of its future run on the worker. The request of a remote client
   * has no callbacks of the application, and ends at once, so that it waits for no listener.
   */
  public void fail(PendingRequest<?> request, Throwable failure) {
    if (request.isRemote()) {
      try {
        request.fail(failure);
        return;
      } catch (OutOfMemoryError _) {
        // The request may not have ended yet, so the worker tries again.
      }
    }
    run(() -> request.failSurely(failure));
  }

  @Override
  public long handle(List<Runnable> calls) {
    for (Iterator<Runnable> earlier = left.peek(); earlier != null; earlier = left.peek()) {
      if (!earlier.hasNext()) {
        left.remove();
      } else if (endsTurn(calls, 0)) {
        return Long.MAX_VALUE;
      } else {
        runGuarded(earlier.next());
      }
    }
    // This worker must outlive a full heap, and an iterator or a lambda would need memory.
    for (int i = 0; i < calls.size() && !endsTurn(calls, i); i++) {
      runGuarded(calls.get(i));
    }
    return Long.MAX_VALUE;
  }

  /**
   * Leaves the calls from this position on to the next turn, if this one is over. A worker that is
   * closed or has no memory runs them all, because each may complete a future.
   */
  private boolean endsTurn(List<Runnable> calls, int position) {
    try {
      return worker.isTurnOver()
          && worker.post(NEXT_TURN)
          && left.add(new ArrayList<>(calls.subList(position, calls.size())).iterator());
    } catch (OutOfMemoryError _) {
      return false;
    }
  }

  private static void runGuarded(Runnable call) {
    try {
      call.run();
    } catch (Throwable e) {
      try {
        Failures.log(LOG, "a listener or callback failed", e);
      } catch (OutOfMemoryError again) {
        // The failure cannot be logged.
      }
    }
  }
}
