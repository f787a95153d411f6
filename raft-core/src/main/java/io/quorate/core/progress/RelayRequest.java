// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.progress;

import io.quorate.core.log.EntryFetch;
import io.quorate.model.EntryId;

/** A learner to which this server relays the log, and its last request. */
public final class RelayRequest {
  /** Older entries for the learner. */
  public final EntryFetch fetch = new EntryFetch();

  public EntryId known = EntryId.NONE;

  /** Time at which the last entries were sent. */
  public long sentAt;

  /** Time at which bytes of a large message last reached the learner. */
  public long deliveredAt;

  /** Number of times that the entries after the known one were sent. */
  public int sends;

  /** The request has no answer yet, not even an empty one. */
  public boolean isUnanswered;

  /** The learner waits for entries after the known one. */
  public boolean waits;
}
