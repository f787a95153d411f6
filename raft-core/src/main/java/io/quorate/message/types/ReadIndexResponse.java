// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.model.LogId;
import io.quorate.model.NodeId;

/**
 * The answer to a {@link ReadIndex}.
 *
 * @param request number of the request
 * @param index index up to which the receiver must apply the log before it answers the read, -1 if
 *     the sender could not confirm that it leads
 */
public record ReadIndexResponse(
    LogId log, NodeId from, NodeId to, long term, long request, long index) implements CoreMessage {

  /** Returns whether the answer contains an index. */
  public boolean isGranted() {
    return index >= 0;
  }

  @Override
  public String toString() {
    return from + "→" + to + " ReadIndexResponse t" + term + " #" + request
        + (isGranted() ? " index " + index : " refused");
  }
}
