// SPDX-License-Identifier: Apache-2.0
package io.quorate.text;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The queue between the application's log, which may block, and the threads that keep a promise
 * about time. All servers and clients of a process share it, as they share the log.
 *
 * <p>Its writer runs for as long as any such thread does, so a line needs no new thread. Lines keep
 * their order. Those that do not fit are dropped, and a line in their place counts them.
 *
 * <p>The workers for the disk and the state machine use the queue too, because a server needs them
 * to go on. Other threads log directly, which keeps their MDC. Replacing Netty's logger factory was
 * rejected, because the application shares it. Instead, each pipeline handles its own failures,
 * also that of the listening socket.
 *
 * <p>{@code close()} and the exit of the JVM wait up to a second for the queued lines, while
 * {@code Runtime.halt} does not.
 */
public final class LogQueue {
  static final int MAX_LINES = 10_000;
  private static final int MAX_CHARS = 2 << 20;

  /** Further lines that only errors may take, because they say why a server has stopped. */
  private static final int ERROR_LINES = 100;

  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
  private static final long REPORT_NANOS = 5 * SECOND;

  private static final SafeLogger LOG = SafeLogger.of(LogQueue.class);
  private static final LogQueue SHARED = new LogQueue();
  private static final ThreadLocal<@Nullable Boolean> IS_QUEUED = new ThreadLocal<>();
  private static volatile BooleanSupplier isBorrowed = () -> false;

  private static final class Line {
    final Runnable write;
    final int chars;

    /** Some logging systems choose the application's log by this loader. */
    final @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();

    /** Final once the line has left the queue. */
    long droppedAfter;

    Line(Runnable write, int chars) {
      this.write = write;
      this.chars = chars;
    }
  }

  // Guarded by this. An ArrayDeque loses its content if it cannot grow, and this one never has to.
  private final ArrayDeque<Line> lines = new ArrayDeque<>(MAX_LINES + ERROR_LINES + 1);
  private final List<Line> reports = new ArrayList<>();
  private long reportAt;
  private long chars;
  private long added;
  private long written;

  /** The last line for which a flush has waited in vain. */
  private long givenUpOn;

  private int users;
  private boolean hasWriter;
  private @Nullable Thread hook;
  private long nextStartAt = System.nanoTime();

  private LogQueue() {}

  /** Runs some work, usually all that of a thread, and queues the lines that it logs. */
  public static void run(Runnable work) {
    if (!cover()) {
      work.run();
      return;
    }

    SHARED.enter();
    try {
      work.run();
    } finally {
      SHARED.leave();
      IS_QUEUED.remove();
    }
  }

  /** Returns false if the lines of this thread have a target already. Waits if the heap is full. */
  private static boolean cover() {
    while (true) {
      try {
        if (IS_QUEUED.get() != null || SafeLogger.isRedirected()) {
          return false;
        }
        IS_QUEUED.set(true);
        return true;
      } catch (OutOfMemoryError _) {
        Thread.onSpinWait();
      }
    }
  }

  /** Runs a close like {@link #run}, and then flushes, unless the thread must not wait. */
  public static void runAndFlush(Runnable close) {
    try {
      run(close);
    } finally {
      if (!coversThisThread()) {
        flush();
      }
    }
  }

  /**
   * Waits up to a second for the lines so far, also on an interrupted thread. After a wait in vain,
   * no call waits until the log has caught up, so the many parts of a server share that second.
   */
  public static void flush() {
    if (!SafeLogger.isRedirected()) {
      SHARED.awaitWritten();
    }
  }

  /** Sets the test for a foreign thread that runs loops, too briefly and often for {@link #run}. */
  public static void coverBorrowedThreads(BooleanSupplier isCurrent) {
    isBorrowed = isCurrent;
  }

  static boolean coversThisThread() {
    return IS_QUEUED.get() != null || isBorrowed.getAsBoolean();
  }

  static void add(Runnable write, int chars) {
    SHARED.append(new Line(write, chars), 0);
  }

  static void addError(Runnable write, int chars) {
    SHARED.append(new Line(write, chars), ERROR_LINES);
  }

  /** Runs a report within a few seconds, or when the last user leaves. */
  static void later(Runnable report) {
    SHARED.plan(new Line(report, 0));
  }

  private synchronized void enter() {
    users++;
    wakeWriter();
  }

  private synchronized void leave() {
    if (--users == 0) {
      reportAt = System.nanoTime();
      notifyAll();
    }
  }

  private synchronized void append(Line line, int reserve) {
    if (isFull(reserve)) {
      lines.getLast().droppedAfter++;
    } else {
      lines.add(line);
      chars += line.chars;
      added++;
    }
    wakeWriter();
  }

  private boolean isFull(int reserve) {
    return lines.size() >= MAX_LINES + reserve || chars >= MAX_CHARS + reserve * 10_000L;
  }

  private synchronized void plan(Line report) {
    if (reports.isEmpty()) {
      reportAt = System.nanoTime() + REPORT_NANOS;
    }
    reports.add(report);
    wakeWriter();
  }

  private synchronized void awaitWritten() {
    long last = added;
    long deadline = System.nanoTime() + SECOND;
    boolean isInterrupted = false;
    while (written < last && written >= givenUpOn) {
      long left = deadline - System.nanoTime();
      if (left <= 0) {
        givenUpOn = last;
      }
      try {
        TimeUnit.NANOSECONDS.timedWait(this, left);
      } catch (InterruptedException _) {
        isInterrupted = true;
      }
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void wakeWriter() {
    notifyAll();
    if (!hasWriter && System.nanoTime() - nextStartAt >= 0) {
      try {
        newThread(this::writeAll).start();
        hasWriter = true;
        hook = flushAtExit();
      } catch (OutOfMemoryError _) {
        nextStartAt = System.nanoTime() + SECOND;
      }
    }
  }

  /** Inherits nothing from its creator, whose application may be undeployed before the others. */
  private static Thread newThread(Runnable work) {
    Thread thread = new Thread(null, work, "quorate-logging", 0, false);
    thread.setDaemon(true);
    thread.setContextClassLoader(null);
    return thread;
  }

  private void writeAll() {

    while (true) {
      try {
        Line line = take();
        if (line == null) {
          break;
        }
        write(line);
      } catch (Throwable _) {
        // The logger fails, the heap is full, or somebody has interrupted this thread.
      }
    }
  }

  private void removeHook() {
    try {
      if (hook != null) {
        Runtime.getRuntime().removeShutdownHook(hook);
      }
      hook = null;
    } catch (IllegalStateException _) {
      // The process is ending.
    }
  }

  /** The last lines of a process often say why it ends. Returns null if there can be no hook. */
  private @Nullable Thread flushAtExit() {
    try {
      Thread flush = newThread(this::awaitWritten);
      Runtime.getRuntime().addShutdownHook(flush);
      return flush;
    } catch (RuntimeException | OutOfMemoryError _) {
      return null;
    }
  }

  /** Waits for the next line. Returns null if the writer must end. */
  private synchronized @Nullable Line take() throws InterruptedException {
    while (true) {
      long untilReport = reports.isEmpty() ? Long.MAX_VALUE : reportAt - System.nanoTime();
      if (untilReport <= 0 && !isFull(0)) {
        append(reports.remove(0), 0);
      } else if (!lines.isEmpty()) {
        chars -= lines.getFirst().chars;
        return lines.removeFirst();
      } else if (users == 0 && reports.isEmpty()) {
        removeHook();
        hasWriter = false;
        return null;
      } else {
        TimeUnit.NANOSECONDS.timedWait(this, untilReport);
      }
    }
  }

  private void write(Line line) {
    try {
      Thread.currentThread().setContextClassLoader(line.loader);
      line.write.run();
      if (line.droppedAfter > 0) {
        LOG.warn(
            "lines dropped here, because the log was blocked or too slow: {}", line.droppedAfter);
      }
    } finally {
      Thread.currentThread().setContextClassLoader(null);
      synchronized (this) {
        written++;
        notifyAll();
      }
    }
  }
}
