// SPDX-License-Identifier: Apache-2.0
package io.quorate.model.internal;

import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The decision of the cluster about an entry whose command or timer failed on at least one server.
 * The leader appends the decision to the log, and it takes effect when it is committed. If there
 * are several decisions about an entry, the first one counts.
 *
 * <pre>
 *   OUTCOME:    index (8)  failed (1)  reason
 *   EXTENSION:  kind of the extension: 3 (4)  index (8)  calls (4)  fails the command (1)
 *               size of the timer's reason (4)  timer's reason  command's reason
 * </pre>
 *
 * <p>A failed timer needs the extension, at which preview 10 stops. It would take an
 * {@code OUTCOME} for that of the command, and run the timer.
 *
 * <p>Design: {@code docs/design/commands.md}.
 *
 * @param index index of the entry
 * @param failed true if the command or a timer counts as failed, so that no server's state contains
 *     it. False if both count as applied; a server that cannot apply them must then stop.
 * @param reason text of the exception with which the command failed, or else that of the timer;
 *     empty if both were applied
 * @param timer the timer that failed before the entry, or null
 */
public record CommandOutcome(
    long index, boolean failed, String reason, @Nullable FailedTimer timer) {
  /** The number of {@link #timerCalls} if no timer has failed. */
  public static final int ALL_CALLS = Integer.MAX_VALUE;

  private static final int MAX_REASON = 4096;

  /** A timer can fail again and again, and the core keeps its outcomes in memory. */
  private static final int MAX_TIMER_REASON = 512;

  private static final int EXTENSION = 3;
  private static final int EXTENSION_BYTES = 3 * Integer.BYTES + Long.BYTES + 1;

  /**
   * A timer that has failed before an entry.
   *
   * @param calls number of the calls before this entry that have succeeded, and stay in the state
   * @param reason text of the exception
   * @param failsCommand whether the entry has a command that fails too
   */
  public record FailedTimer(int calls, String reason, boolean failsCommand) {
    public FailedTimer {
      if (calls < 0 || calls == ALL_CALLS) {
        throw new IllegalArgumentException("a timer cannot fail after " + calls + " calls");
      }
      reason = cut(reason, MAX_TIMER_REASON);
    }
  }

  public CommandOutcome {
    if (index < 1) {
      throw new IllegalArgumentException("a command cannot have the index " + index);
    }
    reason = timer == null || timer.failsCommand ? cut(reason, MAX_REASON) : timer.reason;
  }

  /** Creates the outcome of an entry before which no timer has failed. */
  public CommandOutcome(long index, boolean failed, String reason) {
    this(index, failed, reason, null);
  }

  private static String cut(String text, int length) {
    return text.length() > length ? text.substring(0, length) : text;
  }

  /** Returns whether the command of the entry counts as failed. */
  public boolean failsCommand() {
    return timer == null ? failed : timer.failsCommand;
  }

  /** Returns how many calls of timers may precede the entry. */
  public int timerCalls() {
    return timer == null ? ALL_CALLS : timer.calls;
  }

  /** Returns the kind of the entry. */
  public EntryKind kind() {
    return timer == null ? EntryKind.OUTCOME : EntryKind.EXTENSION;
  }

  /** Returns the payload of the entry. */
  public Bytes toBytes() {
    Bytes text = Bytes.utf8(timer == null || timer.failsCommand ? reason : "");
    ByteBuffer buffer;
    if (timer == null) {
      buffer = ByteBuffer.allocate(Long.BYTES + 1 + text.size());
      buffer.putLong(index).put((byte) (failed ? 1 : 0));
    } else {
      Bytes ofTimer = Bytes.utf8(timer.reason);
      buffer = ByteBuffer.allocate(EXTENSION_BYTES + ofTimer.size() + text.size());
      buffer.putInt(EXTENSION).putLong(index).putInt(timer.calls);
      ofTimer.writeTo(buffer.put((byte) (timer.failsCommand ? 1 : 0)).putInt(ofTimer.size()));
    }
    text.writeTo(buffer);
    return Bytes.wrap(buffer.array());
  }

  /** Returns whether an entry contains an outcome. */
  public static boolean isIn(LogEntry entry) {
    return entry.kind() == EntryKind.OUTCOME
        || (entry.kind() == EntryKind.EXTENSION
            && entry.payload().size() >= EXTENSION_BYTES
            && entry.payload().asByteBuffer().getInt() == EXTENSION);
  }

  /**
   * Returns the outcome of an entry for which {@link #isIn} holds.
   *
   * @throws IllegalArgumentException if the payload does not contain an outcome
   */
  public static CommandOutcome of(LogEntry entry) {
    if (entry.kind() == EntryKind.OUTCOME) {
      return fromBytes(entry.payload());
    }
    ByteBuffer header = entry.payload().from(Integer.BYTES).asByteBuffer();
    long index = header.getLong();
    int calls = header.getInt();
    boolean failsCommand = header.get() != 0;
    int size = header.getInt();
    Bytes texts = entry.payload().from(EXTENSION_BYTES);
    if (size < 0 || size > texts.size()) {
      throw new IllegalArgumentException("the bytes of a timer's outcome are incomplete");
    }
    FailedTimer timer = new FailedTimer(calls, texts.until(size).toUtf8(), failsCommand);
    return new CommandOutcome(index, true, texts.from(size).toUtf8(), timer);
  }

  /**
   * Returns the outcome in the payload of an {@code OUTCOME} entry.
   *
   * @throws IllegalArgumentException if the bytes do not contain an outcome
   */
  public static CommandOutcome fromBytes(Bytes bytes) {
    try {
      ByteBuffer buffer = bytes.asByteBuffer();
      long index = buffer.getLong();
      boolean failed = buffer.get() != 0;
      return new CommandOutcome(index, failed, Bytes.copyOf(buffer).toUtf8());
    } catch (BufferUnderflowException e) {
      throw new IllegalArgumentException("the bytes of a command's outcome are incomplete", e);
    }
  }
}
