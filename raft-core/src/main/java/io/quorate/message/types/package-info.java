// SPDX-License-Identifier: Apache-2.0
/**
 * All that servers say to each other. Each meaning is a record, which contains only data.
 *
 * <ul>
 *   <li>{@link CoreMessage}s are the protocol, which {@code io.quorate.core} creates and handles.
 *       Among them, {@link CheckMessage}s compare states and progress.
 *   <li>{@link ForwardingMessage}s carry a follower's requests to the leader.
 *   <li>{@link SnapshotChunk}s carry a snapshot.
 *   <li>{@link ServerMessage}s concern all groups of a server.
 * </ul>
 *
 * <p>{@link MessageEncoder} and {@link MessageDecoder} have the one encoding, and {@link Preview10}
 * translates for the last release. {@code MessageRouter} passes each message to its handler.
 *
 * <p>The paper is "In Search of an Understandable Consensus Algorithm" by Ongaro and Ousterhout. A
 * reference such as §6.4 names a section of Ongaro's dissertation.
 */
@NullMarked
package io.quorate.message.types;

import org.jspecify.annotations.NullMarked;
