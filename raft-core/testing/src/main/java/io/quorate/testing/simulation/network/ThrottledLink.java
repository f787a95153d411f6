// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.network;

import io.quorate.message.Message;
import io.quorate.message.types.SnapshotChunk;
import io.quorate.testing.simulation.time.VirtualTime;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One direction between two servers with a limited bandwidth. As in the real transport, chunks of
 * snapshots and the news for a replaced leader have a connection of their own, and the two
 * connections share the bandwidth. On each of them, a message waits for all earlier ones.
 */
public final class ThrottledLink {
  /** Number of bytes that each message needs besides its entries or its part of a snapshot. */
  public static final int HEADER_BYTES = 64;

  /** Number of waiting bytes from which a connection drops all but the smallest messages. */
  private static final long MAX_WAITING_BYTES = 8 << 20;

  private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
  private static final long REPORT_NANOS = TimeUnit.MILLISECONDS.toNanos(40);
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final class Connection {
    final ArrayDeque<Message> waiting = new ArrayDeque<>();
    long waitingBytes;

    /** Number of bytes of the first message that have passed. */
    long passed;

    long restOfFirst() {
      return size(waiting.element()) - passed;
    }

    void pass(long bytes) {
      passed += bytes;
      if (restOfFirst() == 0) {
        passed = 0;
        waitingBytes -= size(waiting.element());
        exit.accept(waiting.remove());
      }
    }
  }

  private final VirtualTime time;
  private final Consumer<Message> exit;
  private final Runnable reportBusy;
  private final Connection consensus = new Connection();
  private final Connection chunks = new Connection();
  private long bytesPerSecond;
  private boolean isSending;
  private boolean hasEnded;

  /** Time for which the connection of the heartbeats has been busy since the last report. */
  private long busyNanos;

  /**
   * Creates an idle link.
   *
   * @param exit takes each message whose last byte has passed
   * @param reportBusy runs regularly while heartbeats would have to wait
   */
  ThrottledLink(
      VirtualTime time, long bytesPerSecond, Consumer<Message> exit, Runnable reportBusy) {
    this.time = time;
    this.bytesPerSecond = bytesPerSecond;
    this.exit = exit;
    this.reportBusy = reportBusy;
  }

  static long size(Message message) {
    return HEADER_BYTES
        + (message instanceof SnapshotChunk chunk ? chunk.bytes().size() : message.weight());
  }

  void setBytesPerSecond(long newBytesPerSecond) {
    bytesPerSecond = newBytesPerSecond;
  }

  /** Queues a message. Returns false if there is no room for it. */
  boolean add(Message message) {
    Connection connection = message.isOutOfBand() ? chunks : consensus;
    if (connection.waitingBytes >= MAX_WAITING_BYTES && size(message) > HEADER_BYTES) {
      return false;
    }
    connection.waiting.add(message);
    connection.waitingBytes += size(message);
    if (!isSending) {
      sendNextBytes();
    }
    return true;
  }

  /** Ends the limit, and lets all waiting messages pass at once. */
  void end() {
    hasEnded = true;
    consensus.waiting.forEach(exit);
    chunks.waiting.forEach(exit);
  }

  private void sendNextBytes() {
    List<Connection> active = Stream.of(consensus, chunks)
        .filter(connection -> !connection.waiting.isEmpty())
        .toList();
    isSending = !active.isEmpty();
    if (!isSending) {
      return;
    }
    long share = Math.max(1, bytesPerSecond / (SECOND / STEP_NANOS) / active.size());
    long bytes = active.stream().mapToLong(Connection::restOfFirst).reduce(share, Math::min);
    long nanos = bytes * active.size() * SECOND / bytesPerSecond;
    time.at(time.now() + nanos, () -> {
      if (!hasEnded) {
        active.forEach(connection -> connection.pass(bytes));
        noteBusy(nanos);
        sendNextBytes();
      }
    });
  }

  private void noteBusy(long nanos) {
    busyNanos = consensus.waiting.isEmpty() ? 0 : busyNanos + nanos;
    if (busyNanos >= REPORT_NANOS) {
      busyNanos = 0;
      reportBusy.run();
    }
  }
}
