// SPDX-License-Identifier: Apache-2.0
/**
 * Safety and liveness properties of Raft, one small class for each.
 *
 * <p>The classes know nothing about how the servers run. The scenario runner, the model checker and
 * the simulation tell them what really happened, and they throw an {@link InvariantViolation} if a
 * property does not hold.
 *
 * <p>Log matching is checked when an entry enters a log, against the content and predecessor first
 * seen, because comparing logs afterwards would miss overwritten entries. In a scenario, ghosts and
 * {@code inject} can say what no server may, so whatever follows from them is excluded from the
 * properties that compare nodes. A new type of message does not compile until {@code Answer} and
 * {@code DurablePromises} say what it promises. Leader completeness counts from the term of the
 * first node that regards an entry as committed, because leaders of earlier terms may lack it.
 */
@NullMarked
package io.quorate.testing.invariant;

import org.jspecify.annotations.NullMarked;
