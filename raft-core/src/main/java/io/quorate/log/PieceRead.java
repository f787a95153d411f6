// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import io.quorate.log.format.EntryBlock;
import io.quorate.log.index.EntryReader;
import io.quorate.log.index.EntryReader.Piece;
import io.quorate.log.index.GroupLog.Stretch;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The read of the entries that the {@link LogCleaner} copies in one batch. It changes nothing in
 * the log. Any thread may {@link #run} it, and the writer calls the other methods.
 *
 * <p>A copy is complete only with the last entry of its log, and a busy group appends during every
 * read. So the piece takes those entries from the writes.
 */
final class PieceRead implements Runnable {
  /** Entries that could not be read. */
  record Failure(GroupId group, Stretch entries, long maxBytes, Exception cause) {
    boolean areEntriesGone() {
      return cause instanceof IllegalArgumentException;
    }
  }

  private final EntryReader reader;
  private final Map<GroupId, Stretch> wanted;
  private final long maxBytes;
  private final AtomicBoolean hasBegun = new AtomicBoolean();

  /** Gets a permit when the read has ended, which passes the next four fields to the writer. */
  private final Semaphore ended = new Semaphore(0);

  private final Map<GroupId, List<LogEntry>> read = new LinkedHashMap<>();
  private long cost;
  private @Nullable Failure failure;
  private @Nullable Throwable unexpected;

  /** The entries that directly follow the wanted ones, as far as they were written meanwhile. */
  private final Map<GroupId, List<LogEntry>> appended = new HashMap<>();

  private long appendedBytes;

  PieceRead(EntryReader reader, Map<GroupId, Stretch> wanted, long maxBytes) {
    this.reader = reader;
    this.wanted = wanted;
    this.maxBytes = maxBytes;
  }

  /** Reads the entries, unless another call has begun to. */
  @Override
  public void run() {
    if (hasBegun.getAndSet(true)) {
      return;
    }
    try {
      wanted.forEach((group, stretch) -> {
        if (cost < maxBytes && failure == null) {
          read(group, stretch);
        }
      });
    } catch (RuntimeException | Error e) {
      unexpected = e;
    } finally {
      ended.release();
    }
  }

  private void read(GroupId group, Stretch stretch) {
    // The cost is an estimate, because the entries of a run can have different sizes.
    long readBytes = Math.max(stretch.cost(), maxBytes);
    try {
      Piece piece = reader.readPiece(group, stretch.from(), stretch.through(), readBytes);
      read.put(group, piece.entries());
      cost +=
          Math.max(stretch.cost(), EntryBlock.estimatedBytes(piece.entries())) + piece.scanCost();
    } catch (IOException | IllegalArgumentException e) {
      failure = new Failure(group, stretch, readBytes, e);
    }
  }

  /** Keeps the entries of a durable write that continue the piece, until it has so many bytes. */
  void onWritten(LogWrite write, long maxAppendedBytes) {
    Stretch stretch = wanted.get(write.group());
    if (stretch == null || write.entries().isEmpty() || appendedBytes >= maxAppendedBytes) {
      return;
    }
    List<LogEntry> tail = appended.computeIfAbsent(write.group(), group -> new ArrayList<>());
    if (write.entries().get(0).index() == stretch.through() + tail.size() + 1) {
      tail.addAll(write.entries());
      appendedBytes += EntryBlock.estimatedBytes(write.entries());
    }
  }

  boolean hasEnded() {
    return ended.availablePermits() > 0;
  }

  /**
   * Reads the entries, or waits for the thread that does. Call it once, before the methods below.
   * Returns the failure that has ended the read, or null.
   */
  @Nullable
  Failure finish() {
    run();
    ended.acquireUninterruptibly();
    if (unexpected instanceof RuntimeException e) {
      throw e;
    }
    if (unexpected instanceof Error e) {
      throw e;
    }
    return failure;
  }

  /** Returns the work for the piece in bytes. */
  long cost() {
    return cost + appendedBytes;
  }

  /** Returns the entries of the groups whose stretches are still valid. */
  Map<GroupId, List<LogEntry>> entries(BiPredicate<GroupId, Stretch> isValid) {
    Map<GroupId, List<LogEntry>> valid = new LinkedHashMap<>();
    wanted.forEach((group, stretch) -> {
      List<LogEntry> entries = new ArrayList<>(read.getOrDefault(group, List.of()));
      if (!entries.isEmpty() && isValid.test(group, stretch)) {
        if (entries.getLast().index() == stretch.through()) {
          entries.addAll(appended.getOrDefault(group, List.of()));
        }
        valid.put(group, entries);
      }
    });
    return valid;
  }
}
