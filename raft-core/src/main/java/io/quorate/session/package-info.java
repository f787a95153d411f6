// SPDX-License-Identifier: Apache-2.0
/**
 * Client sessions: a command is applied only once, even if its client sends it several times
 * (dissertation §6.3).
 *
 * <p>{@link io.quorate.session.SessionTable} is a part of the replicated state. Like the state
 * machine, only the entries of the log change it.
 *
 * <p>These alternatives were rejected:
 *
 * <ul>
 *   <li>deduplication in the leader's memory, because outcomes would be unknown after each crash
 *   <li>results from the leader, because every application would need a result codec, and a local
 *       read could miss the command
 *   <li>random session ids, because a late repeat of an opening could revive an expired session
 *   <li>one session header for a batch, because entries could not be read on their own, for example
 *       after a snapshot
 *   <li>retries only in the client, because every application would have to write them
 *   <li>failing a former leader's commands when a snapshot replaces them, because their outcome can
 *       be known
 * </ul>
 */
@NullMarked
package io.quorate.session;

import org.jspecify.annotations.NullMarked;
