// SPDX-License-Identifier: Apache-2.0
/**
 * The life of any request whose caller waits: {@code RequestTracker} ends it at its deadline,
 * {@code RefusedRequests} retries it, and {@code CallbackExecutor} runs listeners and the callbacks
 * of failed requests. {@code PauseMonitor} measures the pauses that delay requests unseen.
 *
 * <p>Runs on the loop, and calls the application on the thread {@code events}. Any thread may end a
 * request. If a callback blocks {@code events}, a thread {@code aside} fails the overdue ones. May
 * use {@code context}, {@code network} and {@code worker}.
 */
@NullMarked
package io.quorate.runtime.request;

import org.jspecify.annotations.NullMarked;
