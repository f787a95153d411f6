// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.Codec;
import io.quorate.message.types.Propose;
import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.session.SessionCommand;

/**
 * A codec whose urgent commands, such as the renewals of leases, pass the queues and limits before
 * the log. They are applied exactly once like all others, but may overtake earlier ones.
 *
 * <p>Each client and server asks its own codec, so no message carries the answer.
 *
 * <p>An urgent command takes a second connection and session if the client has a backlog: 64 KiB of
 * open calls without watches, a full window, or a request that is 250 ms old. The front of the same
 * queue was rejected, because megabytes may wait in the socket, the server stops reading a busy
 * connection, and one retried command keeps the session's window from moving. Always using the
 * second lane would double the connections and sessions of a cluster. If the second connection is
 * refused, or is not ready within a second, the command takes the first lane.
 *
 * <p>An urgent command gets 2 MiB beyond each limit:
 *
 * <ul>
 *   <li>If it meets a client's {@code maxInFlightBytes}, session window or connection, it gets a
 *       reserve, and a second lane.
 *   <li>If it meets {@code maxPendingBytes}, {@code memoryBytes}, or a leader's full inbox, it gets
 *       a reserve.
 *   <li>If it meets a follower's window for forwarding, it gets a message and a window of its own.
 *   <li>If it meets too many unwritten entries, it gets an overdraft that each write of the disk
 *       pays back, so a disk that hangs still has a bound.
 * </ul>
 */
public interface UrgentCommands {
  /** Number of bytes that urgent commands may use beyond each limit of the other commands. */
  int RESERVE_BYTES = 2 << 20;

  /** The rule of all other codecs. */
  UrgentCommands NONE = new UrgentCommands() {
    @Override
    public boolean isUrgent(Bytes command) {
      return false;
    }

    @Override
    public boolean isUrgentEntry(EntryKind kind, Bytes payload) {
      return false;
    }
  };

  /** Returns a codec whose commands are urgent if the rule says so. */
  static <C> Codec<C> marking(Codec<C> codec, UrgentCommands rule) {
    record Marking<T>(Codec<T> codec, UrgentCommands rule) implements Codec<T>, UrgentCommands {
      @Override
      public Bytes encode(T command) {
        return codec.encode(command);
      }

      @Override
      public T decode(Bytes bytes) {
        return codec.decode(bytes);
      }

      @Override
      public boolean isUrgent(Bytes command) {
        return rule.isUrgent(command);
      }
    }

    return new Marking<>(codec, rule);
  }

  /**
   * Returns the rule of this codec. A codec that wraps another one hides its rule, unless the
   * wrapper implements this interface too.
   */
  static UrgentCommands of(Codec<?> codec) {
    return codec instanceof UrgentCommands urgent ? urgent : NONE;
  }

  /**
   * Returns whether an encoded command is urgent. Threads of the network call this with any bytes,
   * so it must be fast, and must not throw.
   */
  boolean isUrgent(Bytes command);

  /** Returns whether an entry has an urgent command, or opens a session, which one may need. */
  default boolean isUrgentEntry(EntryKind kind, Bytes payload) {
    if (kind == EntryKind.SESSION_COMMAND) {
      return SessionCommand.isValid(payload) && isUrgent(SessionCommand.commandIn(payload));
    }
    return kind == EntryKind.OPEN_SESSION || isUrgent(payload);
  }

  /** Returns whether a follower has forwarded only urgent entries in this message. */
  default boolean isUrgentMessage(Propose message) {
    for (Bytes payload : message.commands()) {
      if (!isUrgentEntry(message.kind(), payload)) {
        return false;
      }
    }
    return true;
  }
}
