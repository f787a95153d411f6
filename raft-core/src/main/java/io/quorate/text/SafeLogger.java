// SPDX-License-Identifier: Apache-2.0
package io.quorate.text;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;

/**
 * The logger of the library, except for the Spring Boot starter and the JSON format, which use
 * SLF4J directly. It logs with SLF4J, and makes each line and each stack trace
 * {@linkplain Printable printable}. As in SLF4J, an exception as the last argument is logged with
 * its stack trace.
 *
 * <p>The lines of a thread that keeps a promise about time go through the {@link LogQueue}.
 *
 * <p>A thread can redirect its lines. A simulation does so, because its servers fail as planned,
 * and nobody needs to read about that while all goes well.
 */
public final class SafeLogger {
  /** Number of lines of one kind that a limited logger writes at once. */
  static final int BURST = 100;

  /** Number of kinds with a budget of their own. All further kinds share one. */
  private static final int MAX_KINDS = 100;

  /** Size as which an exception counts in the queue. */
  private static final int TRACE_CHARS = 4000;

  private static final ThreadLocal<@Nullable Consumer<String>> TARGET = new ThreadLocal<>();

  private final Logger logger;

  /** Runs a task after a few seconds. Null if the lines have no limit. */
  private final @Nullable Executor later;

  private final Map<String, LogRateLimit> budgets = new ConcurrentHashMap<>();

  private final boolean isAlwaysQueued;

  SafeLogger(String name, @Nullable Executor later) {
    this(name, later, false);
  }

  private SafeLogger(String name, @Nullable Executor later, boolean isAlwaysQueued) {
    this.isAlwaysQueued = isAlwaysQueued;
    this.logger = LoggerFactory.getLogger(name);
    this.later = later;
  }

  /** Returns a logger that writes every line. */
  public static SafeLogger of(Class<?> type) {
    return of(type.getName());
  }

  /** Returns a logger with this name that writes every line. */
  public static SafeLogger of(String name) {
    return new SafeLogger(name, null);
  }

  /**
   * Returns a logger with a {@link LogRateLimit} for each kind of line, so that the volume of the
   * log does not grow with the number of groups or requests. Lines of one kind have the same level
   * and format, or the same type of exception.
   */
  public static SafeLogger limited(Class<?> type) {
    return new SafeLogger(type.getName(), LogQueue::later);
  }

  /**
   * Returns a {@linkplain #limited limited} logger for which no thread waits, not even a user's.
   */
  public static SafeLogger queued(Class<?> type) {
    return new SafeLogger(type.getName(), LogQueue::later, true);
  }

  /** Runs an action. All lines that this thread logs meanwhile go to the target, except details. */
  public static void redirect(Consumer<String> target, Runnable action) {
    Consumer<String> outer = TARGET.get();
    TARGET.set(target);
    try {
      action.run();
    } finally {
      if (outer == null) {
        TARGET.remove();
      } else {
        TARGET.set(outer);
      }
    }
  }

  /** Returns whether the lines of this thread are redirected. */
  public static boolean isRedirected() {
    return TARGET.get() != null;
  }

  /** Logs a detail for developers. */
  public void debug(String format, @Nullable Object... arguments) {
    if (logger.isDebugEnabled()) {
      write(logger::debug, Level.DEBUG, format, arguments);
    }
  }

  /** Logs something that is expected. */
  public void info(String format, @Nullable Object... arguments) {
    log(Level.INFO, format, format, arguments);
  }

  /** Logs something that an operator should know. */
  public void warn(String format, @Nullable Object... arguments) {
    log(Level.WARN, format, format, arguments);
  }

  /** Logs a failure. */
  public void error(String format, @Nullable Object... arguments) {
    log(Level.ERROR, format, format, arguments);
  }

  /** Logs a message that is not a format, and the stack trace of the exception. */
  void failure(String message, Throwable failure) {
    log(Level.ERROR, failure.getClass().getName(), "{}", message, failure);
  }

  private void log(Level level, String kind, String format, @Nullable Object... arguments) {
    Consumer<String> target = TARGET.get();
    if (target != null) {
      FormattingTuple line = MessageFormatter.arrayFormat(format, arguments);
      Throwable failure = line.getThrowable();
      String cause = failure == null ? "" : ": " + Failures.describe(failure);
      target.accept(level + " " + Printable.line(line.getMessage()) + cause);
    } else if (level == Level.INFO && logger.isInfoEnabled()) {
      limit(logger::info, level, kind, format, arguments);
    } else if (level == Level.WARN && logger.isWarnEnabled()) {
      limit(logger::warn, level, kind, format, arguments);
    } else if (level == Level.ERROR && logger.isErrorEnabled()) {
      limit(logger::error, level, kind, format, arguments);
    }
  }

  private void limit(
      Output output, Level level, String kind, String format, @Nullable Object[] arguments) {
    if (later == null) {
      write(output, level, format, arguments);
      return;
    }
    long now = System.nanoTime();
    String key = level + kind;
    LogRateLimit budget = budgets.computeIfAbsent(
        budgets.size() < MAX_KINDS || budgets.containsKey(key) ? key : "",
        _ -> new LogRateLimit(BURST, now));
    String end = budget.take(now);
    if (end != null) {
      write(output, level, format + end, arguments);
    } else if (budget.planReport()) {
      // After a single burst, no further line comes that could carry the count.
      later.execute(() -> {
        long count = budget.takeLeftOut();
        if (count > 0) {
          write(
              output,
              level,
              "lines left out: {}, of this kind: {}",
              count,
              kind.replace("{}", "..."));
        }
      });
    }
  }

  private void write(Output output, Level level, String format, @Nullable Object... arguments) {
    FormattingTuple line = MessageFormatter.arrayFormat(format, arguments);
    Throwable failure = line.getThrowable();
    String text = Printable.line(line.getMessage());
    Throwable trace = failure == null ? null : PrintableFailure.of(failure);
    if (isAlwaysQueued || LogQueue.coversThisThread()) {
      Runnable write = () -> writeQueued(output, text, trace);
      int chars = text.length() + (trace == null ? 0 : TRACE_CHARS);
      if (level == Level.ERROR) {
        LogQueue.addError(write, chars);
      } else {
        LogQueue.add(write, chars);
      }
    } else {
      output.write(text, trace);
    }
  }

  private static void writeQueued(Output output, String text, @Nullable Throwable trace) {
    try {
      output.write(text, trace);
    } catch (Throwable broken) {
      if (trace != null) {
        output.write(
            text + ": " + Failures.describe(trace) + " (its stack trace cannot be printed)", null);
      }
    }
  }

  private enum Level {
    DEBUG,
    INFO,
    WARN,
    ERROR
  }

  /** The method of SLF4J for one level. */
  private interface Output {
    void write(String line, @Nullable Throwable failure);
  }
}
