// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.recovery;

import io.quorate.log.files.LogFiles;
import io.quorate.log.files.OpenLogFile;
import io.quorate.log.files.SegmentName;
import io.quorate.log.index.LogIndex;
import io.quorate.text.FileDescriptors;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the segments that opening the log did not read. A damaged entry must be found before it
 * is needed, while the other servers still have it.
 *
 * <p>The work is done by a thread that pauses often, so that writes find the disk free.
 */
public final class SegmentVerifier {
  /** Number of bytes after which the verifier pauses. */
  private static final int PART_BYTES = 1 << 20;

  private static final long PAUSE_MILLIS = 20;

  private final LogFiles files;
  private final LogIndex index;
  private final LongFunction<@Nullable SegmentName> segments;
  private final List<SegmentName> names;
  private final Map<Long, Long> gaps;
  private final Thread thread = new Thread(() -> run(PAUSE_MILLIS), "quorate-log-verifier");
  private final CountDownLatch stopping = new CountDownLatch(1);
  private final CompletableFuture<IOException> damage = new CompletableFuture<>();

  /**
   * Creates a verifier.
   *
   * @param segments returns the segment with a number, or null if the log no longer needs it
   * @param names segments to verify, in order, and the verified segment after them
   * @param gaps see {@code SegmentHeader.gaps}
   */
  public SegmentVerifier(
      LogFiles files,
      LogIndex index,
      LongFunction<@Nullable SegmentName> segments,
      List<SegmentName> names,
      Map<Long, Long> gaps) {
    this.files = files;
    this.index = index;
    this.segments = segments;
    this.names = names;
    this.gaps = gaps;
  }

  /** Starts to verify the segments in the background. */
  public void start() {
    thread.setDaemon(true);
    thread.start();
  }

  /** Ends the thread, or waits for this time. */
  public void stop(Duration timeout) throws InterruptedException {
    stopping.countDown();
    // A listener may close the log.
    if (Thread.currentThread() != thread) {
      thread.join(Math.max(1, timeout.toMillis()));
    }
  }

  /** Returns the damage that was found, or null. */
  public @Nullable IOException damage() {
    return damage.getNow(null);
  }

  /** Calls a function when damage is found, or now if it was found already. */
  public void onDamage(Consumer<IOException> listener) {
    var _ = damage.thenAccept(listener);
  }

  /**
   * Verifies the segments in the calling thread.
   *
   * @param pauseMillis length of a pause
   */
  public void run(long pauseMillis) {
    try {
      for (int i = 0; i + 1 < names.size() && stopping.getCount() > 0; i++) {
        verifyWithRetries(names.get(i), names.get(i + 1), pauseMillis);
      }
    } catch (IOException e) {
      damage.complete(e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error e) {
      damage.complete(new IOException("the verification of the log failed: " + e, e));
    }
  }

  /**
   * Verifies a segment. A lack of memory or of file descriptors says nothing about the log, so it
   * only delays the work.
   */
  private void verifyWithRetries(SegmentName segment, SegmentName following, long pauseMillis)
      throws IOException, InterruptedException {
    while (stopping.getCount() > 0) {
      try {
        verify(segment, following, pauseMillis);
        return;
      } catch (OutOfMemoryError _) {
        Thread.sleep(PAUSE_MILLIS);
      } catch (IOException e) {
        if (!FileDescriptors.isLack(e)) {
          throw e;
        }
        Thread.sleep(PAUSE_MILLIS);
      }
    }
  }

  /** Verifies all segments in the calling thread. Returns the first damage in each of them. */
  public List<IOException> findAll() {
    List<IOException> found = new ArrayList<>();
    for (int i = 0; i + 1 < names.size(); i++) {
      try {
        verify(names.get(i), names.get(i + 1), 0);
      } catch (IOException e) {
        found.add(e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        found.add(new IOException("the thread was interrupted while it verified the log", e));
        break;
      }
    }
    return found;
  }

  private void verify(SegmentName segment, SegmentName following, long pauseMillis)
      throws IOException, InterruptedException {
    try {
      read(segment, following, pauseMillis);
    } catch (IOException e) {
      // The log may have freed the segment, and a new one may have overwritten the file. Then
      // nothing is damaged.
      if (segments.apply(segment.number()) != null) {
        throw e;
      }
    }
  }

  private void read(SegmentName segment, SegmentName following, long pauseMillis)
      throws IOException, InterruptedException {
    try (OpenLogFile file = files.open(segment.toString())) {
      BatchReader batches = new BatchReader(file, segment);
      long pausedAt = 0;
      while (batches.skip()) {
        if (batches.offset() - pausedAt >= PART_BYTES) {
          pausedAt = batches.offset();
          if (stopping.await(pauseMillis, TimeUnit.MILLISECONDS)) {
            return;
          }
        }
      }
      Long beforeGap = gaps.get(segment.number());
      long next = beforeGap != null ? beforeGap : firstBatch(following);
      // If the following segment does not begin with a whole record, it is damaged itself.
      if (batches.offset() == 0 || (next != 0 && next != batches.next())) {
        throw batches
            .end()
            .damage(
                files,
                index,
                "a later segment continues with write " + next,
                index.entryIn(segment.number()));
      }
    }
  }

  private long firstBatch(SegmentName segment) throws IOException {
    try (OpenLogFile file = files.open(segment.toString())) {
      return new BatchReader(file, segment).next();
    } catch (IOException e) {
      if (segments.apply(segment.number()) != null) {
        throw e;
      }
      return 0; // The log has freed the segment meanwhile.
    }
  }
}
