// SPDX-License-Identifier: Apache-2.0
/**
 * Runs the core of a server: feeds it with inputs, carries out its effects, and completes the
 * futures of users.
 *
 * <p>How a command passes through this package ({@code docs/understand/architecture.md} tells it in
 * detail):
 *
 * <ol>
 *   <li>{@link RaftNodeImpl} encodes the command and queues it for the loop.
 *   <li>{@link NodeLoop} passes all queued commands to the core as one input.
 *   <li>The core of the leader appends the command to its log as an entry.
 *   <li>The core asks for two effects: send the entry to the followers, then write it.
 *   <li>{@link LogWriter} writes the entry to the leader's disk and reports that to the core.
 *   <li>The transport carries the entry to the followers, where {@link NodeInbox} receives it.
 *   <li>Each follower writes the entry. Only then does its {@link LogWriter} send the answer.
 *   <li>The core of the leader commits the entry when a majority has it on disk.
 *   <li>{@link Applier} applies the command to the state machine and completes the future.
 *   <li>The followers learn the new commit index and apply the command too.
 * </ol>
 *
 * <p>Read the classes in this order: {@link RaftNodeImpl}, {@link NodeLoop}, {@link EffectHandler},
 * {@link LogWriter}, {@link Applier}. Then read {@link NodeRuntime}, which connects them, and
 * {@link ServerRuntime}, which contains what the nodes of a server share. {@link StateCapture} and
 * {@link SnapshotTransfers} lead to the snapshots.
 *
 * <p>The tests are in the same package. Most of them run a whole node step by step, with
 * {@code SteppedNode}. {@code ThreadWorkersTest} and {@code NodeOnThreadsTest} use real threads.
 */
@NullMarked
package io.quorate.runtime;

import org.jspecify.annotations.NullMarked;
