// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import io.quorate.SnapshotPolicy;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.SnapshotChunkResponse;
import io.quorate.runtime.backpressure.ByteBudget;
import io.quorate.runtime.backpressure.ChunkWindow;
import io.quorate.runtime.backpressure.SnapshotTraffic;
import io.quorate.spi.StoredSnapshot;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot that is being sent to another server, and the decision what to send next.
 *
 * <p>A chunk without an answer may still be on its way, and a copy would only delay the next one.
 * So the stream sends a <i>question</i>: an empty chunk, which arrives after the real one. The
 * chunk is sent again only if the answer to a question, or the answers to later chunks, show that
 * the receiver lacks it.
 *
 * <p>The first chunk is small, and the size follows the speed of the link. So the leader sees
 * progress every few seconds, even on a slow link. The {@link ChunkWindow} opens only when the
 * chunks have their full size.
 *
 * <p>Chunks start at 64 KiB, double while one takes under a second, and halve above two seconds.
 * The pause between repeats doubles up to eight seconds, unless the quorum is short. The receiver
 * drops the chunks behind a gap. After two answers without progress, the sender goes back, and
 * halves the largest window for the rest of the transfer.
 *
 * <p>A follower refuses the snapshot of a designated server until it has applied the previous one
 * and knows that the last entry is committed, so that server repeats its offer for about six
 * seconds. The leader's snapshot has priority.
 */
final class OutgoingSnapshot {
  /** Time without an answer after which the stream asks what has arrived. */
  private static final long ASK_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Number of times that the pause between two copies of a chunk doubles. */
  private static final int MAX_DOUBLINGS = 3;

  /** The same while the quorum is short. A chunk may need two seconds to arrive. */
  private static final int MAX_URGENT_DOUBLINGS = 1;

  /** Limit for the answers that are ignored. Those questions may have been lost. */
  private static final int MAX_EARLIER_QUESTIONS = 4;

  /** Number of answers without progress that show a gap. A single one may be a duplicate. */
  private static final int ANSWERS_FOR_GAP = 2;

  private static final int FIRST_CHUNK_BYTES = 64 << 10;
  private static final int MIN_CHUNK_BYTES = 4 << 10;

  /** Pause after the first refusal of a shared snapshot. It doubles with each further one. */
  private static final long OFFER_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

  private static final int MAX_REFUSED_OFFERS = 8;

  /**
   * The moment at which a stream begins.
   *
   * @param appliedBytes weight of all entries that the sender had applied
   */
  record Start(long time, long appliedBytes) {}

  /** What the streams share: the memory for chunks in flight, and the rate. */
  record Budget(ByteBudget memory, SnapshotTraffic traffic) {}

  final InstallSnapshot install;
  final StoredSnapshot snapshot;
  final boolean shared;
  final Start start;
  private final int maxChunkBytes;
  private final long maxBytesPerSecond;
  private final ChunkWindow window;
  private final SnapshotTraffic traffic;
  private boolean hasJoinedTraffic;

  /** Lowest rate to which the settings have limited this stream, or Long.MAX_VALUE. */
  private long lowestLimit;

  /** Time at which the sender next asks whether the start may still wait. */
  long reviewAt;

  /** Number of bytes that the receiver has. */
  private long offset;

  private long mostReceived;

  /** Time at which the receiver last reached a new maximum of received bytes. */
  private long progressAt;

  /** Time before which nothing is sent. */
  private long pausedUntil;

  /** Time at which to send the next question. */
  private long askAt;

  private int chunkBytes;
  private boolean hasSent;
  private boolean hasSentEnd;

  /** Number of answers without progress since the offset has changed. */
  private int answersWithoutProgress;

  /** Number of times that the chunk at the offset was lost. */
  private int losses;

  /** Number of unanswered questions about the chunk in flight. */
  private int questions;

  /** Number of unanswered questions about the chunk before it. Their answers prove no loss. */
  private int earlierQuestions;

  private int refusedOffers;

  OutgoingSnapshot(
      InstallSnapshot install,
      StoredSnapshot snapshot,
      boolean shared,
      SnapshotPolicy policy,
      Budget budget,
      Start start) {
    this.install = install;
    this.snapshot = snapshot;
    this.shared = shared;
    this.maxBytesPerSecond = policy.maxBytesPerSecond();
    // If the speed is limited, a chunk takes at most a tenth of a second.
    this.maxChunkBytes = maxBytesPerSecond == 0
        ? policy.chunkBytes()
        : (int) Math.min(policy.chunkBytes(), Math.max(1, maxBytesPerSecond / 10));
    this.window = new ChunkWindow(budget.memory);
    this.traffic = budget.traffic;
    this.lowestLimit = maxBytesPerSecond == 0 ? Long.MAX_VALUE : maxBytesPerSecond;
    this.chunkBytes = Math.min(maxChunkBytes, FIRST_CHUNK_BYTES);
    this.start = start;
    this.progressAt = start.time;
    this.pausedUntil = start.time;
    this.askAt = start.time;
  }

  long offset() {
    return offset;
  }

  /** Returns whether the last byte has left, in this stream or an earlier one. */
  boolean hasSentAll() {
    return hasSentEnd || offset == snapshot.size();
  }

  long lowestLimit() {
    return lowestLimit;
  }

  long progressAt() {
    return progressAt;
  }

  /** Returns the time at which to call {@link #next} again, after it has returned null. */
  long sendAt(long now) {
    return now - pausedUntil < 0 ? pausedUntil : askAt;
  }

  boolean isAnsweredBy(SnapshotChunkResponse response) {
    // The other chunks of a failed stream are still answered while the next one waits to start.
    return hasSent
        && install.session() == response.session()
        && snapshot.checksum() == response.checksum()
        && snapshot.metadata().lastIncluded().equals(response.lastIncluded());
  }

  /** Returns a chunk or a question that the caller must send now, or null if none is due. */
  ChunkWindow.@Nullable Chunk next(long now) {
    if (!hasJoinedTraffic && now - pausedUntil >= 0) {
      hasJoinedTraffic = true;
      pausedUntil = traffic.join(now);
    }
    if (now - pausedUntil < 0) {
      return null;
    }
    long from = window.nextOffset(offset);
    int bytes =
        (int) Math.min(Math.min(chunkBytes, traffic.maxChunkBytes()), snapshot.size() - from);
    ChunkWindow.Chunk chunk = bytes == 0 ? null : window.add(from, bytes, now);
    if (chunk == null) {
      if (now - askAt < 0) {
        return null;
      }
      questions++;
      window.shrinkToOne();
      chunk = new ChunkWindow.Chunk(offset, 0, now, /* isReserved= */ false);
    } else {
      long pause = maxBytesPerSecond == 0 ? 0 : TimeUnit.SECONDS.toNanos(bytes) / maxBytesPerSecond;
      pausedUntil = Math.max(now + pause, traffic.onSent(bytes, now));
      lowestLimit = Math.min(lowestLimit, traffic.share());
    }
    hasSent = true;
    hasSentEnd |= chunk.end() == snapshot.size();
    askAt = now + ASK_NANOS;
    return chunk;
  }

  /**
   * Notes how many bytes the receiver has. Returns whether that is a new maximum.
   *
   * @param isUrgent returns whether the quorum may depend on the receiver
   */
  boolean onReceived(long received, long now, BooleanSupplier isUrgent) {
    if (received <= offset && window.size() > 1 && questions == 0) {
      answersWithoutProgress++;
      if (answersWithoutProgress >= ANSWERS_FOR_GAP) {
        onLoss();
      }
      return false;
    }
    if (received == offset) {
      onNothingNew(now, isUrgent);
      return false;
    }
    if (received < offset) {
      window.onLoss();
    } else if (window.size() > 0 && losses == 0) {
      adapt(now - window.oldestSentAt());
    }
    offset = received;
    window.continueAt(received);
    losses = 0;
    answersWithoutProgress = 0;
    earlierQuestions = Math.min(questions, MAX_EARLIER_QUESTIONS);
    questions = 0;
    // After the last chunk, the follower's core answers. If that answer is lost, a question asks
    // for it again.
    askAt = now + ASK_NANOS;
    if (received <= mostReceived) {
      return false;
    }
    mostReceived = received;
    progressAt = now;
    return true;
  }

  /** Handles the answer to a question, or to a chunk that the network has duplicated. */
  private void onNothingNew(long now, BooleanSupplier isUrgent) {
    if (earlierQuestions > 0) {
      earlierQuestions--;
    } else if (questions > 0 && window.size() > 0) {
      questions--;
      // A transport that reorders chunks makes them look lost, so the copies get rarer.
      int doublings = isUrgent.getAsBoolean() ? MAX_URGENT_DOUBLINGS : MAX_DOUBLINGS;
      if (now - window.oldestSentAt() >= ASK_NANOS << Math.min(losses, doublings)) {
        onLoss();
      }
    }
  }

  private void onLoss() {
    losses++;
    questions = 0;
    window.onLoss();
  }

  private void adapt(long took) {
    if (chunkBytes == maxChunkBytes) {
      window.adapt(took); // Beside the time of a smaller chunk, all full ones would look late.
    }
    // One pause of the receiver delays all chunks in flight, and must count only once.
    if (window.size() == 1) {
      adaptChunkBytes(took);
    }
    if (chunkBytes < maxChunkBytes) {
      window.shrinkToOne();
    }
  }

  /** Chooses a size for which a chunk takes one to two seconds, or the maximum. */
  private void adaptChunkBytes(long took) {
    if (took < ASK_NANOS) {
      chunkBytes = (int) Math.min(maxChunkBytes, 2L * chunkBytes);
    } else if (took > 2 * ASK_NANOS) {
      chunkBytes = Math.min(chunkBytes, Math.max(MIN_CHUNK_BYTES, chunkBytes / 2));
    }
  }

  /**
   * Notes a refusal, and returns whether the stream tries again. A receiver refuses a shared
   * snapshot until it knows that the last entry is committed, and a leader may well have written
   * its snapshot before that.
   */
  boolean offersAgain(long now) {
    if (!shared || mostReceived > 0 || refusedOffers == MAX_REFUSED_OFFERS) {
      return false;
    }
    pausedUntil = now + (OFFER_NANOS << refusedOffers);
    askAt = pausedUntil;
    refusedOffers++;
    window.clear();
    questions = 0;
    return true;
  }

  /** Gives the memory of the chunks in flight back. */
  void close() {
    window.clear();
    leaveTraffic();
  }

  void leaveTraffic() {
    if (hasJoinedTraffic) {
      hasJoinedTraffic = false;
      traffic.leave();
    }
  }
}
