// SPDX-License-Identifier: Apache-2.0
/**
 * Queues with one consumer, the threads that run them, and the clock. {@code ThreadWorkers}
 * implements {@code Workers} for production: workers of the same name share a pool, and a task that
 * must not wait gets a thread {@code aside}.
 *
 * <p>Any thread may post a task. Uses no other package of the runtime.
 */
@NullMarked
package io.quorate.runtime.worker;

import org.jspecify.annotations.NullMarked;
