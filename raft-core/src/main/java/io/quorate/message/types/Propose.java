// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import java.util.List;

/**
 * Commands of another server for the leader.
 *
 * @param request number of this message, which the answer repeats. It rises by one with each
 *     message of a process. The upper bits tell the process from earlier ones of the same server.
 * @param chained whether the leader may append the commands only if it has appended those of the
 *     message with the number before
 * @param kind kind of the entries for these commands. Only commands with a session and openings of
 *     sessions are allowed, because a network may duplicate the message.
 * @param commands payloads of the entries
 */
public record Propose(
    LogId log,
    NodeId from,
    NodeId to,
    long term,
    long request,
    boolean chained,
    EntryKind kind,
    List<Bytes> commands)
    implements ForwardingMessage {
  private static final int PROCESS_SHIFT = 24;

  public Propose {
    if (kind != EntryKind.SESSION_COMMAND && kind != EntryKind.OPEN_SESSION) {
      throw new IllegalArgumentException("another server cannot propose an entry of kind " + kind);
    }
    commands = List.copyOf(commands);
  }

  /** Returns a number below those of all messages of a process. */
  public static long firstRequest(int process) {
    return (long) process << PROCESS_SHIFT;
  }

  /** Returns the number of the process that has sent this message. */
  public int process() {
    return (int) (request >>> PROCESS_SHIFT);
  }

  @Override
  public long weight() {
    long weight = 0;
    for (int i = 0; i < commands.size(); i++) {
      weight += weight(commands.get(i));
    }
    return weight;
  }

  /** Returns the number of bytes that one command counts for. */
  public static long weight(Bytes command) {
    return command.size() + 96L;
  }

  @Override
  public String toString() {
    return from + "→" + to + " Propose t" + term + " #" + request + " +" + commands.size();
  }
}
