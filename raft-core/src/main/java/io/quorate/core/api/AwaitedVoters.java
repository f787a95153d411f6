// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.api;

import io.quorate.model.NodeId;
import java.util.List;

/**
 * The voters for which an election waits, because the other voters have restarted.
 *
 * @param voters voters that have not granted the pre-vote, and may have a better log
 * @param nanos time after which the election goes on without them
 */
public record AwaitedVoters(List<NodeId> voters, long nanos) {}
