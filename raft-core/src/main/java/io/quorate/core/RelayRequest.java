// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.log.EntryFetch;
import io.quorate.model.EntryId;

/** A learner to which this server relays the log, and its last request. */
final class RelayRequest {
  /** Older entries for the learner. */
  final EntryFetch fetch = new EntryFetch();

  EntryId known = EntryId.NONE;

  /** Time at which the last entries were sent. */
  long sentAt;

  /** Time at which bytes of a large message last reached the learner. */
  long deliveredAt;

  /** Number of times that the entries after the known one were sent. */
  int sends;

  /** The request has no answer yet, not even an empty one. */
  boolean isUnanswered;

  /** The learner waits for entries after the known one. */
  boolean waits;
}
