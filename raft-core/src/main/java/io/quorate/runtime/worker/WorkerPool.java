// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import io.quorate.runtime.worker.IdleThreads.Sleeper;
import io.quorate.text.Failures;
import io.quorate.text.SafeLogger;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A bounded number of threads that serve any number of workers. A worker with tasks waits in a
 * {@link FairQueue} until a thread is free. So a slow worker keeps one thread busy, and the others
 * go on.
 *
 * <p>Waking a thread takes longer than many batches. So the pool wakes one thread at a time, and
 * that thread wakes the next one if workers still wait.
 *
 * <p>If workers wait and the {@link PoolSize} allows more threads, a <i>spare</i> thread monitors
 * the queue. It joins the pool if the queue stands still, and ends if the queue is empty. It
 * monitors at least once in each {@link PoolSize#growAfter}, so that short bursts do not each start
 * a thread. A pool that has grown keeps only one idle thread, until it has its usual size again.
 *
 * <p>The threads start with the first worker and end with the last one, and nothing else ends them.
 * Any allocation can fail if the heap is full, so each change of the state either cannot fail or is
 * repeated. A thread that fails between two batches logs the failure and continues.
 */
final class WorkerPool {
  private static final SafeLogger LOG = SafeLogger.limited(WorkerPool.class);

  /** Pause before another attempt if there is no memory. */
  private static final long MEMORY_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private final String name;
  final PoolSize size;
  private final LongSupplier clock;
  private final @Nullable ClassLoader contextLoader;
  private final SafeLogger log;
  private final Object lock = new Object();

  // Guarded by lock.
  private final FairQueue<QueuedWorker<?>> ready = new FairQueue<>();
  private final WorkerAlarms alarms = new WorkerAlarms();
  private final IdleThreads idle;

  /** Thread that waits whether the pool needs it, or null. It does not count as a thread yet. */
  private @Nullable Thread spare;

  /** Number of times that a thread has taken a worker from the queue. */
  private long taken;

  private int threads;

  /** Changes only under the lock. */
  private volatile int workers;

  /**
   * Creates threads that start with the first worker.
   *
   * @param clock clock for the deadlines of the workers, in nanoseconds
   * @param contextLoader context class loader of the threads
   */
  WorkerPool(String name, PoolSize size, LongSupplier clock, @Nullable ClassLoader contextLoader) {
    this(name, size, clock, contextLoader, LOG);
  }

  WorkerPool(
      String name,
      PoolSize size,
      LongSupplier clock,
      @Nullable ClassLoader contextLoader,
      SafeLogger log) {
    this.log = log;
    this.name = name;
    this.size = size;
    this.clock = clock;
    this.contextLoader = contextLoader;
    this.idle = new IdleThreads(size.max());
  }

  long now() {
    return clock.getAsLong();
  }

  String name() {
    return name;
  }

  /** Returns whether several workers use these threads. */
  boolean isShared() {
    return workers > 1;
  }

  boolean hasReadyWorkers() {
    synchronized (lock) {
      return !ready.isEmpty();
    }
  }

  /** Returns whether a worker waits for a thread, also one whose alarm no thread has noticed. */
  boolean isAwaited(long now) {
    synchronized (lock) {
      return !ready.isEmpty() || (!alarms.isEmpty() && now - alarms.firstTime() >= 0);
    }
  }

  long waitedNanos(QueuedWorker<?> worker) {
    synchronized (lock) {
      return ready.waitedNanos(worker.place);
    }
  }

  /** Adds a worker. Starts the first thread if there is none. */
  void addWorker() {
    synchronized (lock) {
      workers = workers + 1;
      if (threads == 0) {
        try {
          startThread();
        } catch (Throwable e) {
          workers = workers - 1;
          throw e;
        }
      }
    }
  }

  /** Removes a worker that has ended, and its alarm. The threads end with the last worker. */
  void removeWorker(QueuedWorker<?> worker) {
    synchronized (lock) {
      alarms.removeForEver(worker.alarm);
      workers = workers - 1;
      if (workers == 0) {
        while (idle.wakeOne()) {
          // Each thread ends when it finds no worker.
        }
        LockSupport.unpark(spare);
      }
    }
  }

  private void startThread() {
    newThread();
    threads++;
  }

  private Thread newThread() {
    String numbered = size.max() == 1 ? name : name + "-" + (threads + 1);
    Thread thread = new WorkerThread(this, numbered, size.stackBytes());
    thread.setDaemon(true);
    thread.setContextClassLoader(contextLoader);
    thread.start();
    return thread;
  }

  /** Returns whether a new thread may work. A spare thread first waits until that is decided. */
  private boolean joins(Thread thread) {
    long seen = -1;
    boolean hasWaited = false;
    while (true) {
      synchronized (lock) {
        if (thread != spare) {
          return true;
        }
        if (workers == 0 || (hasWaited && ready.isEmpty())) {
          spare = null;
          return false;
        }
        if (taken == seen) {
          spare = null;
          threads++;
          // The next worker may block this thread too.
          addThread();
          return true;
        }
        // An empty queue does not stand still.
        seen = ready.isEmpty() ? -1 : taken;
      }
      LockSupport.parkNanos(this, size.growAfter().toNanos());
      hasWaited = true;
    }
  }

  /** Lets a thread run this worker as soon as one is free. */
  void run(QueuedWorker<?> worker) {
    synchronized (lock) {
      ready.add(worker.place, now());
      callForHelp();
    }
  }

  /**
   * Queues this worker and those of the others that need this pool, before it wakes a thread. That
   * thread could otherwise empty the queue and fall asleep after each of them.
   */
  void runTogether(QueuedWorker<?> worker, ReadyWorkers others) {
    synchronized (lock) {
      long now = now();
      ready.add(worker.place, now);
      others.moveTo(ready, this, now);
      callForHelp();
    }
  }

  /** Adds an alarm, even if that must wait for memory. */
  private void addAlarm(long time, QueuedWorker<?> worker) {
    while (true) {
      try {
        alarms.set(worker.alarm, time);
        return;
      } catch (OutOfMemoryError _) {
        LockSupport.parkNanos(this, MEMORY_PAUSE_NANOS);
      }
    }
  }

  /** Sees to it that a thread is waking, or starts another one if all are busy. */
  private void callForHelp() {
    if (!idle.ensureWaking()) {
      addThread();
    }
  }

  private void addThread() {
    try {
      if (threads < size.usual()) {
        startThread();
      } else if (threads < size.max() && spare == null) {
        spare = newThread();
      }
    } catch (Throwable _) {
      // The system cannot start a thread now. The other threads do the work.
    }
  }

  /** Finds one of the usual threads for the alarms. The busy ones may block for ever. */
  private void callForRelief() {
    if (!idle.ensureWaking() && threads < size.usual()) {
      addThread();
    }
  }

  /** Runs this worker at a time, unless an earlier alarm for it exists. */
  void runAt(long time, QueuedWorker<?> worker) {
    synchronized (lock) {
      if (worker.alarm.accepts(time)) {
        addAlarm(time, worker);
        if (idle.hasTimekeeper()) {
          idle.onAlarmSet(time);
        } else if (!WorkerThread.isAboutToLookAtAlarms(worker)) {
          callForRelief();
        }
      }
    }
  }

  /** Runs workers on a new thread, until the pool does not need that thread. */
  void serve(WorkerThread thread) {
    if (!joins(thread)) {
      return;
    }
    Sleeper self = thread.sleeper;
    boolean isFailing = false;
    while (true) {
      try {
        QueuedWorker<?> next = next(self);
        if (next == null) {
          return;
        }
        isFailing = false;
        if (thread.runTurn(next)) {
          synchronized (lock) {
            ready.add(next.place, next.handledAt());
          }
        }
      } catch (Throwable e) {
        stepAside(self);
        if (!isFailing) {
          logSurvived(e);
        }
        isFailing = true;
        Thread.interrupted();
        LockSupport.parkNanos(this, MEMORY_PAUSE_NANOS);
      }
    }
  }

  /** Leaves the queue and the alarms to other threads. The caller may hang in the log next. */
  private void stepAside(Sleeper self) {
    synchronized (lock) {
      idle.remove(self);
      delegate();
    }
  }

  /** Finds another thread for the queue or the alarms, because the caller will be busy. */
  private void delegate() {
    if (!ready.isEmpty()) {
      callForHelp();
    } else if (!idle.hasTimekeeper() && !alarms.isEmpty()) {
      callForRelief();
    }
  }

  /** Logs a failure after which the calling thread continues. Never throws. */
  void logSurvived(Throwable failure) {
    try {
      Failures.log(log, name + " failed between two tasks, and continues", failure);
    } catch (Throwable _) {
      // There is no memory for the message.
    }
  }

  /** Returns the next worker that has something to do, or null if this thread must end. */
  private @Nullable QueuedWorker<?> next(Sleeper self) {
    while (true) {
      synchronized (lock) {
        idle.onWoken(self);
        long now = now();
        ringAlarms(now);
        QueuedWorker<?> next = ready.poll(now);
        if (next != null) {
          taken++;
          delegate();
          return next;
        }
        if (workers == 0 || (threads > size.usual() && idle.hasTimekeeper())) {
          threads--;
          return null;
        }
        idle.add(self, alarms.isEmpty() ? Long.MAX_VALUE : alarms.firstTime());
      }
      if (!self.sleep(clock)) {
        synchronized (lock) {
          idle.wake(self);
        }
      }
    }
  }

  /** Makes the workers ready whose time has come. */
  private void ringAlarms(long now) {
    while (!alarms.isEmpty() && now - alarms.firstTime() >= 0) {
      long time = alarms.firstTime();
      QueuedWorker<?> worker = alarms.removeFirst();
      if (worker.isDue(now)) {
        ready.add(worker.place, time);
      }
    }
  }
}
