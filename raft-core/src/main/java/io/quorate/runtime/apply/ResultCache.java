// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import static java.util.Objects.requireNonNull;

import io.quorate.model.Bytes;
import io.quorate.session.OverflowResponses;
import io.quorate.session.SessionDecision.Duplicate;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The responses that do not fit into their sessions. All groups of a server share one cache, which
 * is in no snapshot.
 *
 * <p>A response stays until its client has confirmed it with a later command. An idle client never
 * confirms its last ones. So if the cache is full, it drops the responses of the session that has
 * added none for the longest time.
 *
 * <p>Safe for use by any thread.
 */
@NullMarked
public final class ResultCache {
  private static final long MAX_BYTES = 64 << 20;

  /**
   * Number of bytes that a response needs in addition to its size, if it is its session's only one.
   */
  static final int BYTES_PER_RESPONSE = 256;

  private final long maxBytes;

  /** Shares that have responses. The one that was added to last comes last. */
  private final SequencedSet<Share> shares = new LinkedHashSet<>();

  private long bytes;

  ResultCache(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** Creates the cache of a server: 64 MiB, but at most a sixteenth of the heap. */
  public static ResultCache ofServer() {
    return new ResultCache(Math.min(MAX_BYTES, Runtime.getRuntime().maxMemory() / 16));
  }

  /** Returns an empty share for one session. */
  public OverflowResponses newShare() {
    return new Share();
  }

  private static long weight(Bytes response) {
    return (long) BYTES_PER_RESPONSE + response.size();
  }

  /** The responses of one session, by the number of the command. */
  private final class Share implements OverflowResponses {
    private final TreeMap<Long, Duplicate> responses = new TreeMap<>();

    @Override
    public void put(long sequence, Bytes response, long index) {
      if (weight(response) > maxBytes) {
        return;
      }
      synchronized (ResultCache.this) {
        responses.put(sequence, new Duplicate(response, index));
        bytes += weight(response);
        shares.remove(this);
        shares.add(this);
        while (bytes > maxBytes) {
          shares.getFirst().removeFirst();
        }
      }
    }

    @Override
    public @Nullable Duplicate get(long sequence) {
      synchronized (ResultCache.this) {
        return responses.get(sequence);
      }
    }

    @Override
    public void removeBefore(long sequence) {
      synchronized (ResultCache.this) {
        while (!responses.isEmpty() && responses.firstKey() < sequence) {
          removeFirst();
        }
      }
    }

    private void removeFirst() {
      bytes -= weight(requireNonNull(responses.pollFirstEntry().getValue().response()));
      if (responses.isEmpty()) {
        shares.remove(this);
      }
    }
  }
}
