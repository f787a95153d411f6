// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import io.quorate.text.Failures;
import io.quorate.text.SafeLogger;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A bounded number of threads that serve any number of workers. A worker with tasks waits in a
 * {@link TurnQueue} until a thread is free. So a slow worker keeps one thread busy, and the others
 * go on.
 *
 * <p>Waking a thread takes longer than many batches. So the pool wakes one thread at a time, and
 * that thread wakes the next one if workers still wait.
 *
 * <p>If workers wait and the {@link PoolSize} allows more threads, a <i>spare</i> thread watches
 * the queue. It joins the pool if the queue stands still, and ends if the queue is empty. It
 * watches at least once for the pool's patience, so that short bursts do not each start a thread. A
 * pool that has grown keeps only one idle thread, until it has its usual size again.
 *
 * <p>The threads start with the first worker and end with the last one, and nothing else ends them.
 * Any allocation can fail if the heap is full, so each change of the state either cannot fail or is
 * repeated. A thread that fails between two batches logs the failure and continues.
 */
public final class WorkerPool {
  private static final SafeLogger LOG = SafeLogger.limited(WorkerPool.class);

  /** Pause before another attempt if there is no memory. */
  private static final long MEMORY_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private final String name;
  private final PoolSize size;
  private final LongSupplier clock;
  private final @Nullable ClassLoader contextLoader;
  private final SafeLogger log;
  private final Object lock = new Object();

  // Guarded by lock.
  private final TurnQueue<QueuedWorker<?>> ready = new TurnQueue<>();
  private final WorkerAlarms alarms = new WorkerAlarms();

  /** Threads that sleep without a limit of time. The one that has worked last is the first. */
  private final Deque<Sleeper> sleepers;

  /** Thread that sleeps until the next alarm, or null if all other threads are busy. */
  private @Nullable Sleeper timekeeper;

  /** Thread that waits whether the pool needs it, or null. It does not count as a thread yet. */
  private @Nullable Thread spare;

  /** Number of times that a thread has taken a worker from the queue. */
  private long taken;

  /** Number of threads that were woken, and have not looked at the queue and the alarms yet. */
  private int waking;

  private int threads;

  /** Changes only under the lock. */
  private volatile int workers;

  /** A thread and the time until which it sleeps. */
  private static final class Sleeper {
    private final Thread thread;
    private volatile long until;
    private volatile boolean isAsleep;

    /** Guarded by the pool's lock. */
    private boolean isWaking;

    Sleeper(Thread thread) {
      this.thread = thread;
    }
  }

  private final class WorkerThread extends Thread {
    private final Sleeper sleeper = new Sleeper(this);

    /** Number of futures whose callbacks this thread is running. */
    private int callbacks;

    /** Worker that this thread runs, or null between two workers. */
    private @Nullable QueuedWorker<?> running;

    WorkerThread(String name) {
      super(name);
    }

    @Override
    public void run() {
      if (joins(this)) {
        work(this);
      }
    }

    boolean hasWork() {
      synchronized (lock) {
        if (!ready.isEmpty()) {
          return true;
        }
      }
      return running != null && running.hasTasks();
    }
  }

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
    // An ArrayDeque loses its content if it cannot grow. This one never has to.
    this.sleepers = new ArrayDeque<>(size.max());
  }

  /** Returns whether the calling thread belongs to the workers of any server. */
  public static boolean isCurrent() {
    return Thread.currentThread() instanceof WorkerThread;
  }

  /** Returns whether the calling thread belongs to a pool in which further tasks wait. */
  static boolean hasCurrentThreadWork() {
    return Thread.currentThread() instanceof WorkerThread thread && thread.hasWork();
  }

  /** Notes that the calling thread begins (1) or ends (-1) to run the callbacks of a future. */
  public static void countCallbacks(int change) {
    if (Thread.currentThread() instanceof WorkerThread thread) {
      thread.callbacks += change;
    }
  }

  /** Returns whether the caller is a callback of a future, on a thread of any server. */
  public static boolean isInCallback() {
    return Thread.currentThread() instanceof WorkerThread thread && thread.callbacks > 0;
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
        while (wakeOne()) {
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
    Thread thread = new WorkerThread(size.max() == 1 ? name : name + "-" + (threads + 1));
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
      LockSupport.parkNanos(this, size.patience().toNanos());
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
      } catch (OutOfMemoryError e) {
        LockSupport.parkNanos(this, MEMORY_PAUSE_NANOS);
      }
    }
  }

  /** Sees to it that a thread is waking, or starts another one if all are busy. */
  private void callForHelp() {
    if (waking == 0 && !wakeOne()) {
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
    } catch (Throwable e) {
      // The system cannot start a thread now. The other threads do the work.
    }
  }

  /** Finds one of the usual threads for the alarms. The busy ones may block for ever. */
  private void callForRelief() {
    if (waking == 0 && !wakeOne() && threads < size.usual()) {
      addThread();
    }
  }

  /** Runs this worker at a time, unless an earlier alarm for it exists. */
  void runAt(long time, QueuedWorker<?> worker) {
    synchronized (lock) {
      if (worker.alarm.accepts(time)) {
        addAlarm(time, worker);
        if (timekeeper == null) {
          if (!isAboutToLookAtAlarms(worker)) {
            callForRelief();
          }
        } else if (time < timekeeper.until) {
          wake(timekeeper);
        }
      }
    }
  }

  /** Returns whether the caller is a thread of this pool that has run or rung this worker. */
  private static boolean isAboutToLookAtAlarms(QueuedWorker<?> worker) {
    return Thread.currentThread() instanceof WorkerThread thread
        && (thread.running == null || thread.running == worker);
  }

  /** Wakes one sleeping thread. Returns false if there is none. */
  private boolean wakeOne() {
    Sleeper next = sleepers.pollFirst();
    if (next == null) {
      next = timekeeper;
    }
    if (next == null) {
      return false;
    }
    wake(next);
    return true;
  }

  private void wake(Sleeper sleeper) {
    if (sleeper == timekeeper) {
      timekeeper = null;
    }
    if (!sleeper.isWaking) {
      sleeper.isWaking = true;
      waking++;
    }
    sleeper.isAsleep = false;
    if (sleeper.thread != Thread.currentThread()) {
      LockSupport.unpark(sleeper.thread);
    }
  }

  private void work(WorkerThread thread) {
    Sleeper self = thread.sleeper;
    boolean isFailing = false;
    while (true) {
      try {
        QueuedWorker<?> next = next(self);
        if (next == null) {
          return;
        }
        isFailing = false;
        thread.running = next;
        boolean again = next.run(true);
        thread.running = null;
        if (again) {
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
      sleepers.remove(self);
      wake(self);
      hasWoken(self);
      delegate();
    }
  }

  private void hasWoken(Sleeper self) {
    if (self.isWaking) {
      self.isWaking = false;
      waking--;
    }
  }

  /** Finds another thread for the queue or the alarms, because the caller will be busy. */
  private void delegate() {
    if (!ready.isEmpty()) {
      callForHelp();
    } else if (timekeeper == null && !alarms.isEmpty()) {
      callForRelief();
    }
  }

  /** Logs a failure after which the calling thread continues. Never throws. */
  void logSurvived(Throwable failure) {
    try {
      Failures.log(log, name + " failed between two tasks, and continues", failure);
    } catch (Throwable e) {
      // There is no memory for the message.
    }
  }

  /** Returns the next worker that has something to do, or null if this thread must end. */
  private @Nullable QueuedWorker<?> next(Sleeper self) {
    while (true) {
      synchronized (lock) {
        hasWoken(self);
        long now = now();
        ringAlarms(now);
        QueuedWorker<?> next = ready.poll(now);
        if (next != null) {
          taken++;
          delegate();
          return next;
        }
        if (workers == 0 || (threads > size.usual() && timekeeper != null)) {
          threads--;
          return null;
        }
        fallAsleep(self);
      }
      sleep(self);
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

  private void fallAsleep(Sleeper self) {
    self.isAsleep = true;
    if (timekeeper == null) {
      timekeeper = self;
      self.until = alarms.isEmpty() ? Long.MAX_VALUE : alarms.firstTime();
    } else {
      sleepers.addFirst(self);
      self.until = Long.MAX_VALUE;
    }
  }

  /** Waits until another thread wakes this one, or until the next alarm. */
  private void sleep(Sleeper self) {
    while (self.isAsleep) {
      long now = now();
      if (now - self.until >= 0) {
        synchronized (lock) {
          wake(self);
        }
      } else if (self.until == Long.MAX_VALUE) {
        LockSupport.park(this);
      } else {
        LockSupport.parkNanos(this, self.until - now);
      }
      // An interrupted thread cannot sleep.
      Thread.interrupted();
    }
  }
}
