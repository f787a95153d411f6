// SPDX-License-Identifier: Apache-2.0
/**
 * The life of any request whose caller waits: {@code RequestTracker} ends it at its deadline,
 * {@code RefusedRequests} retries it, and {@code UserCalls} runs callbacks and listeners.
 *
 * <p>Runs on the loop, and calls the application on the thread {@code events}. Any thread may end a
 * request. May use {@code context}, {@code network} and {@code worker}.
 */
@NullMarked
package io.quorate.runtime.request;

import org.jspecify.annotations.NullMarked;
