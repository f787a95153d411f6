// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import io.quorate.message.InstallSnapshot;
import io.quorate.message.SnapshotChunkResponse;
import io.quorate.spi.StoredSnapshot;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * A snapshot that is being sent to another server, and the decision what to send next.
 *
 * <p>A chunk without an answer may still be on its way, and a copy would only delay the next one.
 * So the stream sends a <i>question</i>: an empty chunk, which arrives after the real one. The
 * chunk is sent again only if the answer to a question shows that the receiver lacks it.
 *
 * <p>The first chunk is small, and the size follows the speed of the link. So the leader sees
 * progress every few seconds, even on a slow link.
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

  final InstallSnapshot install;
  final StoredSnapshot snapshot;
  final boolean shared;
  final Start start;
  private final int maxChunkBytes;

  /** Time at which the sender next asks whether the start may still wait. */
  long reviewAt;

  /** Number of bytes that the receiver has. */
  private long offset;

  private long mostReceived;

  /** Time at which the receiver last reached a new maximum of received bytes. */
  private long progressAt;

  /** Time at which to send the next chunk or question. */
  private long sendAt;

  private int chunkBytes;

  /** The chunk at the offset was sent, and is not known to be lost. */
  private boolean isInFlight;

  private long chunkSentAt;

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
      int maxChunkBytes,
      Start start) {
    this.install = install;
    this.snapshot = snapshot;
    this.shared = shared;
    this.maxChunkBytes = maxChunkBytes;
    this.chunkBytes = Math.min(maxChunkBytes, FIRST_CHUNK_BYTES);
    this.start = start;
    this.progressAt = start.time;
    this.sendAt = start.time;
  }

  long offset() {
    return offset;
  }

  long progressAt() {
    return progressAt;
  }

  long sendAt() {
    return sendAt;
  }

  boolean isAnsweredBy(SnapshotChunkResponse response) {
    return install.session() == response.session()
        && snapshot.checksum() == response.checksum()
        && snapshot.metadata().lastIncluded().equals(response.lastIncluded());
  }

  /** Notes that a chunk is sent now. Returns its maximum size, which is 0 for a question. */
  int beginChunk(long now) {
    sendAt = now + ASK_NANOS;
    if (isInFlight) {
      questions++;
      return 0;
    }
    isInFlight = true;
    chunkSentAt = now;
    return chunkBytes;
  }

  /**
   * Notes how many bytes the receiver has. Returns whether that is a new maximum.
   *
   * @param pause time to wait before the next chunk
   * @param isUrgent returns whether the quorum may depend on the receiver
   */
  boolean onReceived(long received, long now, long pause, BooleanSupplier isUrgent) {
    if (received == offset) {
      onNothingNew(now, isUrgent);
      return false;
    }
    if (isInFlight && losses == 0) {
      adaptChunkBytes(now - chunkSentAt);
    }
    offset = received;
    isInFlight = false;
    losses = 0;
    earlierQuestions = Math.min(questions, MAX_EARLIER_QUESTIONS);
    questions = 0;
    // After the last chunk, the follower's core answers. If that answer is lost, an empty chunk
    // asks for it again.
    sendAt = now + (received == snapshot.size() ? ASK_NANOS : pause);
    if (received <= mostReceived) {
      return false;
    }
    mostReceived = received;
    // The pause for the speed limit is no stall.
    progressAt = now + pause;
    return true;
  }

  /** Handles the answer to a question, or to a chunk that the network has duplicated. */
  private void onNothingNew(long now, BooleanSupplier isUrgent) {
    if (earlierQuestions > 0) {
      earlierQuestions--;
    } else if (questions > 0 && offset < snapshot.size()) {
      questions--;
      // A transport that reorders chunks makes them look lost, so the copies get rarer.
      int doublings = isUrgent.getAsBoolean() ? MAX_URGENT_DOUBLINGS : MAX_DOUBLINGS;
      if (now - chunkSentAt >= ASK_NANOS << Math.min(losses, doublings)) {
        losses++;
        questions = 0;
        isInFlight = false;
        sendAt = now;
      }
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
    sendAt = now + (OFFER_NANOS << refusedOffers);
    refusedOffers++;
    isInFlight = false;
    questions = 0;
    return true;
  }
}
