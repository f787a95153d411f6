// SPDX-License-Identifier: Apache-2.0
/**
 * Reads and the change feed. {@code ReadRouter} holds a read back until the state machine has its
 * index, {@code LeaseReads} lets it bypass the loop, {@code Watches} wakes conditions,
 * {@code ChangeFeed} answers with applied commands from the log, and {@code CursorCheck} refuses
 * the requests from another history.
 *
 * <p>Runs on the loop, except that the caller's thread tries the lease, {@code apply} runs the
 * queries, and {@code log-reader} reads the feed. May use {@code backpressure}, {@code request},
 * {@code storage}, {@code context}, {@code network} and {@code worker}.
 */
@NullMarked
package io.quorate.runtime.read;

import org.jspecify.annotations.NullMarked;
