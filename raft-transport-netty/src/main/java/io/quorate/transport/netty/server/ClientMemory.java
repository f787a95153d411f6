// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.server;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the memory that all clients of a server use together. Raft's own messages do not count. So
 * clients can slow down each other, but not the cluster. Confined to the event loop.
 *
 * <ul>
 *   <li>If the requests that wait for the application use half of the memory, the server stops
 *       reading from the clients that have more than a little of it. So a quiet client can still
 *       renew its leases. At three quarters, the server stops reading from all clients.
 *   <li>Unfinished requests and unread answers also use memory, and only the clients can free it.
 *       If they use more than all of the memory, the server closes the connection that uses the
 *       most.
 * </ul>
 */
final class ClientMemory {
  /** Largest size of the buffers of all clients, however large the heap is. */
  private static final long MAX_BYTES = 128 << 20;

  /** Number of bytes of waiting requests below which a client counts as quiet. */
  private static final long QUIET_BYTES = 64 << 10;

  private final long max;

  /** Number of bytes of unfinished requests and unread answers at the last count, by client. */
  private final Map<RequestServer, Long> clients = new HashMap<>();

  private long clientBytes;
  private long requestBytes;
  private boolean full;
  private boolean fullForQuiet;

  /** Creates a limit of a quarter of the heap, or of 128 MiB if that is less. */
  ClientMemory() {
    this(Math.min(MAX_BYTES, Runtime.getRuntime().maxMemory() / 4));
  }

  ClientMemory(long max) {
    this.max = max;
  }

  /** Returns whether the server may read from a client of which so many bytes wait. */
  boolean hasRoom(long waitingBytes) {
    return waitingBytes < QUIET_BYTES ? !fullForQuiet : !full;
  }

  /** Adds a number of bytes of requests that wait for the application. It may be negative. */
  void addRequestBytes(long bytes) {
    requestBytes += bytes;
    boolean nowFull = requestBytes >= (full ? max / 4 : max / 2);
    boolean nowFullForQuiet = requestBytes >= (fullForQuiet ? max / 8 * 5 : max / 4 * 3);
    if (nowFull != full || nowFullForQuiet != fullForQuiet) {
      full = nowFull;
      fullForQuiet = nowFullForQuiet;
      clients.keySet().forEach(RequestServer::startOrStopReading);
    }
  }

  /** Counts the bytes of a client again, and enforces the limit for all clients. */
  void update(RequestServer client) {
    count(client);
    if (clientBytes <= max) {
      return;
    }
    // Clients may have read answers since the last count.
    clients.keySet().forEach(this::count);
    if (clientBytes > max) {
      Collections.max(clients.entrySet(), Map.Entry.comparingByValue())
          .getKey()
          .connection()
          .close("all clients use more than " + max + " B, and this one uses the most");
    }
  }

  private void count(RequestServer client) {
    long bytes = client.connection().unfinishedBytes();
    Long before = clients.put(client, bytes);
    clientBytes += bytes - (before == null ? 0 : before);
  }

  void remove(RequestServer client) {
    Long before = clients.remove(client);
    clientBytes -= before == null ? 0 : before;
  }
}
