// SPDX-License-Identifier: Apache-2.0
/**
 * Runs the core of a server: feeds it with inputs, carries out its effects, and completes the
 * futures of users. This package connects the subpackages, each of which has one topic and says
 * which others it may use.
 *
 * <p>The way of a command ({@code docs/understand/architecture.md} tells it in detail):
 *
 * <ol>
 *   <li>{@link RaftNodeImpl} passes it to {@code admission}, on the caller's thread.
 *   <li>{@link NodeLoop} takes all queued tasks, and {@link TaskHandler} gives the commands to the
 *       core as one input.
 *   <li>{@link EffectHandler} carries out the core's answer. On a follower, {@code proposal}
 *       forwards the command. On the leader, {@code network} sends the entry and {@code storage}
 *       writes it.
 *   <li>{@link MessageRouter} and {@link NodeInbox} receive the entry on a thread of the follower's
 *       transport. The follower answers only after {@code storage} has written it.
 *   <li>When a majority has the entry on disk, {@code apply} calls the state machine and completes
 *       the future.
 * </ol>
 *
 * <p>The loop is a queue that one thread handles at a time: a thread {@code loop} or, if the loop
 * is idle, the thread of the transport that brings a message. So it must never block.
 *
 * <p>{@link NodeStarter} starts a node. {@link NodeParts} lists its parts, {@link NodeRuntime} runs
 * them, and {@link NodeResources} ends them. {@link ServerParts} and {@link ServerRuntime} do the
 * same for what the nodes of a server share.
 *
 * <p>Most tests run a whole node step by step, with {@code SteppedNode}.
 */
@NullMarked
package io.quorate.runtime;

import org.jspecify.annotations.NullMarked;
