// SPDX-License-Identifier: Apache-2.0
/**
 * What the parts of a node need to reach each other: {@code NodeContext} with the handle of the
 * core and the queues, the types of their tasks, and the events of a node.
 *
 * <p>Safe for use by any thread, unless a comment says otherwise. May use {@code network} and
 * {@code worker}.
 */
@NullMarked
package io.quorate.runtime.context;

import org.jspecify.annotations.NullMarked;
