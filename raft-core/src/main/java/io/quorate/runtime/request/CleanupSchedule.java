// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.request;

/**
 * The rule for a collection that keeps ended requests for a while. It says when to remove them, so
 * that they need little memory, and that each request costs little time.
 */
public final class CleanupSchedule {
  private static final int MIN_SIZE = 1024;

  /** Small, because each group of a server has several such collections. */
  private static final long MIN_BYTES = 256 << 10;

  /** A purge visits every request, so a larger collection may keep more. */
  private static final long BYTES_PER_REQUEST = 1024;

  /** Number of requests at which the next purge is due. */
  private int dueAt = MIN_SIZE;

  /** Weight of all requests and large results since the last purge. */
  private long added;

  /**
   * Notes that a request is added. Returns whether the ended ones must be removed before that.
   *
   * @param size number of the other requests in the collection
   */
  public boolean isDue(int size, PendingRequest<?> request) {
    added += request.weight();
    return size >= dueAt || added >= Math.max(MIN_BYTES, size * BYTES_PER_REQUEST);
  }

  /** Notes that the results of some requests need this number of bytes. */
  void onAnswered(long bytes) {
    added += bytes;
  }

  /** Notes that only these requests are left. */
  public void done(int size) {
    dueAt = Math.max(MIN_SIZE, 2 * size);
    added = 0;
  }
}
