// SPDX-License-Identifier: Apache-2.0
package io.quorate.model.internal;

import io.quorate.model.Bytes;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/**
 * The decision of the cluster about a command that failed on at least one server. The leader
 * appends the decision to the log, and it takes effect when it is committed. If there are several
 * decisions about a command, the first one counts.
 *
 * <p>Design: {@code docs/design/commands.md}.
 *
 * @param index index of the command
 * @param failed true if the command counts as failed, so that no server's state contains it. False
 *     if it counts as applied; a server that cannot apply it must then stop.
 * @param reason text of the exception with which the command failed, empty if it was applied
 */
public record CommandOutcome(long index, boolean failed, String reason) {
  private static final int MAX_REASON = 4096;

  public CommandOutcome {
    if (index < 1) {
      throw new IllegalArgumentException("a command cannot have the index " + index);
    }
    reason = reason.length() > MAX_REASON ? reason.substring(0, MAX_REASON) : reason;
  }

  /** Returns the payload of the entry. */
  public Bytes toBytes() {
    Bytes text = Bytes.utf8(reason);
    ByteBuffer buffer = ByteBuffer.allocate(Long.BYTES + 1 + text.size());
    buffer.putLong(index).put((byte) (failed ? 1 : 0));
    text.writeTo(buffer);
    return Bytes.wrap(buffer.array());
  }

  /**
   * Returns the outcome in the payload of an entry.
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
